package dev.bookpost.tests.providers;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.bookpost.domain.outbox.Mail;
import dev.bookpost.domain.outbox.MailGateway;
import dev.bookpost.domain.outbox.RejectionCause;
import dev.bookpost.domain.outbox.RelayState;
import dev.bookpost.domain.outbox.SendOutcome;
import dev.bookpost.domain.outbox.SendOutcome.Delivered;
import dev.bookpost.domain.outbox.SendOutcome.Rejected;
import dev.bookpost.domain.outbox.SendOutcome.Unreachable;
import dev.bookpost.domain.outbox.SendOutcome.Unsendable;
import dev.bookpost.domain.outbox.SendRequest;
import dev.bookpost.domain.outbox.contents.TrackingCode;
import dev.bookpost.domain.outbox.runtime.IncompatibleLibraryError;
import dev.bookpost.outbox.OutgoingEmail;
import dev.bookpost.smtp.outbox.mime.Composer;
import dev.bookpost.smtp.outbox.mime.EmailComposer;
import dev.bookpost.smtp.outbox.mime.Recipients;
import jakarta.mail.Message.RecipientType;
import jakarta.mail.MessagingException;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.simplejavamail.api.email.CalendarMethod;
import org.simplejavamail.api.email.ContentTransferEncoding;
import org.simplejavamail.email.EmailBuilder;

/** What every gateway does, whether it speaks SMTP or a provider's API. */
abstract class GatewayContract {

    private static final Duration AMPLE = Duration.ofSeconds(20);
    private static final Duration BRIEF = Duration.ofMillis(300);
    private static final byte[] FILE = {0, 1, '\r', '\n', '\n', '.', (byte) 0xFF};
    private static final String INVITATION = "BEGIN:VCALENDAR\r\nMETHOD:REQUEST\r\nSUMMARY:요가\r\nEND:VCALENDAR\r\n";

    private final ContractServer server;

    GatewayContract(ContractServer server) {
        this.server = server;
    }

    @AfterEach
    void stop() throws Exception {
        server.close();
    }

    private SendOutcome send(Mail mail) {
        return server.gateway(Emails.COMPOSER, AMPLE).send(mail);
    }

    private static OutgoingEmail rich() {
        return OutgoingEmail.to(Emails.ANN, "김, 민지")
                .cc("bob@mail.example")
                .bcc("eve@mail.example")
                .from("hello@shop.example", "한강 \"가게\", 서울")
                .replyTo("help@shop.example")
                .subject("주문이 확정됐어요 🎉 " + "long ".repeat(30).strip())
                .text("민지 님, 안녕하세요.")
                .html("<p>민지 님</p><img src=\"cid:logo.png\">")
                .header("List-Unsubscribe", "<https://shop.example/unsubscribe?token=" + "a".repeat(90) + ">")
                .header("List-Unsubscribe-Post", "List-Unsubscribe=One-Click")
                .attach("logo.png", "image/png", FILE)
                .attach("영수증 1.pdf", "application/pdf", FILE);
    }

    @Test
    void every_part_arrives_and_only_for_the_emails_own_recipient() throws Exception {
        Mail mail = Emails.of(rich());
        assertThat(send(mail)).isInstanceOf(Delivered.class);

        Arrived arrived = server.arrived();
        assertThat(server.recipients()).containsExactly(Emails.ANN);
        assertThat(arrived.from().getPersonal()).isEqualTo("한강 \"가게\", 서울");
        assertThat(arrived.from().getAddress()).isEqualTo("hello@shop.example");
        assertThat(arrived.replyTo()).isEqualTo("help@shop.example");
        assertThat(arrived.subject())
                .isEqualTo("주문이 확정됐어요 🎉 " + "long ".repeat(30).strip());
        assertThat(arrived.text()).isEqualTo("민지 님, 안녕하세요.");
        assertThat(arrived.html()).isEqualTo("<p>민지 님</p><img src=\"cid:logo.png\">");
        assertThat(arrived.images()).containsOnlyKeys("logo.png").containsEntry("logo.png", FILE);
        assertThat(arrived.files()).containsOnlyKeys("영수증 1.pdf").containsEntry("영수증 1.pdf", FILE);
        assertThat(arrived.headers().apply("List-Unsubscribe"))
                .isEqualTo("<https://shop.example/unsubscribe?token=" + "a".repeat(90) + ">");
        assertThat(arrived.headers().apply("List-Unsubscribe-Post")).isEqualTo("List-Unsubscribe=One-Click");
        assertThat(arrived.headers().apply(TrackingCode.HEADER))
                .isEqualTo(Emails.codeOf(mail).text());
    }

