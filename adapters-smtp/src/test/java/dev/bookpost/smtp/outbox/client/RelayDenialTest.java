package dev.bookpost.smtp.outbox.client;

import static org.assertj.core.api.Assertions.assertThat;

import dev.bookpost.domain.outbox.BounceType;
import dev.bookpost.domain.outbox.EmailAddress;
import dev.bookpost.domain.outbox.Reason;
import dev.bookpost.domain.outbox.SendOutcome.Rejected;
import dev.bookpost.smtp.outbox.bounces.BounceText;
import dev.bookpost.smtp.outbox.client.SmtpOutcomes.Ending;
import dev.bookpost.smtp.outbox.client.SmtpOutcomes.Stage;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class RelayDenialTest {

    private static final EmailAddress ANN = new EmailAddress("ann@mail.example");

    @ParameterizedTest
    @ValueSource(
            strings = {"550 5.1.1", "550 5.1.2", "553 5.1.8", "550 5.4.1", "550 5.4.5", "554 5.6.0", "552", "451 4.7.1"
            })
    void the_status_of_a_refusal_to_relay_makes_no_difference(String status) {
        for (Stage stage : List.of(Stage.RCPT, Stage.DATA, Stage.DOT)) {
            for (String words : List.of("Relay not allowed.", "Invalid recipient: we do not relay")) {
                assertThat(outcome(stage, status + " " + words))
                        .usingRecursiveComparison()
                        .ignoringFields("reply")
                        .isEqualTo(outcome(stage, "554 5.7.1 Relay access denied"));
            }
        }
    }

    @Test
    void a_request_to_sign_in_suppresses_nobody() {
        assertThat(outcome(Stage.RCPT, "530 5.1.1 Authentication required").forGood())
                .isNull();
    }

    @ParameterizedTest
    @ValueSource(strings = {"User unknown in relay recipient table", "<rcpthosts@mail.example>: no such user"})
    void a_missing_mailbox_is_still_recognised(String words) {
        assertThat(outcome(Stage.RCPT, "550 5.1.1 " + words).forGood()).isEqualTo(Reason.NO_SUCH_ADDRESS);
    }

    @Test
    void a_bounce_that_reports_it_is_soft() {
        String text = "host smarthost.example said: 550 5.1.2 Relay not allowed";
        assertThat(BounceText.typeOfFailure(ANN.value(), text, text)).isEqualTo(BounceType.SOFT);
    }

    private static Rejected outcome(Stage stage, String line) {
        Relay relay = new Relay("mail.example", 25, Relay.Security.NONE, null, "***");
        Ending ending = new Ending(stage, Integer.parseInt(line.substring(0, 3)), line, false);
        return (Rejected) SmtpOutcomes.of(ending, relay, Wire.SENDER, ANN);
    }
}
