package dev.bookpost.domain.outbox.providers;

import java.io.IOException;
import java.util.List;
import java.util.function.Function;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** Verifies and reads the webhook requests of one provider account. Implementations must be thread-safe. */
@NullMarked
public interface EventParser {
    /** Returns the provider's id, which is the last segment of the webhook's path. */
    String provider();

    /**
     * Returns the events of an authentic request. There are none if it is not about an email.
     *
     * @param header looks up a request header by name, ignoring case
     * @throws NotAuthenticException if the request does not prove that it comes from this account
     * @throws UnreadableException if it is authentic, but its JSON is broken
     * @throws IOException if that cannot be checked now, so that the provider should try again
     */
    List<DeliveryEvent> parse(Function<String, @Nullable String> header, byte[] body)
            throws NotAuthenticException, IOException;

    /** Whether the provider drops an event after any 5xx, and sends it again only after a 429. */
    default boolean retriesOnlyAfter429() {
        return false;
    }

    /** The message says which check failed, and quotes neither the request nor a secret. */
    final class NotAuthenticException extends Exception {
        private static final long serialVersionUID = 1;

        public NotAuthenticException(String message) {
            super(message);
        }
    }

    /** An authentic request is not JSON, or breaks off. */
    final class UnreadableException extends RuntimeException {
        private static final long serialVersionUID = 1;

        private final transient List<DeliveryEvent> readable;

        /** Takes the events before the error. */
        public UnreadableException(List<DeliveryEvent> readable) {
            this.readable = readable;
        }

        public List<DeliveryEvent> readable() {
            return readable;
        }
    }
}
