package dev.bookpost.smtp.outbox.client;

import static dev.bookpost.smtp.outbox.client.SmtpMailGatewayTest.mail;
import static org.assertj.core.api.Assertions.assertThat;

import dev.bookpost.domain.outbox.Attempt;
import dev.bookpost.domain.outbox.Mail;
import dev.bookpost.domain.outbox.SendOutcome;
import dev.bookpost.domain.outbox.SendOutcome.Delivered;
import dev.bookpost.domain.outbox.SendOutcome.NotStarted;
import dev.bookpost.domain.outbox.SendOutcome.Rejected;
import dev.bookpost.smtp.outbox.client.Relay.Security;
import dev.bookpost.smtp.outbox.client.ScriptedRelay.Offer;
import jakarta.mail.MessagingException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.FieldSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

@Timeout(value = 120, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class PipeliningTest {

    private static final String ANN = "ann@mail.example";
    private static final List<String> STEPS = List.of("MAIL", "RCPT", "DATA", "DOT");

    @ParameterizedTest
    @EnumSource
    void commands_are_sent_together_only_if_the_server_offers_it(Offer offer) throws IOException {
        try (ScriptedRelay relay = offering(offer, (step, connection, mail) -> null);
                SmtpMailGateway gateway = gateway(relay, true)) {
            assertThat(List.of(gateway.send(mail(ANN)), gateway.send(mail(ANN))))
                    .allMatch(Delivered.class::isInstance);

            assertThat(relay.pipelined)
                    .isEqualTo(offer == Offer.NONE ? List.of() : List.of("RCPT", "DATA", "RCPT", "DATA"));
            assertThat(relay.connections).hasValue(1);
        }
    }

    @Test
    void it_can_be_turned_off() throws IOException {
        try (ScriptedRelay relay = offering(Offer.PIPELINING, (step, connection, mail) -> null);
                SmtpMailGateway gateway = gateway(relay, false)) {
            assertThat(gateway.send(mail(ANN))).isInstanceOf(Delivered.class);
            assertThat(relay.pipelined).isEmpty();
        }
    }

    @Test
    void a_line_break_in_a_command_is_left_for_the_mail_client_to_refuse() throws MessagingException {
        List<String> checked = new ArrayList<>();
        CommandGroup.Channel channel = new CommandGroup.Channel() {
            @Override
            public void write(String command) {
                checked.add(command);
            }

            @Override
            public void writeTogether(List<String> commands) {
                throw new AssertionError(commands);
            }

            @Override
            public int read() {
                return 250;
            }
        };
        List<String> commands = List.of("MAIL FROM:<>", "RCPT TO:<a\r\nRSET>", "DATA");
        CommandGroup group = new CommandGroup(channel, List.of("a\r\nRSET"));
        for (String command : commands) {
            group.send(command, 250);
        }

        assertThat(checked).isEqualTo(commands);
    }

    static Stream<Arguments> failures() {
        return STEPS.stream()
                .flatMap(step -> Stream.of(
                                "421 4.3.2 closing",
                                "450 4.2.1 later",
                                "550 5.1.1 no",
                                "503 5.5.1 bad sequence",
                                "hello",
                                ScriptedRelay.DROP)
                        .map(answer -> Arguments.of(step, answer)));
    }

    @ParameterizedTest
    @MethodSource("failures")
    void a_failure_has_the_same_outcome_either_way(String step, String answer) {
        assertThat(Stream.of(Offer.PIPELINING, Offer.HELD_REPLIES).map(offer -> ending(offer, step, answer)))
                .containsOnly(ending(Offer.NONE, step, answer));
    }

    @ParameterizedTest
    @FieldSource("STEPS")
    void silence_has_the_same_outcome_either_way(String step) {
        a_failure_has_the_same_outcome_either_way(step, ScriptedRelay.SILENCE);
    }

    /** Returns the first outcome that says anything, and how many messages the server received. */
    private static List<Object> ending(Offer offer, String step, String answer) {
        try (ScriptedRelay relay = offering(offer, ScriptedRelay.script(step, answer));
                SmtpMailGateway gateway = gateway(relay, true)) {
            Mail email = mail(ANN);
            SendOutcome first = gateway.send(email);
            return List.of(first instanceof NotStarted ? gateway.send(email) : first, relay.messages.get());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void after_a_refused_recipient_the_connection_is_kept_unless_the_server_accepted_data(boolean refusesData)
            throws IOException {
        ScriptedRelay.Script script = (step, connection, mail) -> switch (connection + " " + mail + " " + step) {
            case "1 1 RCPT" -> "550 5.1.1 no such user";
            case "1 1 DATA" -> refusesData ? "554 5.5.1 no valid recipients" : null;
            default -> null;
        };
        try (ScriptedRelay relay = offering(Offer.HELD_REPLIES, script);
                SmtpMailGateway gateway = gateway(relay, true)) {
            assertThat(gateway.send(mail(ANN))).isInstanceOf(Rejected.class);
            assertThat(gateway.send(mail(ANN))).isInstanceOf(Delivered.class);

            assertThat(relay.connections).hasValue(refusesData ? 1 : 2);
            assertThat(relay.messages).hasValue(1);
            assertThat(relay.pipelined).hasSize(4);
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {ScriptedRelay.DROP, "354 go on", "503 5.5.1 bad sequence", "250 twice\r\n250 twice"})
    void a_server_that_mishandles_groups_still_gets_every_email(String answer) throws IOException {
        ScriptedRelay.Script script =
                (step, connection, mail) -> connection == 1 && step.equals("RCPT") ? answer : null;
        try (ScriptedRelay relay = offering(Offer.PIPELINING, script);
                SmtpMailGateway gateway = gateway(relay, true)) {
            assertThat(List.of(gateway.send(mail(ANN)), gateway.send(mail(ANN))))
                    .allMatch(Delivered.class::isInstance);

            assertThat(relay.messages).hasValue(2);
            assertThat(relay.pipelined).hasSizeLessThanOrEqualTo(2);
        }
    }

    @Test
    void a_connection_that_the_server_closed_while_idle_does_not_stop_it() throws IOException {
        try (ScriptedRelay relay = offering(Offer.PIPELINING, ScriptedRelay.script("IDLE", ScriptedRelay.DROP));
                SmtpMailGateway gateway = gateway(relay, true)) {
            assertThat(List.of(gateway.send(mail(ANN)), gateway.send(mail(ANN))))
                    .allMatch(Delivered.class::isInstance);
            assertThat(relay.pipelined).hasSize(4);
        }
    }

    @Test
    void it_resumes_after_a_while_except_for_the_email_that_failed() {
        AtomicLong now = new AtomicLong();
        Pipelining pipelining = new Pipelining(true, now::get);
        UUID failed = UUID.randomUUID();

        pipelining.onUnclearFailure(failed);
        now.set(Pipelining.SUSPENSION.toNanos() - 1);
        assertThat(pipelining.isAllowedFor(UUID.randomUUID())).isFalse();
        now.incrementAndGet();
        assertThat(pipelining.isAllowedFor(UUID.randomUUID())).isTrue();
        assertThat(pipelining.isAllowedFor(failed)).isFalse();
    }

    /** A proxy such as nginx can offer pipelining for a server that treats it as a protocol error. */
    @ParameterizedTest
    @CsvSource({
        "MAIL, 500 5.5.1 Pipelining not supported, 503 No",
        "RCPT, 502 Not implemented,                503 No",
        "MAIL, 554 SMTP synchronization error,     drop the connection",
        "RCPT, 550 5.7.0 Any other wording,        drop the connection"
    })
    void a_server_that_objects_to_groups_costs_no_attempt(String step, String answer, String atData)
            throws IOException {
        Map<String, String> objections = Map.of(step, answer, "DATA", atData);
        try (ScriptedRelay relay = offering(
                        Offer.PIPELINING, (asked, connection, mail) -> connection == 1 ? objections.get(asked) : null);
                SmtpMailGateway gateway = gateway(relay, true)) {
            assertThat(List.of(gateway.send(mail(ANN)), gateway.send(mail(ANN))))
                    .allMatch(Delivered.class::isInstance);
            assertThat(relay.pipelined).hasSize(2);
        }
    }

    @ParameterizedTest
    @CsvSource({"0, false", "1, true"})
    void an_unexplained_refusal_suspends_it_unless_it_has_worked_before(int accepted, boolean continues)
            throws IOException {
        AtomicBoolean refuses = new AtomicBoolean();
        try (ScriptedRelay relay = offering(
                        Offer.PIPELINING,
                        (step, connection, mail) -> refuses.get() && step.equals("DATA") ? "421 Goodbye" : null);
                SmtpMailGateway gateway = gateway(relay, true)) {
            IntStream.range(0, accepted).forEach(i -> gateway.send(mail(ANN)));
            refuses.set(true);
            assertThat(gateway.send(mail(ANN))).isInstanceOf(Rejected.class);
            refuses.set(false);
            relay.pipelined.clear();

            assertThat(gateway.send(mail(ANN))).isInstanceOf(Delivered.class);
            assertThat(relay.pipelined).hasSize(continues ? 2 : 0);
        }
    }

    @Test
    void a_retry_is_never_pipelined() throws IOException {
        try (ScriptedRelay relay = offering(Offer.PIPELINING, (step, connection, mail) -> null);
                SmtpMailGateway gateway = gateway(relay, true)) {
            Mail refused = mail(ANN).withLog(List.of(new Attempt(Instant.EPOCH, 554, "554 No")));
            assertThat(gateway.send(refused)).isInstanceOf(Delivered.class);
            assertThat(relay.pipelined).isEmpty();
        }
    }

    private static ScriptedRelay offering(Offer offer, ScriptedRelay.Script script) throws IOException {
        ScriptedRelay relay = new ScriptedRelay(script);
        relay.offer = offer;
        return relay;
    }

    private static SmtpMailGateway gateway(ScriptedRelay server, boolean pipelines) {
        Relay relay = new Relay("127.0.0.1", server.port(), Security.NONE, null, null);
        return SmtpMailGatewayTest.gateway(server, relay, pipelines);
    }
}