    @Test
    void a_reply_token_keeps_its_letter_case() throws Exception {
        send(Emails.of(rich().from("Orders+XyZ@shop.example").replyTo("reply+AbC9@shop.example")));

        assertThat(server.arrived().from().getAddress()).isEqualTo("Orders+XyZ@shop.example");
        assertThat(server.arrived().replyTo()).isEqualTo("reply+AbC9@shop.example");
    }

    @Test
    void a_mail_library_that_does_not_link_is_told_apart_from_a_failed_attempt() {
        EmailComposer composer = mail -> {
            throw new NoSuchMethodError("EmailPopulatingBuilder.to");
        };

        assertThatThrownBy(() -> server.gateway(composer, AMPLE).send(Emails.simple()))
                .isInstanceOf(IncompatibleLibraryError.class);
    }

    @Test
    void an_invitation_arrives_once_as_a_calendar_part() throws Exception {
        EmailComposer composer = mail -> EmailBuilder.startingBlank()
                .from(Emails.SENDER.value())
                .withRecipients(Recipients.of(null, mail.recipient(), RecipientType.TO))
                .withSubject("Booked")
                .withPlainText("Booked")
                .withHTMLText("<p>Booked</p>")
                .withContentTransferEncoding(ContentTransferEncoding.BASE_64)
                .withCalendarText(CalendarMethod.REQUEST, INVITATION)
                .withAttachment("booking.ics", INVITATION.getBytes(UTF_8), "application/ics");
        assertThat(server.gateway(composer, AMPLE).send(Emails.of("booked", Emails.ANN, "{}")))
                .isInstanceOf(Delivered.class);
        assertThat(server.arrived().calendar()).isEqualTo(INVITATION);
        assertThat(server.arrived().files()).containsOnlyKeys("booking.ics");
    }

    @Test
    void a_complete_message_arrives_in_its_own_charset() throws Exception {
        assertThat(send(Emails.complete("""
                From: =?EUC-KR?B?x9Gx2w==?= <hello@shop.example>
                To: bob@mail.example, team: eve@mail.example;
                Cc: Ann <ann@mail.example>, zoe@mail.example
                Subject: =?EUC-KR?B?x9Gx2w==?=
                X-Order: 42
                MIME-Version: 1.0
                Content-Type: multipart/mixed; boundary=b

                --b
                Content-Type: text/plain; charset=EUC-KR
                Content-Transfer-Encoding: base64

                x9Gx2w==
                --b
                Content-Type: application/pdf
                Content-Disposition: attachment; filename="=?UTF-8?B?7ZWc6riALnBkZg==?="
                Content-Transfer-Encoding: base64

                AAE=
                --b--
                """))).isInstanceOf(Delivered.class);
        Arrived arrived = server.arrived();
        assertThat(server.recipients()).containsExactly(Emails.ANN);
        assertThat(List.of(arrived.from().getPersonal(), arrived.subject(), arrived.text()))
                .containsOnly("한글");
        assertThat(arrived.files()).containsOnlyKeys("한글.pdf");
        assertThat(arrived.headers().apply("X-Order")).isEqualTo("42");
    }

    @Test
    void a_retry_has_the_same_bytes_even_after_a_requeue() {
        MailGateway gateway = server.gateway(Emails.COMPOSER, AMPLE);
        OutgoingEmail plain = OutgoingEmail.to(Emails.ANN).subject("Hi").text("Hi");
        for (Mail mail : List.of(
                Emails.of(rich()),
                Emails.of(plain),
                Emails.of(plain.html("<p>Hi</p>")),
                Emails.of(plain.attach("a.txt", "text/plain", FILE)),
                Emails.complete("From: hello@shop.example\nSubject: Hi\n\nHi\n"))) {
            assertThat(gateway.send(mail)).isInstanceOf(Delivered.class);
            String first = server.lastRequest();
            assertThat(gateway.send(Emails.requeued(mail))).isInstanceOf(Delivered.class);
            assertThat(server.lastRequest()).isEqualTo(first);
        }
    }

