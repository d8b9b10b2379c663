package dev.bookpost.smtp.outbox.client;

import static dev.bookpost.smtp.outbox.client.SmtpMailGatewayTest.mail;
import static org.assertj.core.api.Assertions.assertThat;

import dev.bookpost.domain.outbox.EmailAddress;
import dev.bookpost.domain.outbox.Mail;
import dev.bookpost.domain.outbox.SendOutcome;
import dev.bookpost.domain.outbox.SendOutcome.NotStarted;
import dev.bookpost.domain.outbox.SendOutcome.Rejected;
import dev.bookpost.domain.outbox.SendReceipt;
import dev.bookpost.domain.outbox.SendRequest;
import dev.bookpost.smtp.outbox.client.Relay.Security;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class CombinedSendsTest {

    private final List<Mail> copies = List.of(mail("ann@mail.example"), mail("bob@mail.example"));

    /** A backlog can be longer than the gateway's memory, and would then go round without ever getting a result. */
    @Test
    void after_a_transaction_that_decides_nothing_some_email_is_sent_alone() throws IOException {
        try (ScriptedRelay relay = ScriptedRelay.answering("RCPT", "554 5.7.1 Relay access denied");
                SmtpMailGateway gateway = gateway(relay)) {
            Mail next = mail("cat@mail.example");

            assertThat(sendSiblings(gateway)).allMatch(NotStarted.class::isInstance);
            assertThat(gateway.combines(next)).isFalse();

            gateway.send(mail("dan@mail.example"));
            assertThat(gateway.combines(next)).isTrue();
            assertThat(copies).noneMatch(gateway::combines);
        }
    }

    @ParameterizedTest
    @CsvSource({
        "MAIL, 550 5.1.8 Sender address rejected",
        "DATA, 450 4.7.1 Error: too much mail from you",
        "DOT,  550 5.4.5 Daily user sending limit exceeded"
    })
    void a_refusal_of_our_account_is_one_failure_and_keeps_the_copies_together(String step, String reply)
            throws IOException {
        try (ScriptedRelay relay = ScriptedRelay.answering(step, reply);
                SmtpMailGateway gateway = gateway(relay)) {
            assertThat(sendSiblings(gateway)).hasExactlyElementsOfTypes(Rejected.class, NotStarted.class);
            assertThat(copies).allMatch(gateway::combines);
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"452 4.5.3 Too many recipients", "451 4.5.3 Too many recipients", "550 That is enough"})
    void sixty_recipients_take_twelve_messages_on_one_connection_if_the_limit_is_five(String reply) throws IOException {
        for (ScriptedRelay.Offer offer : List.of(ScriptedRelay.Offer.NONE, ScriptedRelay.Offer.HELD_REPLIES)) {
            AtomicInteger offered = new AtomicInteger();
            try (ScriptedRelay relay = new ScriptedRelay((step, connection, mail) ->
                            offered.updateAndGet(count -> step.equals("RCPT") ? count + 1 : 0) > 5 ? reply : null);
                    SmtpMailGateway gateway = gateway(relay)) {
                relay.offer = offer;
                List<SendRequest> requests = IntStream.range(0, 60)
                        .mapToObj(i -> new SendRequest(mail(i + "@mail.example"), () -> false))
                        .toList();
                for (int sent = 0; sent < 60; sent += 5) {
                    List<SendRequest> claimed = requests.subList(sent, Math.min(sent + 20, 60));
                    assertThat(claimed).allMatch(request -> gateway.combines(request.mail()));
                    assertThat(gateway.submitTogether(claimed))
                            .filteredOn(receipt -> !(receipt.outcome() instanceof NotStarted))
                            .hasSize(5);
                }
                assertThat(relay.messages).hasValue(12);
                assertThat(relay.connections).hasValue(1);
            }
        }
    }

    private List<SendOutcome> sendSiblings(SmtpMailGateway gateway) {
        List<SendRequest> requests =
                copies.stream().map(copy -> new SendRequest(copy, () -> false)).toList();
        return gateway.submitTogether(requests).stream()
                .map(SendReceipt::outcome)
                .toList();
    }

    private static SmtpMailGateway gateway(ScriptedRelay server) {
        Relay relay = new Relay("127.0.0.1", server.port(), Security.NONE, null, null);
        return new SmtpMailGateway(
                relay,
                new EmailAddress("hello@shop.example"),
                SmtpMailGatewayTest.PLAIN_TEXT,
                Duration.ofSeconds(30),
                SmtpOptions.DEFAULT.withCombinedRecipients(true),
                SmtpProvider.of(relay));
    }
}
