package dev.bookpost.application.outbox;

import dev.bookpost.domain.outbox.Mail;
import dev.bookpost.domain.outbox.MailGateway;
import dev.bookpost.domain.outbox.MailRules;
import dev.bookpost.domain.outbox.MailState;
import dev.bookpost.domain.outbox.OutboxRepository;
import dev.bookpost.domain.outbox.OutboxTransactions;
import dev.bookpost.domain.outbox.Reply;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Step one: leases due emails to this process, in a short transaction that commits before anything is sent. */
@NullMarked
public final class ClaimEmailsUseCase {

    private static final Logger log = LoggerFactory.getLogger(ClaimEmailsUseCase.class);
    private static final Reply TOO_LARGE = new Reply(0, "The email is too large to be loaded.");

    /** When more emails than this cannot be leased, the cause is not in their rows. */
    private static final int MAX_SKIPPED = 100;

    private final OutboxTransactions transactions;
    private final MailGateway gateway;
    private final MailRules rules;
    private final DispatchObserver observer;
    private final Supplier<MemoryBudget> budget;
    private final LongSupplier clock;
    private final DatabaseClock databaseClock;
    private final RejectedRows rejectedClaims;

    /** Limits the memory of each claim separately. A {@link Dispatcher} limits it for all of its claims together. */
    public ClaimEmailsUseCase(
            OutboxTransactions transactions, MailGateway gateway, MailRules rules, DispatchObserver observer) {
        this(
                transactions,
                gateway,
                rules,
                observer,
                () -> new MemoryBudget(Runtime.getRuntime().maxMemory()),
                System::nanoTime);
    }

    /** The caller must release the reserved bytes of each leased email. */
    ClaimEmailsUseCase(
            OutboxTransactions transactions,
            MailGateway gateway,
            MailRules rules,
            DispatchObserver observer,
            Supplier<MemoryBudget> budget,
            LongSupplier clock) {
        this.transactions = transactions;
        this.gateway = gateway;
        this.rules = rules;
        this.observer = new GuardedObserver(observer);
        this.budget = budget;
        this.clock = clock;
        databaseClock = new DatabaseClock(clock);
        rejectedClaims = new RejectedRows(clock);
    }

    /**
     * What one claim found.
     *
     * @param leased the emails to send
     * @param found also counts those that ended with the claim, such as expired ones
     */
    public record Batch(List<ClaimedEmail> leased, int found) {}

    /** Claims up to {@code limit} due emails. */
    public Batch claimDue(int limit) {
        return claimDue(limit, Set.of(), ProviderAssignments.none());
    }

    Batch claimDue(int limit, Set<String> busyDomains, ProviderAssignments providers) {
        return claim(
                limit,
                Set.of(),
                providers,
                (outbox, most) -> gateway.lockDue(outbox.skippingDomains(busyDomains), most));
    }

    /** Claims at most one email whose lease expired because its process crashed or froze. */
    public Batch claimAbandoned() {
        return claimAbandoned(Set.of(), ProviderAssignments.none());
    }

    /** Takes the emails that this process still has. Their leases look expired if the database's clock jumps ahead. */
    Batch claimAbandoned(Set<UUID> own, ProviderAssignments providers) {
        return claim(
                1,
                own,
                providers,
                (outbox, most) -> gateway.lockLost(outbox).filter(mail -> !own.contains(mail.id())).stream()
                        .toList());
    }

    private Batch claim(
            int limit,
            Set<UUID> own,
            ProviderAssignments providers,
            BiFunction<OutboxRepository, Integer, List<Mail>> lock) {
        Lease lease = Lease.begin(rules.leaseLength(), clock);
        long start = clock.getAsLong();
        Set<UUID> skipped = new HashSet<>(skippedIds());
        skipped.addAll(own);
        try (ClaimReservations limits = new ClaimReservations(budget.get(), skipped)) {
            BiFunction<OutboxRepository, Integer, List<Mail>> lockAndDecide = (outbox, most) -> providers.assign(
                    outbox,
                    lock.apply(outbox.within(limits), most).stream()
                            .map(mail -> decide(mail, lease, limits))
                            .toList());
            List<Mail> claimed;
            int found;
            try {
                claimed = transactions.call(outbox -> {
                    List<Mail> decided = lockAndDecide.apply(outbox, limit);
                    outbox.save(decided);
                    return decided;
                });
                found = claimed.size();
            } catch (RuntimeException e) {
                claimed = claimAlone(
                        e, outbox -> lockAndDecide.apply(outbox, 1).stream().findFirst());
                found = limit; // the rest of the batch is still due
            }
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
                    found);
        }
    }

    private Mail decide(Mail mail, Lease lease, ClaimReservations limits) {
        Mail decided = mail.with(rules.onClaim(mail, lease.id()));
        return decided.isLeased() && limits.isTooLarge(mail.id())
                ? decided.with(MailRules.onUnusable(decided), TOO_LARGE)
                : decided;
    }

    private Set<UUID> skippedIds() {
        rejectedClaims.forgetOlderThan(RejectedRows.PATIENCE.multipliedBy(20));
        return rejectedClaims.waiting();
    }

    /**
     * After a row has made a claim fail, claims only the first email. If that is the one, it is skipped for a while, and
     * given up if it then fails again. The same error is thrown if no row can be blamed.
     */
    private List<Mail> claimAlone(RuntimeException error, Function<OutboxRepository, Optional<Mail>> lockFirst) {
        if (!IsolatedWrites.isCausedByRow(error) || skippedIds().size() >= MAX_SKIPPED) {
            throw error;
        }
        Mail first = transactions.call(lockFirst).orElseThrow(() -> error);
        boolean mayGiveUp = (!first.isLeased() && first.progress().state() != MailState.PENDING)
                || rejectedClaims.contains(first.id());
        IsolatedWrites.Outcome outcome = new IsolatedWrites(transactions)
                .write(
                        mayGiveUp ? IsolatedWrites.ALL : IsolatedWrites.LOSSLESS,
                        outbox ->
                                lockFirst.apply(outbox).filter(mail -> mail.id().equals(first.id())));
        if (outcome.rejected() && rejectedClaims.restart(first.id())) {
            log.atError()
                    .addKeyValue("mail", first.id())
                    .log("The database rejects the claim of email {}. Other emails are sent meanwhile", first.id());
        }
        return Stream.ofNullable(outcome.written()).toList();
    }

    /** Extends the leases that are still ours. An email that is locked or was taken over keeps its old expiry. */
    public void renew(List<ClaimedEmail> emails) {
        if (emails.isEmpty()) {
            return;
        }
        try {
            renewTogether(emails);
        } catch (RuntimeException e) {
            if (!IsolatedWrites.isCausedByRow(e)) {
                throw e;
            }
            if (emails.size() > 1) { // alone, the email that caused it simply keeps its old expiry
                emails.forEach(email -> renew(List.of(email)));
            }
        }
    }

    private void renewTogether(List<ClaimedEmail> emails) {
        long newEnd = clock.getAsLong() + rules.leaseLength().toNanos();
        List<ClaimedEmail> renewed = transactions.call(outbox -> {
            Map<UUID, UUID> leases = outbox.lockLeased(
                    emails.stream().map(email -> email.mail().id()).toList());
            List<ClaimedEmail> held =
                    emails.stream().filter(email -> email.isHeld(leases)).toList();
            outbox.save(held.stream().map(ClaimedEmail::mail).toList()); // saving a claim again restarts its lease
            return held;
        });
        renewed.forEach(email -> email.renew(new Lease(email.lease().id(), newEnd, clock)));
    }
}
