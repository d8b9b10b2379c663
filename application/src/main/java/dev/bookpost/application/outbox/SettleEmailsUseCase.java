package dev.bookpost.application.outbox;

import dev.bookpost.domain.outbox.Delivery;
import dev.bookpost.domain.outbox.DeliveryRepository;
import dev.bookpost.domain.outbox.Mail;
import dev.bookpost.domain.outbox.MailState;
import dev.bookpost.domain.outbox.OutboxRepository;
import dev.bookpost.domain.outbox.OutboxTransactions;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.function.LongSupplier;
import org.jspecify.annotations.NullMarked;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Step three: writes the results of sends in one short transaction. A result is written only if the email still has the
 * lease under which it was sent, so a late result never overwrites a newer one.
 */
@NullMarked
public final class SettleEmailsUseCase {

    private static final Logger log = LoggerFactory.getLogger(SettleEmailsUseCase.class);

    private final OutboxTransactions transactions;
    private final DispatchObserver observer;
    private final LongSupplier clock;
    private final RejectedRows rejectedRows;

    private volatile boolean stopping;

    public SettleEmailsUseCase(OutboxTransactions transactions, DispatchObserver observer) {
        this(transactions, observer, System::nanoTime);
    }

    /** Takes a monotonic clock in nanoseconds. */
    SettleEmailsUseCase(OutboxTransactions transactions, DispatchObserver observer, LongSupplier clock) {
        this.clock = clock;
        this.rejectedRows = new RejectedRows(clock);
        this.transactions = transactions;
        this.observer = new GuardedObserver(observer);
    }

    /**
     * Writes the results. If this throws, call it again with the same results.
     *
     * @return the results to try again later, because their emails are locked or the database rejects them
     */
    public List<SendResult> settle(List<SendResult> results) {
        if (results.isEmpty()) {
            return List.of();
        }
        if (!hasRejected(results)) {
            try {
                return settleTogether(results);
            } catch (RuntimeException e) {
                if (!IsolatedWrites.isCausedByRow(e)) {
                    throw e;
                }
            }
        }
        return settleSeparately(results);
    }

    /** Returns how many results are being kept because the database rejects them. */
    int rejectedResults() {
        return rejectedRows.size();
    }

    /** From now on, a rejected result is not kept for another try, because the email would be sent again. */
    void stop() {
        stopping = true;
    }

    private boolean hasRejected(List<SendResult> results) {
        return results.stream()
                .anyMatch(result -> rejectedRows.contains(result.mail().id()));
    }

    private List<SendResult> settleTogether(List<SendResult> results) {
        long start = clock.getAsLong();
        Map<UUID, UUID> leases = transactions.call(outbox -> {
            Map<UUID, UUID> stored = outbox.lockLeased(
                    results.stream().map(result -> result.mail().id()).toList());
            outbox.save(held(results, stored));
            saveDeliveries(outbox, results, stored);
            return stored;
        });
        observer.settled(held(results, leases), Duration.ofNanos(clock.getAsLong() - start));
        return stillPending(results.stream()
                .filter(result -> !result.claim().isHeld(leases))
                .toList());
    }

    private static void saveDeliveries(OutboxRepository outbox, List<SendResult> results, Map<UUID, UUID> leases) {
        Map<UUID, DeliveryRepository.Assignment> assignments = new HashMap<>();
        Map<UUID, Delivery> accepted = new HashMap<>();
        for (SendResult result : results) {
            ClaimedEmail email = result.claim();
            if (email.isHeld(leases)) {
                email.finalAssignment()
                        .ifPresent(assignment -> assignments.put(email.mail().id(), assignment));
                email.delivery().ifPresent(delivery -> accepted.put(email.mail().id(), delivery));
            }
        }
        if (!assignments.isEmpty()) {
            outbox.deliveries().ifPresent(deliveries -> deliveries.assign(assignments));
        }
        if (!accepted.isEmpty()) {
            outbox.deliveries().ifPresent(deliveries -> deliveries.merge(accepted));
        }
    }

