package dev.bookpost.application.outbox.dispatch;

import dev.bookpost.domain.outbox.contents.SizeLimits;
import dev.bookpost.domain.outbox.store.ClaimLimits;
import org.jspecify.annotations.NullMarked;

/**
 * Limits the contents of large emails that are in memory, from their claim until they are settled. Small emails are
 * limited by their number instead, so they never wait for large ones. Each dispatcher has its own budget, so that one
 * whose database is unavailable does not hold up another.
 *
 * <p>An email is admitted while any of the budget is left, so the total can exceed it by one email. Requiring an email to
 * fit would let a stream of smaller ones hold it back indefinitely.
 *
 * <p>A dispatcher stops loading emails of over 512 KiB once they fill 1/32 of the heap, and has a second allowance of the
 * same size for those of 32 to 512 KiB. It never loads an email whose stored contents exceed an eighth of its heap (at least
 * 28 MiB, at most 256 MiB).
 */
@NullMarked
final class MemoryBudget {

    /** Composing an email takes about five times its size, and the application needs the rest of the heap. */
    private static final int HEAP_DIVISOR = 32;

    /** Emails up to this size have a budget of their own, so that one slow attachment does not hold up HTML emails. */
    static final int MEDIUM_BYTES = 512 * 1024;

    private final long limit;
    private final long largestEmail;
    private long usedByMedium;
    private long usedByLarge;

    MemoryBudget(long heapBytes) {
        limit = heapBytes / HEAP_DIVISOR;
        largestEmail = new SizeLimits(heapBytes).maxStoredBytes();
    }

    long largestEmail() {
        return largestEmail;
    }

    /** Returns the size up to which every email would be admitted now. */
    synchronized int maxBytes() {
        if (usedByMedium >= limit) {
            return ClaimLimits.SMALL_BYTES;
        }
        return usedByLarge >= limit ? MEDIUM_BYTES : Integer.MAX_VALUE;
    }

    synchronized boolean tryReserve(long bytes) {
        if ((bytes <= MEDIUM_BYTES ? usedByMedium : usedByLarge) >= limit) {
            return false;
        }
        add(bytes, bytes);
        return true;
    }

    /** Releases what was reserved for one email. */
    synchronized void release(long bytes) {
        add(bytes, -bytes);
    }

    /** Releases everything, including what was reserved for an email that an error has lost. */
    synchronized void clear() {
        usedByMedium = 0;
        usedByLarge = 0;
    }

    private void add(long emailBytes, long change) {
        if (emailBytes <= MEDIUM_BYTES) {
            usedByMedium += change;
        } else {
            usedByLarge += change;
        }
    }
}
