package dev.bookpost.application.outbox;

import org.jspecify.annotations.NullMarked;

/**
 * Limits the contents of large emails that are in memory, from their claim until they are settled. Small emails are
 * limited by their number instead, so they never wait for large ones.
 *
 * <p>An email is admitted while any of the budget is left, so the total can exceed it by one email. Requiring an email to
 * fit would let a stream of smaller ones hold it back indefinitely.
 */
@NullMarked
final class MemoryBudget {

    /** Composing an email takes about five times its size, and the application needs the rest of the heap. */
    private static final int HEAP_DIVISOR = 32;

    /** More than the largest email that enqueue accepts, even if JSON escapes every character of its text. */
    private static final long ALWAYS_LOADABLE = 24L * 1024 * 1024;

    private static final long NEVER_LOADABLE = 256L * 1024 * 1024;

    /** Shared by all dispatchers, because they share the heap. */
    static final MemoryBudget PROCESS = new MemoryBudget(Runtime.getRuntime().maxMemory());

    private final long limit;
    private final long largestEmail;
    private long used;

    MemoryBudget(long heapBytes) {
        limit = heapBytes / HEAP_DIVISOR;
        largestEmail = Math.clamp(heapBytes / 8, ALWAYS_LOADABLE, NEVER_LOADABLE);
    }

    long largestEmail() {
        return largestEmail;
    }

    synchronized boolean hasRoom() {
        return used < limit;
    }

    synchronized boolean tryReserve(long bytes) {
        if (!hasRoom()) {
            return false;
        }
        used += bytes;
        return true;
    }

    synchronized void release(long bytes) {
        used -= bytes;
    }
}
