package dev.bookpost.domain.outbox;

import java.io.IOException;
import org.jspecify.annotations.NullMarked;

/**
 * Reaches the operator without email, for example through a chat or a pager. It is told when sending stops or the
 * fallback is in use, when that is over, and at most hourly about delayed and lost emails. Processes that share an outbox do not repeat each other's
 * alerts, except about the database or themselves.
 */
@NullMarked
public interface AlertChannel {

    /**
     * Delivers a short plain-text message. It is called on a background thread, and should have a timeout.
     *
     * @throws IOException if the message was not delivered, so that it is tried again later
     */
    void post(String message) throws IOException;

    /**
     * Posts the message, and returns the receiver's answer without any secrets. By default the answer is empty.
     */
    default String postForAnswer(String message) throws IOException {
        post(message);
        return "";
    }

    /**
     * Whether the console may show this channel's errors. Those of an application's own channel may quote a secret URL.
     */
    default boolean redactsErrors() {
        return false;
    }
}
