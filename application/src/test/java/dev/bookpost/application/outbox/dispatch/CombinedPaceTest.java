package dev.bookpost.application.outbox.dispatch;

import static org.assertj.core.api.Assertions.assertThat;

import dev.bookpost.application.outbox.blame.FailurePolicy;
import dev.bookpost.application.outbox.runtime.OutboxOptions;
import dev.bookpost.domain.outbox.Mail;
import dev.bookpost.domain.outbox.MailGateway;
import dev.bookpost.domain.outbox.RejectionCause;
import dev.bookpost.domain.outbox.Reply;
import dev.bookpost.domain.outbox.SendOutcome;
import dev.bookpost.domain.outbox.SendReceipt;
import dev.bookpost.domain.outbox.SendRequest;
import java.util.Collections;
import java.util.List;
import org.junit.jupiter.api.Test;

class CombinedPaceTest {

    private static final SendOutcome ACCEPTED = new SendOutcome.Delivered(new Reply(250, "OK"), false);
    private static final SendOutcome TOO_FAST =
            SendOutcome.Rejected.because(RejectionCause.RATE_LIMIT, new Reply(450, "Too fast"));

    private SendOutcome outcome = ACCEPTED;

    private final MailGateway gateway = new MailGateway() {
        @Override
        public SendOutcome send(Mail mail) {
            return outcome;
        }

        @Override
        public List<SendReceipt> submitTogether(List<SendRequest> copies) {
            return Collections.nCopies(copies.size(), new SendReceipt(outcome));
        }
    };

    @Test
    void the_learned_rate_counts_transactions_and_not_their_recipients() {
        assertThat(rateAfterLimit(20)).isEqualTo(rateAfterLimit(1));
    }

    private double rateAfterLimit(int recipients) {
        SendEmailUseCase send = new SendEmailUseCase(
                gateway,
                new FailurePolicy.Setup(OutboxOptions.DEFAULT.rules(), null),
                DispatcherSettings.DEFAULT,
                new DispatchObserver() {},
                () -> 0);
        for (SendOutcome next : List.of(ACCEPTED, ACCEPTED, TOO_FAST, ACCEPTED)) {
            outcome = next;
            ClaimedEmail first = ClaimedEmails.create();
            for (int i = 1; i < recipients; i++) {
                first.attach(ClaimedEmails.create());
            }
            assertThat(send.sendWithSiblings(first)).hasSize(recipients);
        }
        return send.pacer().rate();
    }
}