    @Test
    void a_rate_limit_a_quota_and_an_unverified_sender_are_recognised() {
        MailGateway gateway = server.gateway(Emails.COMPOSER, AMPLE);
        for (RejectionCause cause : List.of(RejectionCause.RATE_LIMIT, RejectionCause.QUOTA, RejectionCause.SENDER)) {
            server.refuse(cause);
            assertThat(gateway.send(Emails.simple())).isInstanceOfSatisfying(Rejected.class, rejected -> {
                assertThat(rejected.cause()).isEqualTo(cause);
                assertThat(rejected.uncertain()).isFalse();
                assertThat(rejected.forGood()).isNull();
            });
        }
        assertThat(server.recipients()).isEmpty();
    }

    @Test
    void a_bad_key_costs_no_attempt() {
        server.refuse(RejectionCause.AUTHENTICATION);
        assertThat(send(Emails.simple()))
                .isInstanceOfSatisfying(
                        Unreachable.class, failed -> assertThat(failed.why()).isEqualTo(RelayState.PASSWORD_REFUSED));
    }

    @Test
    void a_closed_port_is_unreachable() throws IOException {
        MailGateway gateway = server.gateway(Emails.COMPOSER, AMPLE);
        server.stop();
        assertThat(gateway.send(Emails.simple())).isInstanceOf(Unreachable.class);
    }

    @Test
    void a_lost_reply_is_uncertain_and_is_not_sent_again_even_on_a_reused_connection() {
        MailGateway gateway = server.gateway(Emails.COMPOSER, AMPLE);
        assertThat(gateway.send(Emails.simple())).isInstanceOf(Delivered.class);
        server.loseReplies();
        assertThat(gateway.send(Emails.simple())).matches(GatewayContract::isUncertain);
        assertThat(server.requestCount()).isEqualTo(2);
    }

    @Test
    void a_late_reply_is_awaited_only_while_the_dispatcher_allows_it() {
        send(Emails.simple()); // loads the classes, which can take longer than the deadline
        MailGateway gateway = server.gateway(Emails.COMPOSER, BRIEF);
        server.holdReplies();
        assertThat(onceReached(
                        () -> gateway.submit(new SendRequest(Emails.simple(), () -> false))
                                .outcome(),
                        GatewayContract::isUncertain))
                .matches(GatewayContract::isUncertain);

        AtomicInteger asked = new AtomicInteger();
        BooleanSupplier keepWaiting = () -> {
            if (asked.incrementAndGet() == 2) {
                server.release();
            }
            return true;
        };
        assertThat(onceReached(
                        () -> gateway.submit(new SendRequest(Emails.simple(), keepWaiting))
                                .outcome(),
                        outcome -> asked.get() > 0))
                .isInstanceOf(Delivered.class);
    }

    /** On a busy machine, the deadline can pass before the server has the email. */
    private SendOutcome onceReached(Supplier<SendOutcome> attempt, Predicate<SendOutcome> hasReached) {
        return Stream.generate(attempt)
                .limit(30)
                .filter(outcome -> outcome instanceof Delivered || hasReached.test(outcome))
                .findFirst()
                .orElseThrow();
    }

    /** Jakarta Mail wraps an error that it meets while it looks for its stream provider. */
    @Test
    void a_wrapped_error_of_the_jvm_is_not_the_emails_fault() {
        for (Error error : List.of(new OutOfMemoryError("Java heap space"), new NoClassDefFoundError("Missing"))) {
            Composer failing = mail -> {
                throw new MessagingException("Could not write", new IllegalStateException("Could not load", error));
            };

            assertThatThrownBy(() -> server.gateway(failing, AMPLE).send(Emails.simple()))
                    .isSameAs(error);
        }
    }

    @Test
    void a_damaged_email_is_unsendable_and_a_closed_gateway_starts_nothing() throws Exception {
        MailGateway gateway = server.gateway(Emails.COMPOSER, AMPLE);
        assertThat(gateway.send(Emails.simple().withContents("{\"message\":"))).isInstanceOf(Unsendable.class);
        assertThat(gateway.send(Emails.of(
                        "message", "a@b.example,c@d.example", Emails.simple().contents())))
                .isInstanceOf(Unsendable.class);
        ((AutoCloseable) gateway).close();
        assertThat(gateway.send(Emails.simple())).isInstanceOf(SendOutcome.NotStarted.class);
        assertThat(server.requestCount()).isZero();
    }

    static boolean isUncertain(SendOutcome outcome) {
        return outcome instanceof Rejected rejected && rejected.uncertain();
    }
}
