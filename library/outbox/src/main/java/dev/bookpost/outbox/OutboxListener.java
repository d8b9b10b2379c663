package dev.bookpost.outbox;

import org.jspecify.annotations.NullMarked;

/**
 * Receives an {@link OutboxEvent} after the change that it describes has been committed. Add one with
 * {@link MailOutboxBuilder#listener}. Listeners run one at a time on a thread of their own, and cannot affect sending.
 *
 * <p>Failures, which are {@code DEAD}, {@code DISCARDED}, {@code EXPIRED}, {@code BOUNCED} and {@code COMPLAINED}, are stored until the
 * listeners have handled them, so a listener can get one twice. The process that records a failure raises its event. Add your listener
 * in every process that sends or takes webhooks.
 *
 * <p>{@code SENT}, {@code DELIVERED} and {@code CAPTURED} are best effort. A crash loses them, they are dropped while 10,000 are waiting, and a
 * failure can overtake them.
 */
@FunctionalInterface
@NullMarked
public interface OutboxListener {

    /** Handles one event. If it throws for a failure, all listeners get that event again, less and less often, for a day. */
    void onEvent(OutboxEvent event);
}
