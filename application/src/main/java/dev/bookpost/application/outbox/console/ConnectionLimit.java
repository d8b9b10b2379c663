package dev.bookpost.application.outbox.console;

import dev.bookpost.application.outbox.operations.Operations;
import dev.bookpost.application.outbox.resend.ResendEmailsUseCase;
import dev.bookpost.application.outbox.resend.ResendTransactions;
import dev.bookpost.application.outbox.resend.ServiceEmails;
import dev.bookpost.domain.outbox.store.OperatorRepository;
import java.time.Duration;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.function.BiFunction;
import java.util.function.Supplier;

/**
 * Keeps the console from taking more than two of the application's connections. Visitors take turns for each transaction, so a long
 * action blocks no page. Work that has a turn must not ask for another.
 */
public final class ConnectionLimit {

    /** While the database hangs, waiting requests must not use up the application's threads. */
    private static final Duration LONGEST_WAIT = Duration.ofSeconds(30);

    private final Semaphore turns = new Semaphore(2, true);

    /** Thrown if a request has not had its turn in time. */
    public static final class Busy extends RuntimeException {
        private static final long serialVersionUID = 1;

        private Busy() {
            super("The console's other requests are still waiting for the database");
        }
    }

    /** Runs work that uses one connection at a time. */
    public <R> R call(Supplier<R> work) {
        return inTurn(turns, work);
    }

    /** Runs work with one of the permits, or throws {@link Busy}. */
    public static <R> R inTurn(Semaphore permits, Supplier<R> work) {
        try {
            if (!permits.tryAcquire(LONGEST_WAIT.toSeconds(), TimeUnit.SECONDS)) {
                throw new Busy();
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new Busy();
        }
        try {
            return work.get();
        } finally {
            permits.release();
        }
    }

    public Operations applyTo(Operations operations) {
        return new Operations(
                applyTo(ResendTransactions.of(operations.transactions())), operations.operator(), operations.events());
    }

    /** For a use case with transactions of its own. One that is made from limited operations is limited already. */
    public ResendEmailsUseCase applyTo(ResendEmailsUseCase resends) {
        return new ResendEmailsUseCase(
                applyTo(resends.transactions()), resends.operator(), resends.preview(), resends.events());
    }

    private ResendTransactions applyTo(ResendTransactions transactions) {
        return new ResendTransactions() {
            @Override
            public <R> R resending(BiFunction<OperatorRepository, ServiceEmails, R> work) {
                return call(() -> transactions.resending(work));
            }
        };
    }
}
