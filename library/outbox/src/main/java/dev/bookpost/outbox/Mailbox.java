package dev.bookpost.outbox;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static java.nio.charset.StandardCharsets.UTF_8;

import dev.bookpost.domain.outbox.EmailAddress;
import dev.bookpost.domain.outbox.MessageContent;
import dev.bookpost.smtp.outbox.mime.HeaderText;
import jakarta.mail.internet.InternetAddress;
import java.io.UnsupportedEncodingException;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * A validated address.
 *
 * @param spelling the address as it was given, except that the domain is in ASCII
 */
@NullMarked
record Mailbox(
        EmailAddress address, String spelling, @Nullable String name) {

    static Mailbox of(String field, String text) {
        EmailAddress address = EmailLimits.address(field, text);
        String given = text.strip();
        String spelling = US_ASCII.newEncoder().canEncode(given)
                ? given
                : given.substring(0, given.lastIndexOf('@') + 1) + address.domain();
        return new Mailbox(address, spelling, null);
    }

    Mailbox named(String displayName) {
        return new Mailbox(address, spelling, EmailLimits.line("name", displayName, EmailLimits.MAX_KEY));
    }

    /** Returns the spelling, or null if it is the canonical one. */
    @Nullable
    String ownSpelling() {
        return spelling.equals(address.value()) ? null : spelling;
    }

    MessageContent.Header asHeader(String header) {
        try {
            return new MessageContent.Header(
                    header, new InternetAddress(spelling, HeaderText.literal(name), UTF_8.name()).toString());
        } catch (UnsupportedEncodingException e) {
            throw new IllegalStateException("Every Java runtime has UTF-8", e);
        }
    }
}
