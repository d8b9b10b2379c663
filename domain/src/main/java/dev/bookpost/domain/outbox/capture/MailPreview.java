package dev.bookpost.domain.outbox.capture;

import dev.bookpost.domain.outbox.CapturedMessage;
import dev.bookpost.domain.outbox.Mail;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;

public interface MailPreview {

    enum Part { HTML, TEXT, CALENDAR, SOURCE }

    /** Composes the mail as it would leave now. Empty if it has no such part, or cannot be composed. */
    Optional<String> show(Mail mail, Part part);

    /** Returns what decodes the stored captures, if this preview can. */
    default Optional<CapturedEmails> readerOf(CaptureRepository captures) {
        return Optional.empty();
    }

    /** Returns the subject that the email would be sent with, if this preview can tell. */
    default Optional<String> subjectOf(Mail mail) {
        return Optional.empty();
    }

    /** Decodes one of {@code OperatorRepository.subjects}, if this preview can. */
    default Optional<String> readKeptSubject(String stored) {
        return Optional.empty();
    }

    /** Returns those of From, To, Cc and Reply-To that a captured email has, decoded, if this preview can. */
    default Map<String, String> addressHeadersOf(CapturedMessage message) {
        return Map.of();
    }

    /** Whether this process has the key that the email's contents need, if they need one. */
    default boolean canDecrypt(Mail mail) {
        return true;
    }

    /**
     * Returns the stored contents for a copy of the email that is queued at this time. By default they are unchanged.
     */
    default String contentsOfCopy(Mail mail, Instant queuedAt) {
        return mail.contents();
    }

    /**
     * Returns the email as it would be sent, taken apart like a captured one, if this preview can.
     */
    default Optional<CapturedMessage> messageOf(Mail mail) {
        return Optional.empty();
    }
}
