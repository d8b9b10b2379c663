package dev.bookpost.smtp.outbox.client;

import static org.assertj.core.api.Assertions.assertThat;

import dev.bookpost.domain.outbox.Attempt;
import dev.bookpost.domain.outbox.Mail;
import dev.bookpost.domain.outbox.Reason;
import dev.bookpost.domain.outbox.SendOutcome.Delivered;
import dev.bookpost.domain.outbox.SendOutcome.Rejected;
import dev.bookpost.domain.outbox.replies.ReplyStatus;
import dev.bookpost.smtp.outbox.client.ScriptedRelay.Offer;
import dev.bookpost.smtp.outbox.mime.Composer;
import java.io.IOException;
import java.time.Instant;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** What a server allows on one connection: how many messages, how large, and under which configuration. */
class SessionLimitsTest {

    @ParameterizedTest
    @CsvSource({
        "RCPT, 451 4.7.0 Enough for one session",
        "RCPT, drop the connection",
        "DATA, 452 4.4.5 Enough for one session",
        "DATA, 554 Enough for one session",
        "DATA, 421 Enough for one session",
        "DOT,  452 4.4.5 Enough for one session"
    })
    void a_limit_on_messages_costs_no_attempt(String step, String reply) throws IOException {
        for (Offer offer : List.of(Offer.NONE, Offer.HELD_REPLIES)) {
            try (ScriptedRelay relay = new ScriptedRelay(
                            (asked, connection, mail) -> asked.equals(step) && mail > 2 ? reply : null);
                    SmtpMailGateway gateway = gateway(relay)) {
                relay.offer = offer;
                assertThat(Stream.generate(() -> gateway.send(email())).limit(5))
                        .allMatch(Delivered.class::isInstance);
                assertThat(relay.connections).hasValue(3);
            }
        }
    }

    @ParameterizedTest
    @CsvSource({
        "RCPT, 450 4.2.0 later,                     1",
        "DATA, 450 4.2.0 later,                     1",
        "RCPT, 550 No such user,                    1",
        "RCPT, 450 Greylisted,                      1",
        "DATA, 454 Maximum sending rate exceeded,   1",
        "DOT,  554 5.7.1 spam,                      1",
        "DOT,  452 4.2.2 Mailbox full,              1",
        "DOT,  drop the connection,                 1",
        "RCPT, 554 5.7.1 No,                        2"
    })
    void only_an_unexplained_refusal_is_checked_on_a_new_connection(String step, String reply, int connections)
            throws IOException {
        try (ScriptedRelay relay = new ScriptedRelay(
                        (asked, connection, mail) -> asked.equals(step) && connection + mail > 2 ? reply : null);
                SmtpMailGateway gateway = gateway(relay)) {
            assertThat(gateway.send(email())).isInstanceOf(Delivered.class);
            assertThat(gateway.send(email())).isInstanceOf(Rejected.class);
            assertThat(relay.connections).hasValue(connections);
        }
    }

    @ParameterizedTest
    @CsvSource({
        "RCPT, 554 5.7.1 Relay access denied",
        "RCPT, 550 5.1.2 Relay not allowed",
        "RCPT, 550 5.1.0 Sender address rejected",
        "DATA, 530 5.7.0 Authentication required",
        "DOT,  554 5.3.5 Configuration error"
    })
    void a_repair_is_noticed_although_open_connections_keep_the_old_configuration(String step, String reply)
            throws IOException {
        try (ScriptedRelay relay = new ScriptedRelay(
                        (asked, connection, mail) -> asked.equals(step) && connection == 1 ? reply : null);
                SmtpMailGateway gateway = gateway(relay)) {
            assertThat(gateway.send(email())).isInstanceOf(Rejected.class);
            assertThat(gateway.send(email())).isInstanceOf(Delivered.class);
        }
    }

    @Test
    void an_email_over_the_offered_size_is_refused_without_an_upload() throws IOException {
        try (ScriptedRelay relay = ScriptedRelay.answering("EHLO", "250-relay\r\n250 SIZE 2000");
                SmtpMailGateway gateway = gateway(relay)) {
            assertThat(gateway.send(email().withContents("a\n".repeat(700)))) // too large only with CRLF
                    .isInstanceOfSatisfying(Rejected.class, rejected -> {
                        assertThat(rejected.forGood()).isEqualTo(Reason.REFUSED);
                        assertThat(rejected.reply()).matches(ReplyStatus::isInvalidMessage);
                        assertThat(rejected.reply().text()).contains("2000 bytes");
                    });
            assertThat(relay.commands).noneMatch(command -> command.startsWith("MAIL"));
            assertThat(gateway.send(email().withContents("a\n".repeat(500)))).isInstanceOf(Delivered.class);
        }
    }

    @Test
    void a_raised_size_limit_is_noticed() throws IOException {
        try (ScriptedRelay relay = new ScriptedRelay((step, connection, mail) ->
                        step.equals("EHLO") ? "250-relay\r\n250 SIZE " + connection * 2000 : null);
                SmtpMailGateway gateway = gateway(relay)) {
            assertThat(gateway.send(email())).isInstanceOf(Delivered.class);
            assertThat(gateway.send(email().withContents("a\n".repeat(700)))).isInstanceOf(Delivered.class);
            assertThat(relay.connections).hasValue(2);
        }
    }

    @Test
    void a_composer_that_adds_much_to_a_small_payload_is_measured_at_the_retry() throws IOException {
        Composer padding = mail -> SmtpMailGatewayTest.PLAIN_TEXT.compose(mail.withContents("a\n".repeat(700_000)));
        try (ScriptedRelay relay = ScriptedRelay.answering("EHLO", "250-relay\r\n250 SIZE 2000000");
                SmtpMailGateway gateway = Wire.gateway(relay.port(), padding, SmtpOptions.DEFAULT)) {
            assertThat(gateway.send(email().withLog(List.of(new Attempt(Instant.EPOCH, 554, "554 Failed")))))
                    .isInstanceOf(Rejected.class);
            assertThat(relay.messages).hasValue(0);
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"SIZE", "SIZE 0", "SIZE -1", "SIZE 10M", "SIZE 99999999999999999999"})
    void a_size_that_is_zero_or_unreadable_is_no_limit(String offer) throws IOException {
        try (ScriptedRelay relay = ScriptedRelay.answering("EHLO", "250-relay\r\n250 " + offer);
                SmtpMailGateway gateway = gateway(relay)) {
            assertThat(gateway.send(email())).isInstanceOf(Delivered.class);
        }
    }

    private static Mail email() {
        return SmtpMailGatewayTest.mail("ann@mail.example");
    }

    private static SmtpMailGateway gateway(ScriptedRelay server) {
        Relay relay = new Relay("127.0.0.1", server.port(), Relay.Security.NONE, null, null);
        return SmtpMailGatewayTest.gateway(server, relay, true);
    }
}
