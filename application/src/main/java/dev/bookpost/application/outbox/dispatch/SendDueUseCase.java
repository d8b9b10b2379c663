package dev.bookpost.application.outbox.dispatch;

import dev.bookpost.application.outbox.blame.FailurePolicy;
import dev.bookpost.domain.outbox.MailState;
import dev.bookpost.domain.outbox.rules.MailRules;
import dev.bookpost.domain.outbox.store.OutboxTransactions;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** Claims, sends and settles on the calling thread, without pacing, until nothing is due. It is meant for tests. */
@NullMarked
public record SendDueUseCase(
        OutboxTransactions transactions, MailRules rules, DispatcherSettings settings, DispatchObserver observer) {

    /**
     * Attempts each due email at most once through each provider, and returns how many were sent. With a duration,
     * refused emails are retried for that long instead of being counted.
     */
    public int run(Providers providers, @Nullable Duration retryFor) {
        ClaimEmailsUseCase claim = new ClaimEmailsUseCase(transactions, providers.claims(), rules, observer);
        ProviderLanes lanes = new ProviderLanes(
                providers, new FailurePolicy.Setup(rules, retryFor), settings, observer, System::nanoTime);
        SettleEmailsUseCase settle = new SettleEmailsUseCase(transactions, observer);
        settle.stop(); // no later round could write a result
        lanes.endPauses(); // the caller wants an attempt now, even if it is the last
        Set<Map.Entry<UUID, String>> attempted = new HashSet<>();
        int sent = 0;
        while (true) {
            lanes.held().wakeNext(transactions, settings.batch(), System.nanoTime());
            ClaimEmailsUseCase.Batch batch = claim.claimDue(1, Set.of(), lanes.assignTo(lanes.target()));
            if (batch.found() == 0) {
                return sent;
            }
            for (ClaimedEmail email : batch.leased()) {
                SendEmailUseCase send = lanes.of(email).send();
                if (!attempted.add(Map.entry(email.mail().id(), email.provider()))) {
                    settle.settle(List.of(send.release(email, Duration.ZERO)));
                    return sent;
                }
                SendResult result = send.send(email);
                settle.settle(List.of(result));
                if (result.mail().progress().state() == MailState.SENT) {
                    sent++;
                }
            }
        }
    }
}
