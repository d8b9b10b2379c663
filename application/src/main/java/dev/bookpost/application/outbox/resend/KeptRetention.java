package dev.bookpost.application.outbox.resend;

import dev.bookpost.application.outbox.operations.ClosedMarks;
import dev.bookpost.domain.outbox.resend.KeepPolicy;
import dev.bookpost.domain.outbox.resend.ResendRepository;
import dev.bookpost.domain.outbox.runtime.Batches;
import dev.bookpost.domain.outbox.store.OperatorTransactions;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.NullMarked;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Deletes kept contents when their time has come, and marks closed losses, in short transactions. */
@NullMarked
public record KeptRetention(OperatorTransactions transactions, KeepPolicy policy, Duration retention) {

    private static final Logger log = LoggerFactory.getLogger(KeptRetention.class);

    private static final int BATCH = 500;

    /**
     * Runs until nothing is left to do, or the thread is interrupted. Each email keeps its contents for the period that it was sent
     * with, unless this process sends emails and has been given a shorter one.
     */
    public void run(boolean sendsEmails) {
        if (sendsEmails && policy.isExplicit()) {
            shorten();
        }
        Batches.repeatWhile(() -> transactions.manage(
                repository -> repository.resends().deleteEnded(repository.now().minus(retention), BATCH)));
        new ClosedMarks(transactions).addMissing();
    }

    private void shorten() {
        AtomicInteger emails = new AtomicInteger();
        try {
            Batches.repeatWhile(() -> {
                ResendRepository.Shortened batch =
                        transactions.manage(repository -> repository.resends().shorten(policy, BATCH));
                emails.addAndGet(batch.emails());
                return batch.mayHaveMore();
            });
        } finally {
            if (emails.get() > 0) {
                log.warn(
                        "This process limits keep-contents to {}. Emails whose contents are therefore deleted sooner: {}",
                        policy.applicationPeriod(),
                        emails.get());
            }
        }
    }
}
