package dev.bookpost.tests.outbox;

import static org.assertj.core.api.Assertions.assertThat;

import dev.bookpost.domain.outbox.Mail;
import dev.bookpost.domain.outbox.contents.NewMail;
import dev.bookpost.smtp.outbox.client.SmtpMailGateway;
import dev.bookpost.smtp.outbox.client.SmtpOptions;
import dev.bookpost.smtp.outbox.client.SmtpProvider;
import dev.bookpost.smtp.outbox.mime.Composer;
import dev.bookpost.smtp.outbox.mime.EmailComposer;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.simplejavamail.email.EmailBuilder;

/** An email that may have arrived must not come back as a different one. */
class DuplicatesTest extends OutboxFixture {

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "attempt_count = 1 | 1",
                "uncertain = true | 0",
                "dead = true, reason = 'REFUSED' | 0",
                "lease = gen_random_uuid() | 0"
            })
    void only_an_unsent_waiting_email_is_withdrawn_to_be_replaced(String state, int expected) {
        NewMail email = email("ann@mail.example", null);
        enqueue(email);
        db.execute("update email_outbox set " + state);

        int withdrawn = outbox().withdrawWaiting(email.kind(), email.reference());

        assertThat(withdrawn).isEqualTo(expected);
    }

    @Test
    void a_message_id_that_the_composer_fixed_is_kept() {
        EmailComposer fixed =
                mail -> EmailBuilder.copying(COMPOSER.describe(mail)).fixingMessageId("<order-42@shop.example>");

        assertThat(sendWithBothInterfaces(fixed)).hasSize(2).containsOnly("Message-ID: <order-42@shop.example>");
    }

    @Test
    void a_generated_message_id_is_replaced_by_a_stable_one() {
        List<String> ids = sendWithBothInterfaces(COMPOSER);

        assertThat(ids).hasSize(2).containsOnly(ids.getFirst());
    }

    /** Sends one email as a description and as a finished message, and returns their Message-ID headers. */
    private List<String> sendWithBothInterfaces(EmailComposer describing) {
        Mail mail = outbox().draft(email("ann@mail.example", null));
        for (Composer composer : List.<Composer>of(describing, queued -> describing.compose(queued))) {
            try (SmtpMailGateway gateway = new SmtpMailGateway(
                    relay(),
                    SENDER,
                    composer,
                    MINUTE,
                    SmtpOptions.DEFAULT.withFinalReplyTimeout(Duration.ZERO),
                    SmtpProvider.of(relay()))) {
                gateway.send(mail);
            }
        }
        return provider.accepted.stream()
                .flatMap(accepted -> accepted.source().lines())
                .filter(line -> line.startsWith("Message-ID:"))
                .toList();
    }
}
