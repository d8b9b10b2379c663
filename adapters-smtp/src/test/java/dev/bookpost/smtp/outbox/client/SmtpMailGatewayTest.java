package dev.bookpost.smtp.outbox.client;

import static org.assertj.core.api.Assertions.assertThat;

import dev.bookpost.domain.outbox.EmailAddress;
import dev.bookpost.domain.outbox.Mail;
import dev.bookpost.domain.outbox.Reason;
import dev.bookpost.domain.outbox.Reply;
import dev.bookpost.domain.outbox.SendOutcome;
import dev.bookpost.domain.outbox.SendOutcome.Delivered;
import dev.bookpost.domain.outbox.SendOutcome.Rejected;
import dev.bookpost.domain.outbox.SendOutcome.Unreachable;
import dev.bookpost.domain.outbox.SendOutcome.Unsendable;
import dev.bookpost.smtp.outbox.client.Relay.Security;
import dev.bookpost.smtp.outbox.mime.Composer;
import dev.bookpost.smtp.outbox.mime.StoredMessage;
import jakarta.mail.MessagingException;
import jakarta.mail.internet.MimeMessage;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@Tag("slow")
@Timeout(value = 120, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class SmtpMailGatewayTest {

    private static final Duration SHORT = Duration.ofMillis(100);
    private static final Duration DEADLINE = ScriptedRelay.STALL;

    static final Composer PLAIN_TEXT = mail -> {
        try {
            MimeMessage message = new StoredMessage(new byte[0]); // its session does not look up this machine's name
            message.setText(mail.contents());
            return message;
        } catch (MessagingException e) {
            throw new IOException(e);
        }
    };

    @Test
    void an_accepted_mail_is_delivered() throws IOException {
        try (ScriptedRelay relay = ScriptedRelay.acceptingAll()) {
            assertThat(send(relay, 1)).singleElement().isInstanceOfSatisfying(Delivered.class, delivered -> {
                assertThat(delivered.reply().code()).isEqualTo(250);
                assertThat(delivered.reply().text()).isEqualTo("250 2.0.0 queued as 1");
                assertThat(delivered.local()).isFalse();
            });
        }
    }

    @ParameterizedTest
    @CsvSource({
        // step, answer, for good, names the recipient
        "RCPT, 450 4.2.1 mailbox busy,                    ,                true",
        "RCPT, 450 4.1.2 <x@y.z>: Domain not found,       ,                true",
        "RCPT, 550 5.1.1 no such user,                    NO_SUCH_ADDRESS, true",
        "RCPT, 550-5.1.1 no such user,                    NO_SUCH_ADDRESS, true",
        "RCPT, 550 5.1.2 no such domain,                  NO_SUCH_ADDRESS, true",
        "RCPT, 551 5.1.6 gone without an address,         NO_SUCH_ADDRESS, true",
        "RCPT, 556 5.1.10 takes no mail,                  NO_SUCH_ADDRESS, true",
        "RCPT, 450 5.1.1 not sure,                        ,                true",
        "RCPT, 550 5.1.3 not an address,                  REFUSED,         true",
        "RCPT, 550 5.2.1 mailbox disabled,                REFUSED,         true",
        "RCPT, 552 5.2.2 mailbox full,                    REFUSED,         true",
        "RCPT, 450 4.7.1 greylisted,                      ,                false",
        "RCPT, 451 try later,                             ,                false",
        "RCPT, 554 5.7.1 relay access denied,             ,                false",
        "RCPT, 550 5.1.8 sender has no domain,            ,                false",
        "RCPT, 421 4.7.0 too many,                        ,                false",
        "DATA, 421 4.3.2 not this one,                    ,                false",
        "DATA, 451 4.3.0 later,                           ,                false",
        "DOT,  552 5.3.4 message too large,               REFUSED,         false",
        "DOT,  550 5.1.1 not the place to say so,         ,                false",
        "DOT,  421 4.3.2 shutting down,                   ,                false"
    })
    void from_the_recipient_on_a_refusal_is_the_mails(
            String step, String answer, Reason forGood, boolean namesRecipient) throws IOException {
        String reply = answer.startsWith("550-") ? answer + "\r\n550 5.1.1 ask elsewhere" : answer;
        try (ScriptedRelay relay = ScriptedRelay.answering(step, reply)) {
            assertThat(send(relay, 1)).singleElement().isInstanceOfSatisfying(Rejected.class, rejected -> {
                assertThat(rejected.forGood()).isEqualTo(forGood);
                assertThat(rejected.namesRecipient()).isEqualTo(namesRecipient);
                assertThat(rejected.uncertain()).isFalse();
                assertThat(rejected.reply().text()).startsWith(answer);
            });
        }
    }

    @ParameterizedTest
    @CsvSource({
        "RCPT, drop the connection,         false",
        "DATA, never answer,                false",
        "DOT,  drop the connection,         true",
        "DOT,  never answer,                true",
        "DOT,  send one byte after the other, true",
        "DOT,  hello,                       true"
    })
    void without_an_answer_the_mail_may_have_arrived_only_after_the_last_dot(
            String step, String answer, boolean uncertain) throws Exception {
        assertThat(failAt(step, answer)).isInstanceOfSatisfying(Rejected.class, rejected -> {
            assertThat(rejected.forGood()).isNull();
            assertThat(rejected.uncertain()).isEqualTo(uncertain);
            assertThat(rejected.reply().code()).isZero();
        });
    }

    /** The clock stops at the deadline, so a send that outlasted it would never end. */
    private SendOutcome failAt(String step, String answer) throws IOException {
        List<String> reached = new CopyOnWriteArrayList<>();
        try (ScriptedRelay relay = new ScriptedRelay((asked, connection, mail) -> {
            reached.add(asked);
            return asked.equals(step) ? answer : null;
        })) {
            SendOutcome outcome = send(relay, 1).getFirst();
            assertThat(reached).contains(step);
            assertThat(relay.connections).hasValue(1);
            return outcome;
        }
    }

    @Test
    void a_connection_that_breaks_within_the_message_leaves_no_doubt() throws IOException {
        try (ScriptedRelay relay = ScriptedRelay.answering("BODY", ScriptedRelay.DROP);
                SmtpMailGateway gateway = gateway(relay)) {
            assertThat(gateway.send(mail("minji@mail.example", "line\r\n".repeat(3_000_000))))
                    .isInstanceOfSatisfying(Rejected.class, rejected -> assertThat(rejected.uncertain()).isFalse());
        }
    }

    @ParameterizedTest
    @CsvSource({
        "GREETING, 421 4.3.2 come back later",
        "GREETING, 554 5.7.1 go away",
        "GREETING, never answer",
        "GREETING, send one byte after the other",
        "EHLO,     drop the connection",
        "MAIL,     421 4.7.0 too fast",
        "MAIL,     550 5.7.1 sender refused",
        "MAIL,     never answer"
    })
    void before_the_recipient_any_failure_is_the_relays(String step, String answer) throws Exception {
        int code = answer.matches("\\d.*") ? Integer.parseInt(answer.substring(0, 3)) : 0;
        assertThat(failAt(step, answer)).isInstanceOfSatisfying(
                Unreachable.class, outcome -> assertThat(outcome.reply().code()).isEqualTo(code));
    }

    @ParameterizedTest
    @CsvSource({
        "127.0.0.1,       Connection refused",
        "unknown.example, the host name cannot be resolved",
        "slow.example,    the host name cannot be resolved"
    })
    void a_relay_that_cannot_be_found_is_unreachable(String host, String why) throws IOException {
        int port;
        try (ServerSocket socket = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            port = socket.getLocalPort();
        }
        Relay nobody = new Relay(host, port, Security.NONE, null, null);
        try (SmtpMailGateway gateway = gateway(nobody, host.equals("slow.example") ? SHORT : DEADLINE)) {
            assertThat(gateway.send(mail("minji@mail.example")))
                    .isEqualTo(new Unreachable(new Reply(0, "Cannot connect to " + nobody + ": " + why)));
        }
    }

    @Test
    void an_address_that_does_not_answer_leaves_time_for_the_next() throws Exception {
        try (ScriptedRelay relay = ScriptedRelay.acceptingAll();
                ServerSocket full = new ServerSocket(relay.port(), 1, InetAddress.getByName("127.0.0.2"));
                Socket first = new Socket(full.getInetAddress(), full.getLocalPort());
                Socket second = new Socket(full.getInetAddress(), full.getLocalPort())) {
            assertThat(first.isConnected() && second.isConnected()).isTrue(); // and there is no room for a third
            Relay twofold = new Relay("twofold.example", relay.port(), Security.NONE, null, null);
            try (SmtpMailGateway gateway = gateway(twofold, Duration.ofSeconds(9))) { // connecting takes real time
                assertThat(gateway.send(mail("minji@mail.example"))).isInstanceOf(Delivered.class);
            }
        }
    }

    @Test
    void a_connection_that_nobody_needs_ends_with_a_word() throws Exception {
        try (ScriptedRelay relay = ScriptedRelay.acceptingAll()) {
            try (SmtpMailGateway gateway = gateway(relay)) {
                assertThat(gateway.send(mail("minji@mail.example"))).isInstanceOf(Delivered.class);
                relay.clock.addAndGet(DEADLINE.toNanos() + 1);
                relay.await("QUIT");
                assertThat(gateway.send(mail("minji@mail.example"))).isInstanceOf(Delivered.class);
            }
            relay.await("QUIT");
        }
    }

    @Test
    void a_mail_that_is_being_sent_ends_well_after_closing() throws Exception {
        CompletableFuture<String> answer = new CompletableFuture<>();
        ScriptedRelay.Script script = (step, connection, mail) -> step.equals("DOT") ? answer.join() : null;
        try (ScriptedRelay relay = new ScriptedRelay(script)) {
            Future<SendOutcome> outcome = sendWhileClosing(relay);
            answer.complete("250 ok");
            assertThat(outcome.get()).isInstanceOf(Delivered.class);
            relay.await("QUIT");
        }
    }

    @Test
    void a_mail_that_is_being_sent_ends_at_its_deadline_also_after_closing() throws Exception {
        CompletableFuture<String> answer = new CompletableFuture<>();
        ScriptedRelay.Script script = (step, connection, mail) -> step.equals("DOT") ? answer.join() : null;
        try (ScriptedRelay relay = new ScriptedRelay(script)) {
            Future<SendOutcome> outcome = sendWhileClosing(relay);
            answer.complete(ScriptedRelay.SILENCE);
            assertThat(outcome.get()).isInstanceOf(Rejected.class);
        }
    }

    private Future<SendOutcome> sendWhileClosing(ScriptedRelay relay) throws InterruptedException {
        try (SmtpMailGateway gateway = gateway(relay)) {
            FutureTask<SendOutcome> sending = new FutureTask<>(() -> gateway.send(mail("minji@mail.example")));
            Thread.ofPlatform().daemon().start(sending);
            relay.await("DATA");
            return sending;
        }
    }

    @Test
    void one_connection_serves_many_mails_also_after_a_refusal() throws IOException {
        ScriptedRelay.Script refusesTheSecond =
                (step, connection, mail) -> step.equals("RCPT") && mail == 2 ? "550 5.1.1 no such user" : null;
        try (ScriptedRelay relay = new ScriptedRelay(refusesTheSecond)) {
            assertThat(send(relay, 3))
                    .hasExactlyElementsOfTypes(Delivered.class, Rejected.class, Delivered.class);
            assertThat(relay.connections).hasValue(1);
        }
    }

    @ParameterizedTest
    @CsvSource({"IDLE, drop the connection", "IDLE, 421 4.4.2 idle for too long", "MAIL, 421 4.7.0 one mail each",
        "MAIL, 452 4.5.3 too many messages in this session"})
    void a_connection_that_the_relay_gave_up_is_replaced_at_once(String step, String answer) throws IOException {
        ScriptedRelay.Script script = (asked, connection, mail) ->
                asked.equals(step) && connection == 1 && mail == (step.equals("MAIL") ? 2 : 1) ? answer : null;
        try (ScriptedRelay relay = new ScriptedRelay(script)) {
            assertThat(send(relay, 2)).hasOnlyElementsOfType(Delivered.class);
            assertThat(relay.connections).hasValue(2);
            assertThat(relay.messages).hasValue(2);
        }
    }

    /** A connection that one thread has given back belongs to another at once. */
    @Test
    void mails_that_are_sent_at_the_same_time_arrive_once() throws IOException {
        sendAtTheSameTime(2_000);
    }

    @Test
    @Tag("full")
    @Tag("providers")
    void many_emails_that_are_sent_at_the_same_time_arrive_once() throws IOException {
        sendAtTheSameTime(10_000);
    }

    private void sendAtTheSameTime(int mails) throws IOException {
        try (ScriptedRelay relay = ScriptedRelay.acceptingAll();
                SmtpMailGateway gateway = gateway(relay)) {
            try (ExecutorService senders = Executors.newFixedThreadPool(50)) {
                for (int i = 0; i < mails; i++) {
                    senders.execute(() -> gateway.send(mail("minji@mail.example")));
                }
            }
            assertThat(relay.messages).hasValue(mails);
        }
    }

    @Test
    void a_relay_that_is_gone_is_not_asked_twice_for_each_mail_in_vain() throws IOException {
        ScriptedRelay.Script script = (step, connection, mail) -> step.equals("IDLE") ? ScriptedRelay.DROP
                : step.equals("GREETING") && connection > 1 ? "421 4.3.2 closed" : null;
        try (ScriptedRelay relay = new ScriptedRelay(script)) {
            assertThat(send(relay, 2)).hasExactlyElementsOfTypes(Delivered.class, Unreachable.class);
            assertThat(relay.connections).hasValue(2);
        }
    }

    @Test
    void a_relay_that_falls_silent_is_not_asked_again_when_time_is_up() throws Exception {
        ScriptedRelay.Script script =
                (step, connection, mail) -> step.equals("MAIL") && mail == 2 ? ScriptedRelay.SILENCE : null;
        try (ScriptedRelay relay = new ScriptedRelay(script)) {
            assertThat(send(relay, 2))
                    .hasExactlyElementsOfTypes(Delivered.class, Unreachable.class)
                    .endsWith(new Unreachable(new Reply(0, "MAIL FROM studio@hangang.example: timed out")));
        }
    }

    @Test
    void mail_to_the_senders_own_domain_is_local() throws IOException {
        try (ScriptedRelay relay = ScriptedRelay.acceptingAll();
                SmtpMailGateway gateway = gateway(relay)) {
            assertThat(gateway.send(mail("owner@hangang.example")))
                    .isInstanceOfSatisfying(Delivered.class, delivered -> assertThat(delivered.local()).isTrue());
        }
    }

    @Test
    void what_cannot_be_addressed_never_reaches_the_relay() throws IOException {
        try (ScriptedRelay relay = ScriptedRelay.acceptingAll();
                SmtpMailGateway gateway = gateway(relay)) {
            for (String damaged : List.of("", "minji", "a@mail.example,b@mail.example", "a@mail.example> SIZE=1")) {
                assertThat(gateway.send(mail(damaged))).isInstanceOf(Unsendable.class);
            }
            assertThat(relay.connections).hasValue(0);
        }
    }

    private List<SendOutcome> send(ScriptedRelay relay, int mails) {
        try (SmtpMailGateway gateway = gateway(relay)) {
            return Stream.generate(() -> gateway.send(mail("minji@mail.example"))).limit(mails).toList();
        }
    }

    private static SmtpMailGateway gateway(ScriptedRelay server) {
        return gateway(server, new Relay("127.0.0.1", server.port(), Security.NONE, null, null), true);
    }

    /** Runs on the server's simulated clock. */
    static SmtpMailGateway gateway(ScriptedRelay server, Relay address, boolean pipelines) {
        return new SmtpMailGateway(
                address, new EmailAddress("studio@hangang.example"), PLAIN_TEXT, DEADLINE,
                SmtpOptions.DEFAULT.withFinalReplyTimeout(Duration.ZERO).withPipelining(pipelines), SmtpProvider.of(address), server.clock::get);
    }

    static SmtpMailGateway gateway(Relay relay, Duration deadline) {
        return new SmtpMailGateway(
                relay, new EmailAddress("studio@hangang.example"), PLAIN_TEXT, deadline,
                SmtpOptions.DEFAULT.withFinalReplyTimeout(Duration.ZERO), SmtpProvider.of(relay));
    }

    static Mail mail(String recipient) {
        return mail(recipient, "Hello");
    }

    private static Mail mail(String recipient, String contents) {
        Instant now = Instant.EPOCH;
        return new Mail(
                UUID.randomUUID(), "greeting", UUID.randomUUID(), recipient, Locale.ENGLISH, contents, now, null, false,
                now, null, List.of());
    }
}
