package dev.bookpost.domain.outbox.contents;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNullElse;

import java.util.Base64;
import java.util.HashMap;
import java.util.Map;
import java.util.UUID;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * What one recipient's email needs besides its contents. It is stored in the payload, beside the message.
 *
 * @param recipient the address as the application spelled it; null if that is its canonical form
 * @param sender where bounces go, or {@link #NO_SENDER}; null for the usual address
 * @param keepsMessageId whether the application chose the Message-ID of its complete message
 * @param retriesRefused whether an earlier refusal of the address is ignored. Releases before 0.5 ignore this instead
 * @param sensitive whether the contents are never kept. Releases before 0.9 ignore this, and keep nothing
 * @param sharedId the same for all siblings of a message; null if it has one recipient, or was enqueued before 0.6
 * @param trace the headers that continue a trace, and a provisional email's {@link #PENDING_KEY}
 */
@NullMarked
public record Envelope(
        @Nullable String recipient,
        @Nullable String sender,
        boolean keepsMessageId,
        boolean retriesRefused,
        boolean sensitive,
        @Nullable UUID sharedId,
        Map<String, String> trace) {

    public static final Envelope EMPTY = new Envelope(null, null, false, false, false, null, Map.of());

    /** The sender of an email that must not cause a bounce. */
    public static final String NO_SENDER = "<>";

    /**
     * Names the deduplication key that a provisional email takes when it comes due, as UTF-8 in Base64. It is among the trace's
     * headers, because 0.12 cannot resend an email whose envelope has an unknown field.
     */
    public static final String PENDING_KEY = "bookpost-pending-key";

    /** A stored envelope can leave out the trace. */
    public Envelope {
        trace = Map.copyOf(requireNonNullElse(trace, Map.of()));
    }

    /** Returns this envelope with these trace headers added. */
    public Envelope withTrace(Map<String, String> headers) {
        Map<String, String> all = new HashMap<>(trace);
        all.putAll(headers);
        return new Envelope(recipient, sender, keepsMessageId, retriesRefused, sensitive, sharedId, all);
    }

    /** Returns this envelope for a provisional email with this deduplication key. */
    public Envelope withPendingKey(String key) {
        return withTrace(Map.of(PENDING_KEY, Base64.getEncoder().encodeToString(key.getBytes(UTF_8))));
    }

    /** Returns the envelope of a resent email. Mail servers and providers would drop one with the old Message-ID. */
    public Envelope forResend(String newRecipient) {
        return new Envelope(
                newRecipient.equalsIgnoreCase(recipient) ? recipient : null,
                sender,
                false,
                retriesRefused,
                sensitive,
                null,
                Map.of());
    }

    /** Returns the address to send to. The stored spelling is ignored if the email has been given another recipient. */
    public String spellingOf(String canonical) {
        return recipient != null && recipient.equalsIgnoreCase(canonical) ? recipient : canonical;
    }
}
