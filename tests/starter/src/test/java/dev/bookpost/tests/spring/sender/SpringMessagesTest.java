package dev.bookpost.tests.spring.sender;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.bookpost.tests.bounces.Reports;
import dev.bookpost.tests.smtp.MockProvider;
import dev.bookpost.tests.spring.SpringHost;
import jakarta.mail.MessagingException;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.util.List;
import java.util.stream.IntStream;
import org.eclipse.angus.mail.smtp.SMTPMessage;
import org.jooq.impl.DSL;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.springframework.core.io.ByteArrayResource;
import org.springframework.mail.SimpleMailMessage;
import org.springframework.mail.javamail.JavaMailSender;
import org.springframework.mail.javamail.MimeMailMessage;
import org.springframework.mail.javamail.MimeMessageHelper;

/** What the application wrote is what the mail server gets. */
@Tag("slow")
class SpringMessagesTest extends SpringHost {

    private int storedContents() {
        return db.fetchCount(DSL.table("bookpost.email_content"));
    }

    @Test
    void a_host_without_a_dot_is_accepted() {
        SimpleMailMessage message = message("ops@mailhub");
        message.setFrom("app@localhost");

        start("spring.mail.properties.mail.smtp.from=bounces@localhost").send(message);

        assertThat(awaitAccepted(1).getFirst())
                .extracting(MockProvider.Accepted::sender, MockProvider.Accepted::recipient)
                .containsExactly("bounces@localhost", "ops@mailhub");
    }

    @Test
    void spelling_message_id_and_envelope_sender_are_kept() throws MessagingException {
        JavaMailSender sender = start();
        SMTPMessage message = new SMTPMessage(sender.createMimeMessage().getSession());
        message("ticket+AbC9@Mail.example").copyTo(new MimeMailMessage(message));
        message.setHeader("Message-ID", "<ticket-7@shop.example>");
        message.setEnvelopeFrom("Bounce+X1@shop.example");

        sender.send(message);

        MockProvider.Accepted sent = awaitAccepted(1).getFirst();
        assertThat(sent.recipient()).isEqualTo("ticket+AbC9@Mail.example");
        assertThat(sent.sender()).isEqualTo("Bounce+X1@shop.example");
        assertThat(sent.source()).contains("Message-ID: <ticket-7@shop.example>", "X-Bookpost-Id");
        assertThat(db.fetchValues("select recipient from bookpost.email"))
                .isEqualTo(List.of("ticket+abc9@mail.example"));
    }

    @Test
    void the_login_is_the_sender_only_of_messages_that_name_none() {
        SimpleMailMessage anonymous = message("bob@mail.example");
        anonymous.setFrom(null);

        start("spring.mail.username=login@shop.example", "spring.mail.password=secret")
                .send(message(ANN), anonymous);

        assertThat(awaitAccepted(2))
                .extracting(sent -> sent.sender() + " to " + sent.recipient())
                .containsExactlyInAnyOrder("sales@shop.example to " + ANN, "login@shop.example to bob@mail.example");
    }

    @Test
    void contents_are_stored_once_and_deleted_with_their_last_email() {
        SimpleMailMessage message = message(ANN, "Bob@mail.example", "eve@mail.example", "joe@mail.example");
        message.setText("A line of text\n".repeat(10_000));
        start("bookpost.outbox.dispatch=false").send(message);
        assertThat(db.fetchSingle("select sum(octet_length(payload::text)) from bookpost.email_outbox")
                        .get(0, Long.class))
                .isLessThan(1_000);
        assertThat(storedContents()).isOne();

        outbox.erase("eve@mail.example");
        provider.script = (stage, argument) -> argument.startsWith("joe") ? "550 5.2.1 Disabled" : null;
        assertThat(outbox.sendDue()).isEqualTo(2);

        assertThat(provider.recipients()).containsExactlyInAnyOrder(ANN, "Bob@mail.example");
        assertThat(provider.accepted).allMatch(sent -> sent.source().endsWith("A line of text\r\n".repeat(10_000)));
        assertThat(storedContents()).isOne();
        db.execute("delete from bookpost.email_outbox"); // as 0.3 does when it discards the dead email
        assertThat(storedContents()).isZero();
    }

    @Test
    void an_attachment_that_the_html_refers_to_is_an_inline_image() {
        commit(welcome(ANN)
                .html("<img src=\"cid:logo\"><img src='cid:photo.png'>")
                .attach("logo", "image/png", new byte[] {1})
                .attach("photo.png", "image/png", new byte[] {2})
                .attach("photo", "image/png", new byte[] {3}));

        outbox.sendDue();

        assertThat(provider.accepted.getFirst().source())
                .contains("multipart/related", "Content-ID: <logo>", "Content-ID: <photo.png>")
                .containsOnlyOnce("Content-Disposition: attachment");
    }

    @Test
    void two_spellings_of_one_address_get_one_email() {
        start("bookpost.outbox.dispatch=false").send(message(ANN, "Ann@Mail.example"));
        commit(welcome(ANN).cc("ann@MAIL.example"));

        assertThat(outbox.sendDue()).isEqualTo(2);
    }

    @Test
    void a_bounce_from_a_host_without_a_dot_is_recorded() throws IOException {
        commit(welcome("ops@mailhub"));
        outbox.sendDue();
        String headers = provider.accepted.getFirst().source().split("\r\n\r\n")[0];

        assertThat(outbox.readBounce(new ByteArrayInputStream(Reports.bounce("ops@mailhub", "failed", "5.1.1", headers)
                        .getBytes(UTF_8))))
                .isTrue();
        assertThat(outbox.liftSuppression("ops@mailhub")).isTrue();
    }

    @Test
    void large_emails_are_sent() {
        start("bookpost.outbox.dispatch=false").send(mime -> {
            MimeMessageHelper helper = new MimeMessageHelper(mime, true);
            message(ANN).copyTo(new MimeMailMessage(helper));
            helper.addAttachment("report.pdf", new ByteArrayResource(new byte[7_000_000]));
        });
        commit(welcome(ANN).attach("report.pdf", "application/pdf", new byte[5 << 20]));

        assertThat(outbox.sendDue()).isEqualTo(2);
    }

    @Test
    void a_message_can_have_a_thousand_recipients() {
        JavaMailSender sender = start("bookpost.outbox.dispatch=false");
        SimpleMailMessage message = message(IntStream.range(0, 1_000)
                .mapToObj(number -> number + "@mail.example")
                .toArray(String[]::new));

        sender.send(message);
        message.setBcc(ANN);

        assertThatThrownBy(() -> sender.send(message)).hasMessageContaining("1,000 recipients");
        assertThat(outbox.stats().due()).isEqualTo(1_000);
        assertThat(storedContents()).isOne();
    }
}
