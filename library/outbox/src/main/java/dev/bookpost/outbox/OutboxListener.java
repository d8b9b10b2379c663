package dev.bookpost.outbox;

import org.jspecify.annotations.NullMarked;

/**
 * Is told how emails ended, after that was committed. Delivery of events is best effort: only the process that sent the
 * email is told, and a crash loses them. Listeners run one at a time on a thread of their own, and cannot affect sending.
 */
@FunctionalInterface
@NullMarked
public interface OutboxListener {

    /** Handles one event. An exception is logged. */
    void onEvent(OutboxEvent event);
}
