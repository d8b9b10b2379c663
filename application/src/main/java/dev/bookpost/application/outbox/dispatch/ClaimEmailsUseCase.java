package dev.bookpost.application.outbox.dispatch;

import dev.bookpost.application.outbox.blame.PayloadFields;
import dev.bookpost.application.outbox.heldemails.HeldEmails;
import dev.bookpost.application.outbox.routing.ProviderAssignments;
import dev.bookpost.application.outbox.writefailures.FailingClaims;
import dev.bookpost.application.outbox.writefailures.IsolatedWrites;
import dev.bookpost.application.outbox.writefailures.RowWriteException;
import dev.bookpost.domain.outbox.Mail;
import dev.bookpost.domain.outbox.MailProgress;
import dev.bookpost.domain.outbox.MailState;
import dev.bookpost.domain.outbox.Reply;
import dev.bookpost.domain.outbox.rules.MailRules;
import dev.bookpost.domain.outbox.store.ClaimLimits;
import dev.bookpost.domain.outbox.store.ClaimLimits.Admission;
import dev.bookpost.domain.outbox.store.ClaimSource;
import dev.bookpost.domain.outbox.store.OutboxRepository;
import dev.bookpost.domain.outbox.store.OutboxTransactions;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.IntSupplier;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.NullMarked;

/** Step one: leases due emails to this process, in a short transaction that commits before anything is sent. */
@NullMarked
public final class ClaimEmailsUseCase {

    private static final Reply TOO_LARGE =
            new Reply(0, "The email is too large to be loaded. Raise -Xmx in every process that sends, and resend it.");

    /** Limits the work of one call while every claim fails. */
    private static final int MAX_TRIES = 25;

    private final OutboxTransactions transactions;
    private final ClaimSource source;
    private final MailRules rules;
    private final DispatchObserver observer;
    private final Supplier<MemoryBudget> budget;
    private final LongSupplier clock;
    private final DatabaseClock databaseClock;
    private final FailingClaims refused;

    /** Limits the memory of each claim separately. A {@link Dispatcher} limits it for all of its claims together. */
    public ClaimEmailsUseCase(
            OutboxTransactions transactions, ClaimSource source, MailRules rules, DispatchObserver observer) {
        this(
                transactions,
                source,
                rules,
                observer,
                () -> new MemoryBudget(Runtime.getRuntime().maxMemory()),
                System::nanoTime);
    }

    /** The caller must release the reserved bytes of each leased email. */
    ClaimEmailsUseCase(
            OutboxTransactions transactions,
            ClaimSource source,
            MailRules rules,
            DispatchObserver observer,
            Supplier<MemoryBudget> budget,
            LongSupplier clock) {
        this.transactions = transactions;
        this.source = source;
        this.rules = rules;
        this.observer = new GuardedObserver(observer);
        this.budget = budget;
        this.clock = clock;
        databaseClock = new DatabaseClock(clock);
        refused = new FailingClaims(clock);
    }

    /**
     * What one claim found.
     *
     * @param leased the emails to send
     * @param found also counts those that ended with the claim, such as expired ones
     */
    public record Batch(List<ClaimedEmail> leased, int found) {}

    /** Claims up to {@code limit} due emails. */
    public Batch claimDue(int limit, Set<String> busyDomains, ProviderAssignments providers) {
        try {
            return claim(
                    limit,
                    Set.of(),
                    providers,
                    (outbox, most) -> source.lockDue(outbox.skippingDomains(busyDomains), most));
        } catch (RowWriteException e) {
            refused.onAllRefused();
            throw e.error();
        }
    }

    /** Whether an empty claim may only mean that another process has locked the emails, and is refused too. */
    boolean wasRefusedRecently() {
        return refused.wasRefusedRecently();
    }

