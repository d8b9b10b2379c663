package dev.bookpost.smtp.outbox.client;

import static org.assertj.core.api.Assertions.assertThat;

import dev.bookpost.domain.outbox.Reply;
import dev.bookpost.domain.outbox.SendOutcome;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SmtpProviderTest {

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            smtp.resend.com | 465  | TLS      | Connect timed out  | Try port 2465, or use Resend's API
            smtp.resend.com | 2587 | STARTTLS | Connect timed out  | ports. Use Resend's API
            mail.example    | 587  | STARTTLS | Connect timed out  | such as 2525
            mail.example    | 465  | STARTTLS | timed out          |
            smtp.resend.com | 587  | STARTTLS | Connection refused |
            """)
    void a_port_that_may_be_blocked_gets_advice(
            String host, int port, Relay.Security security, String why, String advice) {
        Relay relay = new Relay(host, port, security, null, null);
        Reply failure = new Reply(0, "Cannot connect to " + relay + ": " + why);
        Reply shown = SmtpProvider.of(relay)
                .receiptFor(new SendOutcome.Unreachable(failure), relay)
                .outcome()
                .reply();
        if (advice == null) {
            assertThat(shown).isEqualTo(failure);
        } else {
            assertThat(shown.text()).startsWith(failure.text()).contains(advice);
        }
    }
}
