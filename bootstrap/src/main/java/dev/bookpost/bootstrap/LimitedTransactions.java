package dev.bookpost.bootstrap;

import dev.bookpost.domain.studio.Transaction;
import dev.bookpost.domain.studio.Transactions;
import dev.bookpost.domain.studio.refusal.Refusal;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.NullMarked;

/**
 * Keeps requests from taking every database connection, so that emails are still sent under overload. Requests get
 * their turn in order. When too many are waiting, further ones are refused at once.
 *
 * <p>With a pool of ten, requests share eight connections. A writer first waits for one of six permits, so that two are left for readers.
 */
@NullMarked
final class LimitedTransactions implements Transactions {

    private static final int RESERVED_CONNECTIONS = 2;
    private static final int MAX_RESERVED_FOR_READERS = 2;
    private static final int MAX_WAITING = 200;
    private static final long MAX_WAIT_SECONDS = 5;

    private final Transactions next;
    private final Semaphore connections;
    private final Semaphore writers;

    LimitedTransactions(Transactions next, int poolSize) {
        this.next = next;
        int forRequests = Math.max(1, poolSize - RESERVED_CONNECTIONS);
        connections = new Semaphore(forRequests, true);
        writers = new Semaphore(forRequests - Math.min(MAX_RESERVED_FOR_READERS, forRequests / 3), true);
    }

    @Override
    public <R> R call(Function<Transaction, R> work) {
        return withPermit(connections, deadline(), () -> next.call(work));
    }

    @Override
    public <R> R callAsWriter(Function<Transaction, R> work) {
        long deadline = deadline();
        return withPermit(writers, deadline, () -> withPermit(connections, deadline, () -> next.call(work)));
    }

    private static long deadline() {
        return System.nanoTime() + TimeUnit.SECONDS.toNanos(MAX_WAIT_SECONDS);
    }

    private static <R> R withPermit(Semaphore permits, long deadline, Supplier<R> work) {
        if (permits.getQueueLength() >= MAX_WAITING || !acquire(permits, deadline)) {
            throw new Refusal(Refusal.Code.UNAVAILABLE);
        }
        try {
            return work.get();
        } finally {
            permits.release();
        }
    }

    private static boolean acquire(Semaphore permits, long deadline) {
        try {
            return permits.tryAcquire(deadline - System.nanoTime(), TimeUnit.NANOSECONDS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return false;
        }
    }
}
