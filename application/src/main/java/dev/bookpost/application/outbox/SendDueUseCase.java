package dev.bookpost.application.outbox;

import dev.bookpost.domain.outbox.MailGateway;
import dev.bookpost.domain.outbox.MailRules;
import dev.bookpost.domain.outbox.MailState;
import dev.bookpost.domain.outbox.OutboxTransactions;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import org.jspecify.annotations.NullMarked;

/** Claims, sends and settles on the calling thread, without pacing, until nothing is due. It is meant for tests. */
@NullMarked
public record SendDueUseCase(
        OutboxTransactions transactions,
        MailGateway gateway,
        MailRules rules,
        DispatcherSettings settings,
        DispatchObserver observer) {

    /** Attempts each due email at most once, and returns how many were sent. */
    public int run() {
        ClaimEmailsUseCase claim = new ClaimEmailsUseCase(transactions, gateway, rules, observer);
        SendEmailUseCase send = new SendEmailUseCase(gateway, rules, settings, observer);
        SettleEmailsUseCase settle = new SettleEmailsUseCase(transactions, observer);
        settle.stop(); // no later round could write a result
        Set<UUID> attempted = new HashSet<>();
        int sent = 0;
        for (ClaimEmailsUseCase.Batch batch = claim.claimDue(1); batch.found() > 0; batch = claim.claimDue(1)) {
            for (ClaimedEmail email : batch.leased()) {
                if (!attempted.add(email.mail().id())) {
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
        return sent;
    }
}
