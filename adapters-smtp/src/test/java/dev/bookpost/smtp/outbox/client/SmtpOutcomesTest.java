package dev.bookpost.smtp.outbox.client;

import static org.assertj.core.api.Assertions.assertThat;

import dev.bookpost.domain.outbox.EmailAddress;
import dev.bookpost.domain.outbox.RejectionCause;
import dev.bookpost.domain.outbox.RelayState;
import dev.bookpost.domain.outbox.SendOutcome;
import dev.bookpost.domain.outbox.replies.AccountProblem;
import dev.bookpost.smtp.outbox.client.SmtpOutcomes.Ending;
import dev.bookpost.smtp.outbox.client.SmtpOutcomes.Stage;
import java.util.Optional;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What a reply means can depend on who gave it. Nothing connects to these hosts. */
class SmtpOutcomesTest {

    private static SendOutcome outcomeOf(String host, Stage stage, String reply) {
        return SmtpOutcomes.of(
                new Ending(stage, Integer.parseInt(reply.substring(0, 3)), reply, false),
                new Relay(host, 587, Relay.Security.STARTTLS, "apikey", "the-password"),
                EmailAddress.parseAnyHost("hello@shop.example").orElseThrow(),
                EmailAddress.parseAnyHost("ann@mail.example").orElseThrow());
    }

    @ParameterizedTest
    @CsvSource({
        "smtp.sendgrid.net, PASSWORD_REFUSED, IP_NOT_ALLOWED",
        "SMTP.EU.SENDGRID.NET, PASSWORD_REFUSED, IP_NOT_ALLOWED",
        "smtp.mailgun.org, UNREACHABLE,",
        "smtp.sendgrid.net.example, UNREACHABLE,",
        "mail.example, UNREACHABLE,"
    })
    void only_sendgrid_means_the_ip_address_by_a_temporary_login_failure(
            String host, RelayState state, AccountProblem problem) {
        assertThat(outcomeOf(host, Stage.AUTH, "451 Authentication failed"))
                .isInstanceOfSatisfying(SendOutcome.Unreachable.class, failure -> {
                    assertThat(failure).isEqualTo(new SendOutcome.Unreachable(failure.reply(), state));
                    assertThat(AccountProblem.in(failure.reply().text())).isEqualTo(Optional.ofNullable(problem));
                });
    }

    @ParameterizedTest
    @CsvSource({
        "452 4.2.2 Daily message quota exceeded for this recipient, OTHER",
        "550 5.4.5 Mailbox is over quota, OTHER",
        "552 5.2.2 Mailbox full, OTHER",
        "554 5.2.2 mailbox full; STOREDRV.Submission.Exception:QuotaExceededException, QUOTA",
        "550 5.4.5 Daily user sending limit exceeded, QUOTA",
        "454 Throttling failure: Daily message quota exceeded, QUOTA"
    })
    void a_recipients_quota_is_not_ours(String reply, RejectionCause cause) {
        assertThat(outcomeOf("mail.example", Stage.RCPT, reply))
                .isInstanceOfSatisfying(
                        SendOutcome.Rejected.class,
                        failure -> assertThat(failure.cause()).isEqualTo(cause));
    }
}
