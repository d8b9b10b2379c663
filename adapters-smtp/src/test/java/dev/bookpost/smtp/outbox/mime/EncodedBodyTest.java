package dev.bookpost.smtp.outbox.mime;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;

import jakarta.mail.Message.RecipientType;
import jakarta.mail.Multipart;
import jakarta.mail.Part;
import jakarta.mail.internet.ContentType;
import jakarta.mail.internet.MimeMessage;
import jakarta.mail.internet.MimePart;
import java.io.ByteArrayOutputStream;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.eclipse.angus.mail.smtp.SMTPOutputStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.simplejavamail.api.email.CalendarMethod;
import org.simplejavamail.api.email.ContentTransferEncoding;
import org.simplejavamail.api.email.EmailPopulatingBuilder;
import org.simplejavamail.converter.EmailConverter;
import org.simplejavamail.email.EmailBuilder;

class EncodedBodyTest {

    private static EmailPopulatingBuilder email() {
        return EmailBuilder.startingBlank()
                .from("studio@mail.example")
                .withRecipients(Recipients.of(null, "ann@mail.example", RecipientType.TO))
                .withSubject("Booked")
                .withPlainText("예약\r\n--=_bookpost_alternative--\r\n.\r\n".repeat(9))
                .withHTMLText("<p>예약</p><img src=\"cid:logo\">")
                .withContentTransferEncoding(ContentTransferEncoding.BASE_64);
    }

    @ParameterizedTest
    @CsvSource({"false,false", "true,false", "false,true", "true,true"})
    void has_the_same_parts_as_the_body_that_the_library_builds(boolean logo, boolean calendar) throws Exception {
        EmailPopulatingBuilder email = email();
        if (logo) {
            email.withEmbeddedImage("logo", new byte[] {0, -1, 10}, "image/png");
        }
        if (calendar) {
            email.withCalendarText(CalendarMethod.REQUEST, "BEGIN:VCALENDAR\r\n")
                    .withAttachment("booking.ics", new byte[] {1, -2}, "application/ics");
        }
        MimeMessage expected = build(email);
        MessageHeaders.fixContentTypes(expected);

        EncodedBody body = EncodedBody.takeFrom(email, true).orElseThrow();
        MimeMessage actual = build(email);
        body.restoreIn(actual);

        // Copying writes a message and parses it again.
        assertThat(describe(new MimeMessage(actual))).isEqualTo(describe(new MimeMessage(expected)));
        assertThat(actual.getEncoding()).isNull();
    }

    @Test
    void is_sent_unchecked_exactly_as_the_mail_client_would_send_it() throws Exception {
        EmailPopulatingBuilder email = email().withEmbeddedImage(".logo", new byte[50_000], "image/png")
                .withCalendarText(CalendarMethod.CANCEL, "\n.\n")
                .withAttachment("empty.bin", new byte[0], "application/octet-stream");
        EncodedBody body = EncodedBody.takeFrom(email, true).orElseThrow();
        MimeMessage message = build(email);
        body.restoreIn(message);
        ByteArrayOutputStream checked = new ByteArrayOutputStream();
        message.writeTo(new SMTPOutputStream(checked));

        List<Integer> writes = new ArrayList<>();
        ByteArrayOutputStream unchecked = new ByteArrayOutputStream() {
            @Override
            public synchronized void write(byte[] bytes, int offset, int length) {
                writes.add(length);
                super.write(bytes, offset, length);
            }
        };
        MessageStream stream = new MessageStream(unchecked);
        message.writeTo(stream);
        stream.endMessage();

        assertThat(unchecked.toString(ISO_8859_1)).isEqualTo(checked.toString(ISO_8859_1) + ".\r\n");
        assertThat(writes).as("the image is not split into lines").anyMatch(length -> length > 50_000);
    }

    @ParameterizedTest
    @ValueSource(strings = {"영수증.pdf", "a b.pdf", "a\r\nBcc: b", "a\";b"})
    void leaves_file_names_that_need_encoding_to_the_library(String name) throws Exception {
        EmailPopulatingBuilder email = email().withAttachment(name, new byte[1], "application/pdf");

        assertThat(EncodedBody.takeFrom(email, true)).isEmpty();
        assertThat(email.getAttachments()).hasSize(1);
        assertThat(email.getTextHTML()).isNotNull();
    }

    private static MimeMessage build(EmailPopulatingBuilder email) throws Exception {
        MimeMessage message = EmailConverter.emailToMimeMessage(email.buildEmail());
        message.saveChanges();
        return message;
    }

    private static List<Object> describe(MimePart part) throws Exception {
        ContentType type = new ContentType(part.getContentType());
        List<Object> facts =
                new ArrayList<>(Arrays.asList(type.getBaseType(), part.getDisposition(), part.getFileName()));
        Stream.of("charset", "method", "type").map(type::getParameter).forEach(facts::add);
        if (Part.INLINE.equals(part.getDisposition())) {
            facts.add(part.getContentID());
        }
        if (part.getContent() instanceof Multipart parts) {
            for (int i = 0; i < parts.getCount(); i++) {
                facts.add(describe((MimePart) parts.getBodyPart(i)));
            }
        } else {
            facts.add(Arrays.hashCode(part.getInputStream().readAllBytes()));
        }
        return facts;
    }

    @Test
    void generated_texts_are_decoded_intact_and_sent_as_the_mail_client_would_send_them() throws Exception {
        List<String> pieces = List.of(
                "word",
                " ",
                "\t",
                ".",
                "\n",
                "\r",
                "=",
                "a".repeat(70),
                "--=_bookpost_alternative",
                "ü",
                "\0",
                "예약".repeat(40));
        Random random = new Random(1);
        for (int round = 0; round < 200; round++) {
            String text = "."
                    + random.ints(random.nextInt(60), 0, 1 + round % pieces.size())
                            .mapToObj(pieces::get)
                            .collect(Collectors.joining());
            EmailPopulatingBuilder email = email().withPlainText(text);
            EncodedBody body = EncodedBody.takeFrom(email, false).orElseThrow();
            MimeMessage message = build(email);
            body.restoreIn(message);
            ByteArrayOutputStream checked = new ByteArrayOutputStream();
            message.writeTo(new SMTPOutputStream(checked));
            ByteArrayOutputStream sent = new ByteArrayOutputStream();
            MessageStream stream = new MessageStream(sent);
            message.writeTo(stream);
            stream.endMessage();

            assertThat(sent.toString(ISO_8859_1)).isEqualTo(checked.toString(ISO_8859_1) + ".\r\n");
            assertThat(((Multipart) new MimeMessage(message).getContent())
                            .getBodyPart(0)
                            .getContent())
                    .isEqualTo(text.replaceAll("\r\n?|\n", "\r\n"));
        }
    }
}
