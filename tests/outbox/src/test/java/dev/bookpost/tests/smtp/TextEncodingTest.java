package dev.bookpost.tests.smtp;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.bookpost.domain.outbox.Mail;
import dev.bookpost.domain.outbox.providers.ComposedEmails;
import dev.bookpost.outbox.MailOutbox;
import dev.bookpost.smtp.outbox.client.SmtpOptions;
import dev.bookpost.smtp.outbox.client.SmtpProviders;
import dev.bookpost.smtp.outbox.mime.ApplicationComposer;
import dev.bookpost.tests.library.HostApplication;
import dev.bookpost.tests.outbox.FakeGateway;
import jakarta.mail.MessagingException;
import jakarta.mail.Multipart;
import jakarta.mail.internet.MimeBodyPart;
import jakarta.mail.internet.MimeMessage;
import jakarta.mail.internet.MimePart;
import jakarta.mail.internet.MimeUtility;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Spam filters penalise Base64 for text that does not need it. */
class TextEncodingTest extends HostApplication {
    private static final List<String> TEXTS = List.of(
            "Your order has shipped.\nThank you! \n",
            "Grüße aus München = schön \n.\n..\t\n",
            "주문하신 상품이 발송되었어요.\n감사합니다.\n",
            ".leading\n.\n..\nFrom here\n",
            "a".repeat(998) + "\n",
            ".".repeat(999) + "\n",
            "bell \u0007\rand\r\nbreaks\n");

    private static List<MimePart> bodiesOf(MimePart part) throws IOException, MessagingException {
        if (!(part.getContent() instanceof Multipart parts)) {
            return part.getFileName() == null ? List.of(part) : List.of();
        }
        List<MimePart> bodies = new ArrayList<>();
        for (int i = 0; i < parts.getCount(); i++) {
            bodies.addAll(bodiesOf((MimePart) parts.getBodyPart(i)));
        }
        return bodies;
    }

    /** Sends the text in each shape of email, checks that it arrives intact, and returns the encodings. */
    private List<String> encodingsOf(String text) throws IOException, MessagingException {
        provider.accepted.clear();
        commit(welcome(ANN).text(text));
        commit(welcome(ANN).text(text).html(text));
        commit(welcome(ANN).text(text).html(text).attach("plain.pdf", "application/pdf", new byte[1]));
        commit(welcome(ANN).text(text).html(text).attach("영수증.txt", "text/plain", new byte[1]));
        outbox.sendDue();
        List<String> encodings = new ArrayList<>();
        for (MockProvider.Accepted sent : provider.accepted) {
            String source = sent.source().replace("\r\n.", "\r\n"); // the mock keeps SMTP's escaped dots
            assertThat(source.lines()).allMatch(line -> line.length() <= 998);
            for (MimePart body : bodiesOf(new MimeMessage(null, new ByteArrayInputStream(source.getBytes(UTF_8))))) {
                assertThat(body.getContent()).isEqualTo(text.replaceAll("\r\n?|\n", "\r\n"));
                encodings.add(body.getEncoding());
            }
        }
        return encodings;
    }

    @Test
    void each_body_has_the_encoding_that_jakarta_mail_chooses() throws IOException, MessagingException {
        for (String text : TEXTS) {
            MimeBodyPart direct = new MimeBodyPart();
            direct.setText(text, "UTF-8");
            assertThat(encodingsOf(text))
                    .as(text)
                    .hasSize(7)
                    .containsOnly(MimeUtility.getEncoding(direct.getDataHandler()));
        }
    }

    @Test
    void text_cannot_imitate_a_boundary() throws IOException, MessagingException {
        assertThat(encodingsOf("--=_bookpost_alternative\n\nForged\n--=_bookpost_mixed--\n"))
                .hasSize(7);
    }

    @Test
    void resend_keeps_the_bytes_that_an_earlier_release_sent_with_the_same_key() {
        outbox = MailOutbox.builder(pool)
                .skipMigrations()
                .url("smtp://" + provider.address() + "?security=none&provider=resend")
                .from("hello@shop.example")
                .build();
        commit(welcome(ANN).text("a\n").html("a\n"));
        commit(welcome(ANN));
        outbox.sendDue();

        assertThat(provider.accepted.getFirst().source())
                .contains("base64\r\n\r\nYQ0K\r\n--=_bookpost_alternative\r\n", "base64\r\n\r\nYQo=\r\n");
        assertThat(provider.accepted.getLast().source()).contains("quoted-printable");
    }

    @Test
    void the_api_of_ses_gets_the_chosen_encoding_and_the_others_get_unchanged_html() throws Exception {
        FakeGateway gateway = new FakeGateway();
        outbox = builder().gateway(gateway).build();
        commit(welcome(ANN).html("a\n"));
        outbox.sendDue();
        Mail mail = gateway.given().getFirst();
        ComposedEmails emails = SmtpProviders.emails(new ApplicationComposer(null, null), null, SmtpOptions.DEFAULT);

        assertThat(emails.mime(mail).bytes()).asString(UTF_8).contains("7bit").doesNotContain("base64");
        assertThat(emails.parts(mail).html()).isEqualTo("a\n");
    }
}
