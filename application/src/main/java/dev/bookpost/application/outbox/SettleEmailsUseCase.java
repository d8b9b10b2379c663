package dev.bookpost.application.outbox;

import dev.bookpost.domain.outbox.Mail;
import dev.bookpost.domain.outbox.MailState;
import dev.bookpost.domain.outbox.OutboxTransactions;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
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

    public SettleEmailsUseCase(OutboxTransactions transactions, DispatchObserver observer) {
        this.transactions = transactions;
        this.observer = observer;
    }

    /**
     * Writes the results. If this throws, call it again with the same results.
     *
     * @return the results to try again later, because another transaction has locked their emails
     */
    public List<SendResult> settle(List<SendResult> results) {
        if (results.isEmpty()) {
            return List.of();
        }
        long start = System.nanoTime();
        Map<UUID, UUID> leases = transactions.call(outbox -> {
            Map<UUID, UUID> stored = outbox.lockLeased(
                    results.stream().map(result -> result.mail().id()).toList());
            outbox.save(held(results, stored));
            return stored;
        });
        observer.settled(held(results, leases), Duration.ofNanos(System.nanoTime() - start));
        return stillPending(results.stream()
                .filter(result -> !result.claim().isHeld(leases))
                // A consumer can take a published email before its publisher settles. That is not an error.
                .filter(result -> result.mail().progress().state() != MailState.PUBLISHED)
                .toList());
    }

    private static List<Mail> held(List<SendResult> results, Map<UUID, UUID> leases) {
        return results.stream()
                .filter(result -> result.claim().isHeld(leases))
                .map(SendResult::mail)
                .toList();
    }

    private List<SendResult> stillPending(List<SendResult> unwritten) {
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
