package dev.bookpost.domain.outbox;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.util.UUID;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.NullMarked;

/**
 * One attempt to send an email.
 *
 * @param idempotencyKey lets a provider recognise a repeat; it changes after a definite failure, which the provider could
 *     otherwise replay, but never once the email may have been accepted
 * @param mayKeepWaiting whether a gateway that has handed over the whole message may wait for the reply beyond the send
 *     deadline. It turns false when the lease cannot be renewed or the process is stopping, and the gateway must then give up
 *     within a second
 */
@NullMarked
public record SendRequest(Mail mail, String idempotencyKey, BooleanSupplier mayKeepWaiting) {
    /** Creates a request with the email's first key, for a caller that stores none. */
    public SendRequest(Mail mail, BooleanSupplier mayKeepWaiting) {
        this(mail, keyOf(mail, 0), mayKeepWaiting);
    }

    /** Returns the email's key of that generation. An email that was given another recipient has another key. */
    public static String keyOf(Mail mail, int generation) {
        String source = mail.id() + "/" + generation + "/" + mail.recipient();
        return UUID.nameUUIDFromBytes(source.getBytes(UTF_8)).toString();
    }

    /** Returns this request for the same email with other contents. */
    public SendRequest withContents(String contents) {
        return new SendRequest(mail.withContents(contents), idempotencyKey, mayKeepWaiting);
    }
}
