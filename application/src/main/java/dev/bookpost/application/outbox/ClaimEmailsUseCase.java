package dev.bookpost.application.outbox;

import dev.bookpost.domain.outbox.Mail;
import dev.bookpost.domain.outbox.MailGateway;
import dev.bookpost.domain.outbox.MailRules;
import dev.bookpost.domain.outbox.OutboxRepository;
import dev.bookpost.domain.outbox.OutboxTransactions;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.function.Function;
import org.jspecify.annotations.NullMarked;

/** Step one: leases due emails to this process, in a short transaction that commits before anything is sent. */
@NullMarked
public final class ClaimEmailsUseCase {

    private final OutboxTransactions transactions;
    private final MailGateway gateway;
    private final MailRules rules;
    private final DispatchObserver observer;

    public ClaimEmailsUseCase(
            OutboxTransactions transactions, MailGateway gateway, MailRules rules, DispatchObserver observer) {
        this.transactions = transactions;
        this.gateway = gateway;
        this.rules = rules;
        this.observer = observer;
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
        return claimDue(limit, Set.of());
    }

    Batch claimDue(int limit, Set<String> busyDomains) {
        return claim(outbox -> gateway.lockDue(outbox.skippingDomains(busyDomains), limit));
    }

    /** Claims at most one email whose lease expired because its process crashed or froze. */
    public Batch claimAbandoned() {
        return claim(outbox -> gateway.lockLost(outbox).stream().toList());
    }

    private Batch claim(Function<OutboxRepository, List<Mail>> lock) {
        Lease lease = Lease.begin(rules.leaseLength());
        long start = System.nanoTime();
        List<Mail> found = transactions.call(outbox -> {
            List<Mail> decided = lock.apply(outbox).stream()
                    .map(mail -> mail.with(rules.onClaim(mail, lease.id())))
                    .toList();
            outbox.save(decided);
            return decided;
        });
        observer.claimed(found, Duration.ofNanos(System.nanoTime() - start));
        List<ClaimedEmail> leased = found.stream()
                .filter(Mail::isLeased)
                .map(mail -> new ClaimedEmail(mail, lease))
                .toList();
        return new Batch(leased, found.size());
    }

    /** Extends the leases that are still ours. An email that is locked or was taken over keeps its old expiry. */
    public void renew(List<ClaimedEmail> emails) {
        if (emails.isEmpty()) {
            return;
        }
        long newEnd = System.nanoTime() + rules.leaseLength().toNanos();
        List<ClaimedEmail> renewed = transactions.call(outbox -> {
            Map<UUID, UUID> leases = outbox.lockLeased(
                    emails.stream().map(email -> email.mail().id()).toList());
            List<ClaimedEmail> held =
                    emails.stream().filter(email -> email.isHeld(leases)).toList();
            outbox.save(held.stream().map(ClaimedEmail::mail).toList()); // saving a claim again restarts its lease
            return held;
        });
        renewed.forEach(email -> email.renew(new Lease(email.lease().id(), newEnd)));
    }
}