    /**
     * Claims at most one email whose lease expired because its process crashed or froze.
     *
     * @param own the emails that this process still has. Their leases look expired if the database's clock jumps ahead
     */
    public Batch claimAbandoned(Set<UUID> own, ProviderAssignments providers) {
        try {
            return claim(
                    1,
                    own,
                    providers,
                    (outbox, most) -> source.lockAbandoned(outbox).filter(mail -> !own.contains(mail.id())).stream()
                            .toList());
        } catch (RowWriteException e) {
            return new Batch(List.of(), 0); // the claim of due emails must still run, and tells whose fault it is
        }
    }

    /** Throws if emails were refused, and no other email could be claimed to show that the database works. */
    private Batch claim(int limit, Set<UUID> own, ProviderAssignments providers, Lock lock) throws RowWriteException {
        RowWriteException last = null;
        for (int tries = 1; ; tries++) {
            int most = refused.limit(limit);
            boolean isPassingOver = refused.isPassingOver();
            Set<UUID> skipped = refused.skippedIds();
            skipped.addAll(own);
            try {
                Batch batch = claimOnce(most, skipped, providers, lock);
                if (batch.found() > 0) {
                    return most < limit ? new Batch(batch.leased(), limit) : batch; // more may be due
                }
                if (!isPassingOver) {
                    return batch;
                }
            } catch (RowWriteException e) {
                if (most > 1) {
                    refused.onRefusedTogether(most);
                } else if (giveUp(e, skipped, lock)) {
                    return new Batch(List.of(), limit);
                } else {
                    refused.onRefusedAlone(e);
                }
                if (e.isTimeout() || tries >= MAX_TRIES) {
                    throw e;
                }
                last = e;
                continue;
            }
            if (last != null) {
                throw last;
            }
        }
    }

    private Batch claimOnce(int limit, Set<UUID> skipped, ProviderAssignments providers, Lock lock)
            throws RowWriteException {
        Lease lease = Lease.begin(rules.leaseLength(), clock);
        long start = clock.getAsLong();
        try (ClaimReservations limits = new ClaimReservations(budget.get(), skipped)) {
            List<Mail> claimed = RowWriteException.attempt(transactions, clock, (outbox, reached) -> {
                ClaimLimits watched = new Limits(skipped, limits::maxBytes, (id, bytes) -> {
                    reached.accept(id); // loading can fail too, as when max_allowed_packet was lowered
                    return limits.admit(id, bytes);
                });
                List<Mail> locked = lock.apply(outbox.within(watched), limit);
                locked.forEach(mail -> reached.accept(mail.id()));
                List<Mail> decided = providers.assign(
                        outbox,
                        transactions.screen(outbox, locked).stream()
                                .map(mail -> decide(outbox, mail, lease, limits))
                                .toList());
                transactions.beforeSave(outbox, decided);
                HeldEmails.save(outbox, decided, providers.marks());
                return decided;
            });
            refused.onClaimed(claimed.stream().map(Mail::id).toList());
            if (!claimed.isEmpty()) {
                databaseClock.adjust(claimed.getFirst().readAt(), start);
            }
            observer.claimed(claimed, Duration.ofNanos(clock.getAsLong() - start));
            return new Batch(
                    claimed.stream()
                            .filter(Mail::isLeased)
                            .map(mail -> new ClaimedEmail(
                                    mail, lease, limits.handOver(mail.id()), providers.of(mail), databaseClock))
                            .toList(),
                    claimed.size());
        }
    }

    private Mail decide(OutboxRepository outbox, Mail mail, Lease lease, ClaimReservations limits) {
        if (mail.progress().state() == MailState.DEAD) {
            return mail; // screening has stopped it
        }
        // A provisional email has its key by now, unless its process has crashed or an operator has requeued it.
        if (PayloadFields.pendingKeyOf(mail)
                .filter(key -> !outbox.provisional().takeKey(key, mail.id()))
                .isPresent()) {
            outbox.provisional().leaveGroups(List.of(mail.id()));
            MailProgress was = mail.progress();
            return mail.with(new MailProgress(
                    MailState.WITHDRAWN,
                    null,
                    null,
                    Duration.ZERO,
                    was.attempts(),
                    was.failingSince(),
                    was.uncertain()));
        }
        boolean ignoresSuppression = mail.suppressed()
                && PayloadFields.retriesRefusedAddress(mail)
                && outbox.isOnlyRefused(mail.recipient());
        Mail decided = mail.with(rules.onClaim(mail, lease.id(), ignoresSuppression));
        return decided.isLeased() && limits.isTooLarge(mail.id())
                ? decided.with(MailRules.onUnusable(decided), TOO_LARGE)
                : decided;
    }

