package dev.bookpost.domain.outbox;

import java.util.Optional;

public interface MailPreview {

    enum Part { HTML, TEXT, CALENDAR, SOURCE }

    /** Composes the mail as it would leave now. Empty if it has no such part, or cannot be composed. */
    Optional<String> show(Mail mail, Part part);

    /** Returns what decodes the stored captures, if this preview can. */
    default Optional<CapturedEmails> readerOf(CaptureRepository captures) {
        return Optional.empty();
    }
}
