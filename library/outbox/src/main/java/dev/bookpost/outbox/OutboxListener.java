package dev.bookpost.outbox;

import org.jspecify.annotations.NullMarked;

/**
 * Receives an {@link OutboxEvent} after the change that it describes has been committed. Add one with
 * {@link MailOutboxBuilder#listener}. Listeners run one at a time on a thread of their own, and cannot affect sending.
 *
 * <p>Events are best effort. Only the process that made the change gets one, a crash loses them, and they are dropped
 * while 10,000 are waiting. Use {@link MailOutbox#status} where you need certainty.
 */
@FunctionalInterface
@NullMarked
public interface OutboxListener {

    /** Handles one event. An exception is logged, and the event is not repeated. */
    void onEvent(OutboxEvent event);
}