    /** Ends an email whose row is at fault, without loading large contents. Returns whether it did. */
    private boolean giveUp(RowWriteException refusal, Set<UUID> skipped, Lock lock) {
        boolean isHopeless = refused.isHopeless(refusal);
        if (!isHopeless && !refusal.isTypicalOfRow()) {
            return false;
        }
        long start = clock.getAsLong();
        ClaimLimits limits = new Limits(skipped, () -> Integer.MAX_VALUE, (id, bytes) -> Admission.TOO_LARGE);
        Function<OutboxRepository, Optional<Mail>> lockAndDecide =
                outbox -> lock.apply(outbox.within(limits), 1).stream()
                        .filter(mail -> mail.id().equals(refusal.email()))
                        .map(mail -> mail.with(rules.onClaim(mail, UUID.randomUUID())))
                        .filter(mail -> isHopeless || !mail.isLeased()) // one that ends anyway need not wait
                        .findFirst();
        try {
            List<Mail> ended = new IsolatedWrites(transactions, clock)
                    .write(IsolatedWrites.LAST_RESORTS, refusal.reason(), lockAndDecide, outbox -> {}).stream()
                            .toList();
            if (!ended.isEmpty()) {
                refused.onClaimed(List.of(refusal.email()));
                observer.claimed(ended, Duration.ofNanos(clock.getAsLong() - start));
            }
            return !ended.isEmpty();
        } catch (RowWriteException e) {
            return false;
        }
    }

    /** Extends the leases that are still ours. An email that is locked or was taken over keeps its old expiry. */
    public void renew(List<ClaimedEmail> emails) {
        if (emails.isEmpty()) {
            return;
        }
        try {
            renewTogether(emails);
        } catch (RowWriteException together) {
            if (emails.size() == 1 || together.isTimeout() || !renewSeparately(emails)) {
                throw together.error();
            }
        }
    }

    /** Returns whether any lease was renewed. An email whose row is rejected keeps its old expiry. */
    private boolean renewSeparately(List<ClaimedEmail> emails) {
        boolean isAnyRenewed = false;
        for (ClaimedEmail email : emails) {
            try {
                renewTogether(List.of(email));
                isAnyRenewed = true;
            } catch (RowWriteException e) {
                if (e.isTimeout()) {
                    throw e.error();
                }
            }
        }
        return isAnyRenewed;
    }

    private void renewTogether(List<ClaimedEmail> emails) throws RowWriteException {
        long newEnd = clock.getAsLong() + rules.leaseLength().toNanos();
        List<ClaimedEmail> renewed = RowWriteException.attempt(transactions, clock, (outbox, reached) -> {
            Map<UUID, UUID> leases = outbox.lockLeased(
                    emails.stream().map(email -> email.mail().id()).toList());
            List<ClaimedEmail> leased =
                    emails.stream().filter(email -> email.hasLease(leases)).toList();
            leases.keySet().forEach(reached);
            outbox.save(leased.stream().map(ClaimedEmail::mail).toList()); // saving a claim again restarts its lease
            return leased;
        });
        renewed.forEach(email -> email.renew(new Lease(email.lease().id(), newEnd, clock)));
    }

    /** Locks up to a number of emails. */
    private interface Lock extends BiFunction<OutboxRepository, Integer, List<Mail>> {}

    private record Limits(Set<UUID> skippedIds, IntSupplier largest, BiFunction<UUID, Long, Admission> admission)
            implements ClaimLimits {

        @Override
        public int maxBytes() {
            return largest.getAsInt();
        }

        @Override
        public Admission admit(UUID id, long bytes) {
            return admission.apply(id, bytes);
        }
    }
}
