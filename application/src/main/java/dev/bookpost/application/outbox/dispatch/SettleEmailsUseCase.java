package dev.bookpost.application.outbox.dispatch;

import dev.bookpost.application.outbox.heldemails.HeldEmails;
import dev.bookpost.application.outbox.writefailures.IsolatedWrites;
import dev.bookpost.application.outbox.writefailures.RowWriteException;
import dev.bookpost.application.outbox.writefailures.UnwritableRows;
import dev.bookpost.domain.outbox.Delivery;
import dev.bookpost.domain.outbox.Mail;
import dev.bookpost.domain.outbox.MailState;
import dev.bookpost.domain.outbox.providers.DeliveryRepository;
import dev.bookpost.domain.outbox.runtime.EmailNames;
import dev.bookpost.domain.outbox.store.OutboxRepository;
import dev.bookpost.domain.outbox.store.OutboxTransactions;
import dev.bookpost.domain.outbox.store.WaitRepository;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.function.LongSupplier;
import java.util.stream.Collectors;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Step three: writes the results of sends in one short transaction. A result is written only if the email still has the
 * lease under which it was sent, so a late result never overwrites a newer one.
 *
 * <p>If the database rejects results, the dispatcher renews their leases, so that no other process sends those emails
 * again. It claims no more emails once 200 rejected results are waiting.
 */
@NullMarked
public final class SettleEmailsUseCase {

    private static final Logger log = LoggerFactory.getLogger(SettleEmailsUseCase.class);

    /** Beyond this many rejected results, no more emails are sent to find out whether others can be written. */
    private static final int MAX_REJECTED = 200;

    private static final Duration RETRY_AFTER = Duration.ofSeconds(1);

    private final OutboxTransactions transactions;
    private final DispatchObserver observer;
    private final LongSupplier clock;
    private final UnwritableRows unwritableRows;

    private volatile boolean stopping;

    public SettleEmailsUseCase(OutboxTransactions transactions, DispatchObserver observer) {
        this(transactions, observer, System::nanoTime);
    }

    /** Takes a monotonic clock in nanoseconds. */
    SettleEmailsUseCase(OutboxTransactions transactions, DispatchObserver observer, LongSupplier clock) {
        this.clock = clock;
        this.unwritableRows = new UnwritableRows(clock);
        this.transactions = transactions;
        this.observer = new GuardedObserver(observer);
    }

    /**
     * Writes the results. If this throws, call it again with the same results.
     *
     * @return the results to try again later, because their emails are locked or the database rejects them
     */
    public List<SendResult> settle(List<SendResult> results) {
        Map<Boolean, List<SendResult>> wasRejected = results.stream()
                .collect(Collectors.partitioningBy(
                        result -> unwritableRows.contains(result.mail().id())));
        List<SendResult> fresh = wasRejected.getOrDefault(false, List.of());
        List<SendResult> suspects = new ArrayList<>(wasRejected.getOrDefault(true, List.of()));
        Pass pass = new Pass();
        try {
            pass.writeTogether(fresh);
        } catch (RowWriteException e) {
            if (e.isTimeout()) { // the leases need renewing before another wait
                fresh.forEach(result -> unwritableRows.add(result.mail().id()));
                throw e.error();
            }
            suspects.addAll(fresh);
        }
        pass.writeSeparately(suspects);
        pass.pending.addAll(stillPending(pass.withoutLease));
        return pass.pending;
    }

    /**
     * Returns how many rejected results should hold back new claims. They do so only for a while, because it takes
     * another email to show whether their rows are at fault.
     */
    int rejectedResults() {
        int all = unwritableRows.size();
        return all >= MAX_REJECTED
                ? Integer.MAX_VALUE
                : unwritableRows.waiting().size();
    }

    /** From now on, a rejected result is not kept for another try, because the email would be sent again. */
    void stop() {
        stopping = true;
    }

    /** One call of {@link #settle}. What it has written shows which writes the database accepts at this moment. */
    private final class Pass {

        private final Set<MailState> writtenStates = EnumSet.noneOf(MailState.class);
        private final List<SendResult> pending = new ArrayList<>();
        private final List<SendResult> withoutLease = new ArrayList<>();
        private boolean hasTimedOut;
        private @Nullable RuntimeException outage;

        void writeTogether(List<SendResult> results) throws RowWriteException {
            if (results.isEmpty()) {
                return;
            }
            long start = clock.getAsLong();
            Map<UUID, UUID> leases = RowWriteException.attempt(transactions, clock, (outbox, reached) -> {
                Map<UUID, UUID> stored = outbox.lockLeased(
                        results.stream().map(result -> result.mail().id()).toList());
                stored.keySet().forEach(reached);
                List<SendResult> leased = leased(results, stored);
                Map<UUID, WaitRepository.Wait> marks = new HashMap<>();
                leased.forEach(result -> result.claim()
                        .waitMark()
                        .ifPresent(mark -> marks.put(result.mail().id(), mark)));
                List<Mail> emails = leased.stream().map(SendResult::mail).toList();
                transactions.beforeSave(outbox, emails);
                HeldEmails.save(outbox, emails, marks);
                saveDeliveries(outbox, leased);
                return stored;
            });
            onWritten(leased(results, leases).stream().map(SendResult::mail).toList(), start);
            results.stream().filter(result -> !result.claim().hasLease(leases)).forEach(withoutLease::add);
        }

