package dev.bookpost.application.outbox.runtime;

import dev.bookpost.application.outbox.dispatch.DispatchObserver;
import dev.bookpost.application.outbox.writefailures.RowWriteException;
import dev.bookpost.domain.outbox.Mail;
import dev.bookpost.domain.outbox.MailProgress;
import dev.bookpost.domain.outbox.MailState;
import dev.bookpost.domain.outbox.health.Overview;
import dev.bookpost.domain.outbox.store.OutboxRepository;
import dev.bookpost.domain.outbox.store.OutboxTransactions;
import java.time.Duration;
import java.util.List;
import java.util.UUID;
import java.util.function.Consumer;
import org.jspecify.annotations.NullMarked;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Ends the queued emails whose time has run out. A claim does that too, but during a pause or an outage, or behind a backlog, it
 * can come hours too late for a report.
 */
@NullMarked
final class ExpiredEmails {
    private static final Logger log = LoggerFactory.getLogger(ExpiredEmails.class);
    private static final int BATCH = 500;

    private final OutboxTransactions transactions;
    private final DispatchObserver observer;
    private volatile boolean hasWarned;

    ExpiredEmails(OutboxTransactions transactions, DispatchObserver observer) {
        this.transactions = transactions;
        this.observer = observer;
    }

    /** Ends as many as a report can count, and never throws. Each of them is news, so another check soon ends the rest. */
    void end() {
        try {
            for (int done = 0; done < Overview.MOST_COUNTED; done += BATCH) {
                long start = System.nanoTime();
                List<Mail> ended = RowWriteException.attempt(transactions, System::nanoTime, this::endBatch);
                hasWarned = false;
                if (!ended.isEmpty()) {
                    observer.settled(ended, Duration.ofNanos(System.nanoTime() - start));
                }
                if (ended.size() < BATCH) {
                    return;
                }
            }
        } catch (RowWriteException e) {
            if (!hasWarned) {
                log.warn(
                        "Expired emails stay queued until they are claimed, because the database rejects the change: {}",
                        e.reason());
            }
            hasWarned = true;
        } catch (RuntimeException e) { // a database outage has its own alert
            log.debug("Could not end the expired emails", e);
        }
    }

    private List<Mail> endBatch(OutboxRepository outbox, Consumer<UUID> reached) {
        List<Mail> ended = outbox.waits().lockExpired(BATCH).stream()
                .map(mail -> mail.with(expired(mail)))
                .toList();
        ended.forEach(mail -> reached.accept(mail.id()));
        transactions.beforeSaveWithoutContents(outbox, ended);
        outbox.save(ended);
        return ended;
    }

    private static MailProgress expired(Mail mail) {
        MailProgress was = mail.progress();
        return new MailProgress(
                MailState.EXPIRED, null, null, Duration.ZERO, was.attempts(), was.failingSince(), was.uncertain());
    }
}
