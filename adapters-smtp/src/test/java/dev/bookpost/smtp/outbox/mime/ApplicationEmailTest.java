package dev.bookpost.smtp.outbox.mime;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;

import dev.bookpost.domain.outbox.EmailAddress;
import dev.bookpost.domain.outbox.Mail;
import dev.bookpost.domain.outbox.MessageContent;
import dev.bookpost.smtp.outbox.client.SmtpOptions;
import dev.bookpost.smtp.outbox.client.Wire;
import dev.bookpost.smtp.outbox.mime.MessagePipeline.Repeatability;
import dev.bookpost.smtp.studio.BookpostComposer;
import jakarta.mail.Multipart;
import jakarta.mail.Session;
import jakarta.mail.internet.InternetAddress;
import jakarta.mail.internet.MimeMessage;
import jakarta.mail.internet.MimeUtility;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ApplicationEmailTest {

    private static final EmailAddress DESK = new EmailAddress("desk@hangang.example");
    private static final Composer LIBRARY = new ApplicationComposer(Wire.SENDER, null);
    private static final Composer SERVICE =
            new BookpostComposer(Wire.SENDER, "hangang.example", "https://hangang.example", () -> null, null);

    @Test
    void the_service_sends_the_same_message_as_the_library() throws IOException {
        Mail prebuilt = Wire.prebuilt("From: sales@shop.example\r\nDate: Thu, 1 Jan 2026 00:00:00 +0000\r\n\r\nHi\r\n");
        for (Mail mail : List.of(from(null), from("sales@shop.example"), prebuilt)) {
            assertThat(Wire.send(SERVICE, replyingTo(Wire.SENDER), mail))
                    .isEqualTo(Wire.send(LIBRARY, SmtpOptions.DEFAULT, mail));
        }
    }

    @Test
    void a_configured_reply_address_applies_only_to_the_services_own_sender() throws IOException {
        assertThat(Wire.send(SERVICE, replyingTo(DESK), from(null))).contains("Reply-To: " + DESK.value());
        assertThat(Wire.send(SERVICE, replyingTo(DESK), from(Wire.SENDER.value())))
                .contains("Reply-To: " + DESK.value());
        assertThat(Wire.send(SERVICE, replyingTo(DESK), from("sales@shop.example")))
                .doesNotContain("Reply-To");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "=?UTF-8?Q?x?=",
                "Re: =?utf-8?b?eA==?= and a long text, with \"quotes\", which needs several encoded words=?a?q?b?=",
                "=?UTF-8?Q?x?= 예약 😀😀😀😀😀😀😀😀😀😀😀😀😀"
            })
    void text_that_looks_like_an_encoded_word_stays_text(String text) throws Exception {
        Mail mail = Wire.mail(new MessageContent(
                "sales@shop.example",
                text,
                null,
                text,
                "Hi",
                "<p>Hi",
                List.of(new MessageContent.Header("X-Note", text)),
                List.of(new MessageContent.Attachment(text, "application/pdf", "AAAA")),
                null));
        ByteArrayOutputStream preview = new ByteArrayOutputStream();
        LIBRARY.compose(mail).writeTo(preview);

        for (String source : List.of(Wire.send(LIBRARY, SmtpOptions.DEFAULT, mail), preview.toString(ISO_8859_1))) {
            MimeMessage message = Wire.parse(source);
            assertThat(message.getSubject()).isEqualTo(text);
            assertThat(((InternetAddress) message.getFrom()[0]).getPersonal()).isEqualTo(text);
            assertThat(MimeUtility.decodeText(MimeUtility.unfold(message.getHeader("X-Note", null))))
                    .isEqualTo(text);
            assertThat(((Multipart) message.getContent()).getBodyPart(1).getFileName())
                    .isEqualTo(text);
            assertThat(source)
                    .as("clients also decode file names in quotes")
                    .doesNotContainPattern("name(\\*\\d+)?=\"");
        }
    }

    @Test
    void the_default_sender_name_stays_text_in_a_prebuilt_message() throws Exception {
        String source = Wire.send(
                new ApplicationComposer(Wire.SENDER, "=?UTF-8?Q?x?="),
                SmtpOptions.DEFAULT,
                Wire.prebuilt("Subject: =?UTF-8?Q?encoded?=\r\n\r\nHi\r\n"));

        assertThat(((InternetAddress) Wire.parse(source).getFrom()[0]).getPersonal())
                .isEqualTo("=?UTF-8?Q?x?=");
        assertThat(Wire.parse(source).getSubject()).isEqualTo("encoded");
    }

    @Test
    void links_in_list_headers_are_never_encoded() throws IOException {
        String link = "<https://shop.example/leave?a=?b?q?c?=>";
        List<MessageContent.Header> headers = List.of(new MessageContent.Header("List-Unsubscribe", link));
        Mail mail = Wire.mail(new MessageContent(null, null, null, "1+1=?", "Hi", null, headers, List.of(), null));

        assertThat(Wire.send(LIBRARY, SmtpOptions.DEFAULT, mail)).contains(link, "Subject: 1+1=?\r\n");
    }

    /** Without this property, Jakarta Mail asks the resolver for each email, which is slow if the machine's name is unknown. */
    @Test
    void composing_does_not_look_up_the_name_of_this_machine() {
        try (MessagePipeline pipeline =
                new MessagePipeline(LIBRARY, Wire.SENDER, MessageOptions.NONE, Repeatability.NONE, false)) {
            for (Mail mail : List.of(from(null), Wire.prebuilt("Subject: Hi\r\n\r\nHi\r\n"))) {
                Session session = pipeline.run(
                                mail,
                                message -> {},
                                finished -> finished.message().getSession())
                        .orElseThrow();

                assertThat(session.getProperty("mail.host")).isNotEmpty();
            }
        }
    }

    private static Mail from(String address) {
        return Wire.mail(new MessageContent(address, null, null, "Hi", "Hi", "<p>Hi", List.of(), List.of(), null));
    }

    private static SmtpOptions replyingTo(EmailAddress address) {
        return SmtpOptions.DEFAULT.withFinalReplyTimeout(Duration.ZERO).withReplyTo(address);
    }
}
