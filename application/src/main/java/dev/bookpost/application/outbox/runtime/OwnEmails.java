package dev.bookpost.application.outbox.runtime;

import dev.bookpost.domain.outbox.Mail;
import dev.bookpost.domain.outbox.MailState;
import dev.bookpost.domain.outbox.TrackedMail;
import dev.bookpost.domain.outbox.store.OutboxStore;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.UUID;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeoutException;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import org.slf4j.LoggerFactory;

/**
 * Remembers the latest emails that this process has enqueued, so that a job can wait for them when it ends. Any thread may call it.
 *
 * <p>Suppose that a job queues 200 emails that take a second each. It waits while any of them is due and the mail server keeps accepting
 * emails. It does not wait for the 100,000 that another process has queued after them. Emails are sent in about the order in which they
 * were queued, so the latest ones stand for all. Scheduled emails are remembered separately, because tomorrow's reminders stand for none.
 */
@NullMarked
final class OwnEmails {

    private static final int REMEMBERED = 1_000;
    private static final Duration POLL = Duration.ofMillis(100);

    /** Only the id of a message's first sibling is known. The others come due within this time. */
    private static final Duration SIBLING_SPREAD = Duration.ofSeconds(1);

    private record Acceptance(long nanoTime, Instant dueAt) {}

    private final OutboxStore store;
    private final Deque<UUID> immediate = new ArrayDeque<>();
    private final Deque<UUID> scheduled = new ArrayDeque<>();
    private volatile @Nullable Acceptance latest;

    OwnEmails(OutboxStore store) {
        this.store = store;
    }

    synchronized void onEnqueue(UUID id, boolean isScheduled) {
        Deque<UUID> newestFirst = isScheduled ? scheduled : immediate;
        newestFirst.addFirst(id);
        if (newestFirst.size() > REMEMBERED) {
            newestFirst.removeLast();
        }
    }

    void onWritten(Mail mail) {
        MailState state = mail.progress().state();
        if (state == MailState.SENT || state == MailState.PUBLISHED) {
            latest = new Acceptance(System.nanoTime(), mail.dueAt());
        }
    }

    /** Waits until these emails are sent, or no email has been accepted for the given time. Returns what is left of that time. */
    Duration await(Duration patience, BooleanSupplier mustStop, Drain drain, InstantSource clock) {
        long start = System.nanoTime();
        try {
            while (!mustStop.getAsBoolean()
                    && left(patience, start).isPositive()
                    && Drain.within(
                            left(patience, start),
                            () -> drain.isSending(store.stats())
                                    && isAnyDueBy(clock.instant().plus(patience)))) {
                Thread.sleep(POLL); // other processes send too, so only the store knows when it is done
            }
        } catch (ExecutionException | TimeoutException e) {
            LoggerFactory.getLogger(OwnEmails.class).debug("Could not wait for this process's emails", e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        return left(patience, start);
    }

    private Duration left(Duration patience, long start) {
        Acceptance last = latest;
        long since = last == null || last.nanoTime() - start < 0 ? start : last.nanoTime();
        return Duration.ofNanos(Math.max(0, patience.toNanos() - (System.nanoTime() - since)));
    }

    /** Forgets the emails that need no waiting, so that each is read only once. */
    private boolean isAnyDueBy(Instant time) {
        for (UUID id = newest(); id != null; id = newest()) {
            if (store.find(id)
                    .filter(email -> isDueBy(email, time) || areSiblingsBeingSent(email))
                    .isPresent()) {
                return true;
            }
            forget(id);
        }
        return false;
    }

    private static boolean isDueBy(TrackedMail email, Instant time) {
        return switch (email.state()) {
            case SENDING, PUBLISHED -> true;
            case PENDING -> email.nextAttemptAt().isBefore(time);
            default -> false;
        };
    }

    private boolean areSiblingsBeingSent(TrackedMail email) {
        Acceptance last = latest;
        return last != null
                && Duration.between(email.dueAt(), last.dueAt()).abs().compareTo(SIBLING_SPREAD) < 0;
    }

    private synchronized @Nullable UUID newest() {
        return (immediate.isEmpty() ? scheduled : immediate).peekFirst();
    }

    private synchronized void forget(UUID id) {
        immediate.remove(id);
        scheduled.remove(id);
    }
}
