package dev.bookpost.application.outbox.internal.blame;

import static org.assertj.core.api.Assertions.assertThat;

import dev.bookpost.application.outbox.ClaimedEmails;
import dev.bookpost.domain.outbox.Mail;
import dev.bookpost.domain.outbox.Reason;
import dev.bookpost.domain.outbox.RejectionCause;
import dev.bookpost.domain.outbox.Reply;
import dev.bookpost.domain.outbox.SendOutcome;
import dev.bookpost.domain.outbox.SendOutcome.Rejected;
import java.time.Instant;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** The rules for replies to RCPT. The simulations cover the other replies. */
class BlameTest {

    private static final Reply REPLY = new Reply(554, "554 No");
    private static final SendOutcome DENIED =
            new Rejected(REPLY, Reason.REFUSED, false, false, RejectionCause.OTHER, true);
    private static final SendOutcome NO_SUCH_DOMAIN = new Rejected(REPLY, null, true, false);

    private final Blame blame = new Blame(false);

    private Verdict judge(Mail mail, SendOutcome outcome) {
        return blame.judge(mail, failure(mail, outcome)).verdict();
    }

    static Failure failure(Mail mail, SendOutcome outcome) {
        return Failure.of(
                new FailurePolicy.Attempted(mail, "", false, outcome, Instant.EPOCH, Instant.EPOCH), same -> same);
    }

    private void accept(String recipient, boolean isLocal) {
        Mail any = ClaimedEmails.create().mail();
        Mail mail = new Mail(
                any.id(),
                any.kind(),
                any.reference(),
                recipient,
                any.locale(),
                any.contents(),
                any.dueAt(),
                null,
                false,
                any.readAt(),
                any.progress(),
                any.log());
        blame.onAccepted(mail, "", isLocal, Instant.EPOCH);
    }

    /** Returns how many of so many different emails were the provider's fault. */
    private long providersFaults(int emails, SendOutcome outcome) {
        return Stream.generate(() -> judge(ClaimedEmails.create().mail(), outcome))
                .limit(emails)
                .filter(Verdict.Provider.class::isInstance)
                .count();
    }

    @Test
    void a_provider_is_at_fault_when_it_refuses_five_recipients_in_a_row() {
        assertThat(providersFaults(4, DENIED)).isZero();
        assertThat(providersFaults(3, DENIED)).isEqualTo(3);
        assertThat(blame.isOutage()).as("a reason to fail over").isFalse();
    }

    @Test
    void the_same_email_again_proves_nothing() {
        Mail mail = ClaimedEmails.create().mail();

        assertThat(Stream.generate(() -> judge(mail, DENIED)).limit(100)).containsOnly(new Verdict.AsReported());
    }

    @Test
    void an_accepted_email_ends_the_row_unless_it_was_local() {
        providersFaults(4, DENIED);
        accept("staff@own.example", true);
        assertThat(providersFaults(1, DENIED)).isOne();
        assertThat(blame.recipients().areMany()).isTrue();

        accept("ann@other.example", false);
        assertThat(blame.recipients().areMany()).isFalse();
        assertThat(providersFaults(4, DENIED)).isZero();
    }

    @Test
    void replies_that_blame_the_recipients_count_until_there_are_twenty() {
        assertThat(providersFaults(19, NO_SUCH_DOMAIN)).isZero();
        assertThat(providersFaults(1, NO_SUCH_DOMAIN)).isOne();
    }
}
