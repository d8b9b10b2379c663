package dev.bookpost.bootstrap;

import dev.bookpost.domain.Refusal;
import dev.bookpost.domain.Transaction;
import dev.bookpost.domain.Transactions;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import org.jspecify.annotations.NullMarked;

/**
 * Keeps requests from taking every database connection, so that emails are still sent under overload. Requests get
 * their turn in order. When too many are waiting, further ones are refused at once.
 */
@NullMarked
final class LimitedTransactions implements Transactions {

    private static final int RESERVED_CONNECTIONS = 2;
    private static final int MAX_WAITING = 200;
    private static final long MAX_WAIT_SECONDS = 5;

    private final Transactions next;
    private final Semaphore connections;

    LimitedTransactions(Transactions next, int poolSize) {
        this.next = next;
        connections = new Semaphore(Math.max(1, poolSize - RESERVED_CONNECTIONS), true);
    }

    @Override
    public <R> R call(Function<Transaction, R> work) {
        if (connections.getQueueLength() >= MAX_WAITING || !acquire()) {
            throw new Refusal(Refusal.Code.UNAVAILABLE);
        }
        try {
            return next.call(work);
        } finally {
            connections.release();
        }
    }

    private boolean acquire() {
        try {
            return connections.tryAcquire(MAX_WAIT_SECONDS, TimeUnit.SECONDS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return false;
        }
    }
}
