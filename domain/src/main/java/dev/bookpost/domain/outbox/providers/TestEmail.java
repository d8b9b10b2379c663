package dev.bookpost.domain.outbox.providers;

import dev.bookpost.domain.outbox.Mail;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.UUID;
import org.jspecify.annotations.NullMarked;

/** What the email that tests a provider says. */
@NullMarked
public record TestEmail(String subject, String sentence) {

    /** Returns the Korean text, or else the English one. */
    public static TestEmail in(Locale language) {
        return language.getLanguage().equals("ko")
                ? new TestEmail("Bookpost 시험 메일", "메일 설정이 잘 되어 있어요.")
                : new TestEmail("Test email from Bookpost", "Your email settings work.");
    }

    /** Returns an email for a check that bypasses the outbox. It is its own reference, and has no progress or log. */
    public static Mail unstored(UUID id, String kind, String recipient, Locale locale, String contents) {
        return new Mail(
                id, kind, id, recipient, locale, contents, Instant.EPOCH, null, false, Instant.EPOCH, null, List.of());
    }
}
