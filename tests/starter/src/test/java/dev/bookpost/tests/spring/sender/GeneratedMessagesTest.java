package dev.bookpost.tests.spring.sender;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;

import dev.bookpost.domain.outbox.CapturedEmail;
import dev.bookpost.domain.outbox.CapturedMessage;
import dev.bookpost.outbox.MailOutbox;
import dev.bookpost.tests.smtp.MockProvider;
import dev.bookpost.tests.spring.RecordingServer;
import dev.bookpost.tests.spring.SpringHost;
import jakarta.mail.MessagingException;
import jakarta.mail.internet.MimeBodyPart;
import jakarta.mail.internet.MimeMessage;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.util.HashMap;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.springframework.mail.javamail.JavaMailSender;
import org.springframework.mail.javamail.MimeMailMessage;
import org.springframework.mail.javamail.MimeMessageHelper;

/**
 * The mail server gets the same messages with and without the starter, and the application reads the same from them afterwards.
 * Each recipient's address names its seed.
 */
@Tag("slow")
class GeneratedMessagesTest extends SpringHost {

    @Test
    void recipients_read_the_same_as_without_the_starter() throws MessagingException, IOException {
        compare(0, 150);
    }

    @Test
    @Tag("full")
    @Tag("spring")
    void the_same_holds_for_more_seeds() throws MessagingException, IOException {
        compare(150, 3_000);
    }

    private void compare(int firstSeed, int endSeed) throws MessagingException, IOException {
        provider.charset = ISO_8859_1; // keeps every byte
        Map<String, String> direct = deliveries(false, firstSeed, endSeed);
        Map<String, String> queued = deliveries(true, firstSeed, endSeed);

        assertThat(direct).hasSizeGreaterThanOrEqualTo(endSeed - firstSeed);
        direct.forEach((recipient, message) ->
                assertThat(queued.get(recipient)).as(recipient).isEqualTo(message));
        assertThat(queued).hasSameSizeAs(direct);
    }

    private Map<String, String> deliveries(boolean queues, int firstSeed, int endSeed)
            throws MessagingException, IOException {
        provider.accepted.clear();
        JavaMailSender sender = start("bookpost.outbox.enabled=" + queues, "bookpost.outbox.dispatch=false");
        Map<String, MimeMessage> kept = new HashMap<>();
        for (int seed = firstSeed; seed < endSeed; seed++) {
            String recipient = "seed" + seed + "@mail.example";
            new GeneratedMessage(seed).sendWith(sender).ifPresent(message -> kept.put(recipient, message));
        }
        if (queues) {
            assertThat(context.getBean(MailOutbox.class).sendDue()).isEqualTo(provider.accepted.size());
        }
        Map<String, String> seen = new HashMap<>();
        for (MockProvider.Accepted sent : provider.accepted) {
            String readable = kept.containsKey(sent.recipient()) ? readBack(kept.remove(sent.recipient()), sent) : "";
            assertThat(seen.put(sent.recipient(), sent.sender() + "\n" + comparable(sent.source()) + readable))
                    .isNull();
        }
        assertThat(kept).isEmpty();
        return seen;
    }

    /** The id and the date differ between runs, so they are compared with what the first recipient got. */
    private static String readBack(MimeMessage message, MockProvider.Accepted sent)
            throws MessagingException, IOException {
        assertThat(sent.source())
                .contains("Message-ID: " + message.getMessageID(), "Date: " + message.getHeader("Date", null));
        ByteArrayOutputStream source = new ByteArrayOutputStream();
        message.writeTo(source);
        return comparable(source.toString(ISO_8859_1));
    }

    private static String comparable(String source) {
        return RecordingServer.comparable(source).replaceFirst("(?m)^Date: .*", "Date");
    }

    /** Capture takes a message apart in the same way as the providers whose APIs accept no MIME. */
    @Test
    void unencoded_headers_are_also_readable_when_the_message_is_taken_apart() {
        String text = "Café 요가";
        start("bookpost.outbox.url=capture://default", "bookpost.outbox.dispatch=false")
                .send(mime -> {
                    MimeMessageHelper helper = new MimeMessageHelper(mime, true);
                    message(ANN).copyTo(new MimeMailMessage(helper));
                    mime.setHeader("Subject", text);
                    MimeBodyPart file = new MimeBodyPart();
                    file.setText("Hello");
                    file.setHeader("Content-Disposition", "attachment; filename=\"" + text + "\"");
                    helper.getRootMimeMultipart().addBodyPart(file);
                });
        context.getBean(MailOutbox.class).sendDue();

        CapturedEmail email = outbox.listCaptured(null, 1).items().getFirst();
        assertThat(email.subject()).isEqualTo(text);
        assertThat(outbox.readCaptured(email.id()).orElseThrow().attachments())
                .extracting(CapturedMessage.Attachment::name)
                .containsExactly(text);
    }
}
