package dev.bookpost.application.studio.demo;

import dev.bookpost.application.outbox.operations.Operations;
import dev.bookpost.application.outbox.operations.Operator;
import dev.bookpost.domain.Page;
import dev.bookpost.domain.outbox.EmailAddress;
import dev.bookpost.domain.outbox.health.MailFlow;
import dev.bookpost.domain.outbox.health.Overview;
import dev.bookpost.domain.outbox.store.OperatorTransactions;
import java.time.Duration;
import java.util.concurrent.locks.LockSupport;

/** Does what an operator would do after a simulated failure, so that it does not hide the next one. */
public final class FailureCleanup {
    private static final Duration LONGEST_WAIT = Duration.ofSeconds(7);
    private static final Duration POLL = Duration.ofMillis(100);

    private final Operations operations;

    public FailureCleanup(OperatorTransactions transactions) {
        operations = new Operations(transactions, new Operator("Bookpost", true, true));
    }

    /**
     * Lifts simulated suppressions, and chooses "Retry now" if emails are waiting, because the dispatcher's next probe can be
     * minutes away. An operator's pause stays. Call it when the server accepts emails again.
     */
    public void run() {
        operations.suppressed().list(new Page.Request(null, Overview.MOST_COUNTED)).items().stream()
                .filter(suppression -> String.valueOf(suppression.reply()).endsWith(TestMailServer.SIMULATED))
                .forEach(suppression -> operations.suppressed().lift(new EmailAddress(suppression.address())));
        Overview now = overview();
        if (!now.stats().paused() && (now.waiting() > 0 || MailFlow.of(now) != MailFlow.FLOWING)) {
            operations.control().retryNow();
        }
    }

    /** Gives the waiting emails a few seconds to be sent. Otherwise they would meet the next failure in place of a new email. */
    public void awaitEmptyQueue() {
        long start = System.nanoTime();
        while (isSending() && System.nanoTime() - start < LONGEST_WAIT.toNanos()) {
            LockSupport.parkNanos(POLL.toNanos());
        }
    }

    void endPause() {
        if (operations.status().stats().paused()) {
            operations.control().setPaused(false);
        }
    }

    private boolean isSending() {
        Overview now = overview();
        return !now.stats().paused() && now.waiting() > 0;
    }

    private Overview overview() {
        return operations.status().overview(operations.now());
    }
}