        /** Writes what it can without harm. Then it gives up what it must of the results whose rows are at fault. */
        void writeSeparately(List<SendResult> results) {
            Map<SendResult, RowWriteException> refusals = new LinkedHashMap<>();
            results.sort(Comparator.comparingLong(
                    result -> unwritableRows.retryAt(result.mail().id())));
            for (SendResult result : results) {
                if (hasTimedOut
                        || (!stopping
                                && unwritableRows.isPostponed(result.mail().id()))) {
                    pending.add(result);
                } else {
                    write(result, IsolatedWrites.HARMLESS).ifPresent(refusal -> refusals.put(result, refusal));
                }
            }
            refusals.forEach((result, refusal) -> {
                if (hasTimedOut || !(stopping || isAtFault(result, refusal)) || !simplify(result, refusal)) {
                    pending.add(result);
                }
            });
            if (outage != null) {
                throw outage;
            }
        }

        /** Another email must have had the same kind of write, unless the error has long pointed to the row. */
        private boolean isAtFault(SendResult result, RowWriteException refusal) {
            return writtenStates.contains(result.mail().progress().state())
                    || writtenStates.contains(MailState.SENT)
                    || (refusal.isTypicalOfRow() && unwritableRows.isOverdue(refusal.email()));
        }

        /** Starts with the complete form again, because an outage may just have ended. False keeps the result. */
        private boolean simplify(SendResult result, RowWriteException first) {
            RowWriteException refusal =
                    write(result, List.of(IsolatedWrites.Form.values())).orElse(null);
            if (refusal == null) {
                return true;
            }
            UUID id = refusal.email();
            if (!stopping) {
                unwritableRows.postpone(id, RETRY_AFTER);
                return false;
            }
            if (refusal.isTimeout() || !(first.isTypicalOfRow() || isAtFault(result, first))) {
                outage = refusal.error();
                return false;
            }
            unwritableRows.remove(id);
            log.atError()
                    .addKeyValue("mail", id)
                    .log("Could not write the result of email {}. It may be sent again", EmailNames.of(result.mail()));
            return true;
        }

        private Optional<RowWriteException> write(SendResult result, List<IsolatedWrites.Form> forms) {
            long start = clock.getAsLong();
            UUID id = result.mail().id();
            List<SendResult> alone = List.of(result);
            try {
                new IsolatedWrites(transactions, clock)
                        .write(
                                forms,
                                "",
                                outbox -> leased(alone, outbox.lockLeased(List.of(id))).stream()
                                        .map(SendResult::mail)
                                        .findFirst(),
                                outbox -> saveDeliveries(outbox, alone))
                        .ifPresentOrElse(mail -> onWritten(List.of(mail), start), () -> withoutLease.add(result));
                unwritableRows.remove(id);
                return Optional.empty();
            } catch (RowWriteException e) {
                if (unwritableRows.add(id)) {
                    log.atWarn()
                            .addKeyValue("mail", id)
                            .log(
                                    "The database rejects the result of email {}: {}",
                                    EmailNames.of(result.mail()),
                                    e.reason());
                }
                if (e.isTimeout()) { // most of the time must be left for the other emails
                    hasTimedOut = true;
                    unwritableRows.postpone(id, e.took().multipliedBy(3));
                }
                return Optional.of(e);
            }
        }

        private void onWritten(List<Mail> mails, long start) {
            mails.forEach(mail -> writtenStates.add(mail.progress().state()));
            observer.settled(mails, Duration.ofNanos(clock.getAsLong() - start));
        }
    }

    private static void saveDeliveries(OutboxRepository outbox, List<SendResult> leased) {
        Map<UUID, DeliveryRepository.Assignment> assignments = new HashMap<>();
        Map<UUID, Delivery> accepted = new HashMap<>();
        for (SendResult result : leased) {
            UUID id = result.mail().id();
            result.claim().finalAssignment().ifPresent(assignment -> assignments.put(id, assignment));
            result.claim().delivery().ifPresent(delivery -> accepted.put(id, delivery));
        }
        if (!assignments.isEmpty()) {
            outbox.deliveries().assign(assignments);
        }
        if (!accepted.isEmpty()) {
            outbox.deliveries().merge(accepted);
        }
    }

    private static List<SendResult> leased(List<SendResult> results, Map<UUID, UUID> leases) {
        return results.stream()
                .filter(result -> result.claim().hasLease(leases))
                .toList();
    }

    private List<SendResult> stillPending(List<SendResult> withoutLease) {
        List<SendResult> unwritten = withoutLease.stream()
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
                log.atWarn()
                        .addKeyValue("mail", id)
                        .log("The lease on email {} expired. It may be sent again", EmailNames.of(result.mail()));
            } else if (!revoked.contains(id)) {
                pending.add(result);
            }
        }
        return pending;
    }
}