    /**
     * Isolates the rows that the database rejects. Their results are simplified only once the row is clearly the cause,
     * because another email could be finished, or after waiting in vain.
     */
    private List<SendResult> settleSeparately(List<SendResult> results) {
        List<SendResult> rejected = new ArrayList<>();
        List<SendResult> unwritten = new ArrayList<>();
        boolean historyWorks = false;
        for (SendResult result : results) {
            IsolatedWrites.Outcome outcome = write(result, IsolatedWrites.LOSSLESS);
            if (outcome.written() != null) {
                historyWorks |= IsolatedWrites.isFinished(result.mail());
            } else {
                (outcome.rejected() ? rejected : unwritten).add(result);
            }
        }
        List<SendResult> pending = new ArrayList<>();
        for (SendResult result : rejected) {
            UUID id = result.mail().id();
            if (rejectedRows.add(id)) {
                log.atWarn().addKeyValue("mail", id).log("The database rejects the result of email {}", id);
            }
            boolean maySimplify = rejectedRows.isOverdue(id) || historyWorks || stopping;
            if (!maySimplify || !simplify(result, unwritten)) {
                pending.add(result);
            }
        }
        pending.addAll(stillPending(unwritten));
        return pending;
    }

    /** Returns false if the result must be kept, because the database rejects even its simplest form. */
    private boolean simplify(SendResult result, List<SendResult> unwritten) {
        IsolatedWrites.Outcome outcome = write(result, IsolatedWrites.ALL);
        if (!outcome.rejected()) {
            if (outcome.written() == null) {
                unwritten.add(result);
            }
            return true;
        }
        UUID id = result.mail().id();
        if (stopping) {
            rejectedRows.remove(id);
            log.atError()
                    .addKeyValue("mail", id)
                    .log("Could not write the result of email {}. It may be sent again", id);
        }
        return stopping;
    }

    private IsolatedWrites.Outcome write(SendResult result, List<IsolatedWrites.Form> forms) {
        long start = clock.getAsLong();
        UUID id = result.mail().id();
        IsolatedWrites.Outcome outcome = new IsolatedWrites(transactions)
                .write(
                        forms,
                        outbox -> held(List.of(result), outbox.lockLeased(List.of(id))).stream()
                                .findFirst());
        if (!outcome.rejected()) {
            rejectedRows.remove(id);
        }
        Mail written = outcome.written();
        if (written != null) {
            observer.settled(List.of(written), Duration.ofNanos(clock.getAsLong() - start));
        }
        return outcome;
    }

    private static List<Mail> held(List<SendResult> results, Map<UUID, UUID> leases) {
        return results.stream()
                .filter(result -> result.claim().isHeld(leases))
                .map(SendResult::mail)
                .toList();
    }

    private List<SendResult> stillPending(List<SendResult> notHeld) {
        List<SendResult> unwritten = notHeld.stream()
                // A consumer can take a published email before its publisher settles. That is not an error.
                .filter(result -> result.mail().progress().state() != MailState.PUBLISHED)
                .toList();
        if (unwritten.isEmpty()) {
            return List.of();
        }
        Map<UUID, UUID> leases = new HashMap<>();
        unwritten.forEach(
                result -> leases.put(result.mail().id(), result.claim().lease().id()));
        Set<UUID> revoked = transactions.call(outbox -> outbox.findRevoked(leases));
        List<SendResult> pending = new ArrayList<>();
        for (SendResult result : unwritten) {
            UUID id = result.mail().id();
            if (!result.claim().lease().lastsAnother(Duration.ZERO)) {
                log.atWarn().addKeyValue("mail", id).log("The lease on email {} expired. It may be sent again", id);
            } else if (!revoked.contains(id)) {
                pending.add(result);
            }
        }
        return pending;
    }
}
