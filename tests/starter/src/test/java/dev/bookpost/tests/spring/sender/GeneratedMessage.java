package dev.bookpost.tests.spring.sender;

import static java.nio.charset.StandardCharsets.UTF_8;

import jakarta.activation.DataHandler;
import jakarta.mail.Message.RecipientType;
import jakarta.mail.MessagingException;
import jakarta.mail.internet.InternetAddress;
import jakarta.mail.internet.MimeBodyPart;
import jakarta.mail.internet.MimeMessage;
import jakarta.mail.internet.MimeMultipart;
import jakarta.mail.internet.MimePart;
import jakarta.mail.internet.MimeUtility;
import jakarta.mail.util.ByteArrayDataSource;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.Charset;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import org.springframework.core.io.ByteArrayResource;
import org.springframework.mail.SimpleMailMessage;
import org.springframework.mail.javamail.JavaMailSender;
import org.springframework.mail.javamail.MimeMessageHelper;

/** Builds a message from a seed, in any of the ways that Spring and Jakarta Mail offer. The same seed gives the same message. */
final class GeneratedMessage {

    private record Script(String charset, String text) {}

    private static final List<Script> SCRIPTS = List.of(
            new Script("US-ASCII", "Plain text"),
            new Script("ISO-8859-1", "Café Grüße à"),
            new Script("windows-1252", "Œuvre 5€…"),
            new Script("EUC-KR", "요가 영수증"),
            new Script("ISO-2022-JP", "領収書です"),
            new Script("Shift_JIS", "表示ソフト"),
            new Script("GB18030", "欢迎光临"),
            new Script("KOI8-R", "Счёт на оплату"),
            new Script("ISO-8859-7", "Απόδειξη"),
            new Script("UTF-8", "إيصال שלום"),
            new Script("UTF-8", "Café 요가 🧘 नमस्ते"));

    private interface Step {
        void run() throws MessagingException, IOException;
    }

    private final SplittableRandom random;
    private final Script script;
    private final String charset;
    private final String recipient;
    private MimeMessage sent;

    GeneratedMessage(int seed) {
        random = new SplittableRandom(seed);
        script = SCRIPTS.get(seed % SCRIPTS.size());
        charset = pick(script.charset(), "UTF-8");
        recipient = "seed" + seed + "@mail.example";
    }

    private String pick(String... choices) {
        return choices[random.nextInt(choices.length)];
    }

    private void oneOf(Step... steps) throws MessagingException, IOException {
        steps[random.nextInt(steps.length)].run();
    }

    private String text() {
        return script.text()
                + pick("", ", \"Jr.\" (1)", " =?UTF-8?Q?x?=", " 100%0A; a\\b", (" " + script.text()).repeat(9));
    }

    private String body() {
        return text() + pick("", "\n", "\n.\n..dots\nFrom me \r\n\r\n", "\rtab\t\n", " long".repeat(300));
    }

    private String named(String address) {
        return pick("%s <%s>", "\"%s, Jr.\" <%s>", "%2$s (%1$s)", "%2$s").formatted(script.text(), address);
    }

    /** Returns the message that the application can read afterwards. With a {@link SimpleMailMessage}, there is none. */
    Optional<MimeMessage> sendWith(JavaMailSender sender) throws MessagingException, IOException {
        MimeMessage message = sender.createMimeMessage();
        oneOf(
                () -> sender.send(simple()),
                () -> sender.send(prepared -> fillWithHelper(keep(prepared))),
                () -> sender.send(keep(fill(message))),
                () -> sender.send(keep(new MimeMessage(fill(message)))),
                () -> {
                    ByteArrayOutputStream source = new ByteArrayOutputStream();
                    fill(message).writeTo(source);
                    sender.send(keep(sender.createMimeMessage(new ByteArrayInputStream(source.toByteArray()))));
                });
        return Optional.ofNullable(sent);
    }

    private MimeMessage keep(MimeMessage message) {
        sent = message;
        return message;
    }

    private SimpleMailMessage simple() {
        SimpleMailMessage message = new SimpleMailMessage();
        message.setFrom(named("hello@shop.example"));
        message.setReplyTo(named("help@shop.example"));
        message.setTo(named(recipient));
        message.setBcc(named("hidden-" + recipient));
        message.setSubject(text());
        message.setText(body());
        return message;
    }

    private void fillWithHelper(MimeMessage message) throws MessagingException, IOException {
        MimeMessageHelper helper = new MimeMessageHelper(message, random.nextInt(1, 4), pick(charset, charset, null));
        helper.setEncodeFilenames(random.nextBoolean());
        oneOf(() -> helper.setFrom(named("hello@shop.example")), () -> helper.setFrom("hello@shop.example", text()));
        oneOf(() -> helper.setTo(named(recipient)), () -> helper.addTo(recipient, text()));
        oneOf(
                () -> helper.addCc("copy-" + recipient, text()),
                () -> helper.setReplyTo("help@shop.example", text()),
                () -> helper.setPriority(1));
        helper.setSubject(text());
        oneOf(
                () -> helper.setText(body()),
                () -> helper.setText(body(), true),
                () -> helper.setText(body(), "<p>" + body()));
        ByteArrayResource file = new ByteArrayResource(body().getBytes(Charset.forName(charset)));
        oneOf(
                () -> helper.addAttachment(text() + ".txt", file),
                () -> helper.addAttachment(text(), file, "application/pdf"),
                () -> helper.addInline("logo", text() + ".png", file, "image/png"),
                () -> helper.addInline(script.text(), file, "image/png"));
    }

    private MimeMessage fill(MimeMessage message) throws MessagingException, IOException {
        String from = "hello@shop.example";
        oneOf(
                () -> message.setFrom(named(from)),
                () -> message.setFrom(new InternetAddress(named(from))),
                () -> message.setFrom(new InternetAddress(from, text(), charset)),
                () -> message.setHeader("From", named(from)));
        oneOf(
                () -> message.setRecipients(RecipientType.TO, named(recipient)),
                () -> message.addRecipient(RecipientType.CC, new InternetAddress(recipient, text(), charset)),
                () -> message.setRecipients(RecipientType.TO, InternetAddress.parse("Team: " + named(recipient) + ";")),
                () -> message.setHeader("To", named(recipient)));
        oneOf(
                () -> message.setSubject(text()),
                () -> message.setSubject(text(), charset),
                () -> message.setHeader("Subject", headerText()),
                () -> {});
        oneOf(
                () -> message.setSender(new InternetAddress(named("desk@shop.example"))),
                () -> message.setReplyTo(InternetAddress.parse(named("help@shop.example"))),
                () -> {});
        fillPart(message, 0);
        return message;
    }

    private String headerText() throws IOException {
        return pick(text(), MimeUtility.fold(9, text()), MimeUtility.encodeText(text(), charset, pick("B", "Q")));
    }

    private void fillPart(MimePart part, int depth) throws MessagingException, IOException {
        if (depth < 2 && random.nextBoolean()) {
            MimeMultipart parts = new MimeMultipart(pick("mixed", "alternative", "related"));
            parts.setPreamble(pick(null, text()));
            for (int i = 0; i < 2; i++) {
                MimeBodyPart child = new MimeBodyPart();
                fillPart(child, depth + 1);
                parts.addBodyPart(child);
            }
            part.setContent(parts);
        } else {
            fillLeaf(part);
        }
        oneOf(
                () -> part.addHeader("X-Note", headerText()),
                () -> part.addHeaderLine("X-Line: " + headerText()),
                () -> part.setDescription(text()),
                () -> {});
    }

    private void fillLeaf(MimePart part) throws MessagingException, IOException {
        oneOf(
                () -> part.setText(body()),
                () -> part.setText(body(), charset),
                () -> part.setText(body(), charset, "html"),
                () -> part.setContent(body(), "text/html; charset=" + charset),
                () -> part.setDataHandler(new DataHandler(
                        new ByteArrayDataSource(body().getBytes(Charset.forName(charset)), "application/pdf"))),
                () -> part.setDataHandler(new DataHandler(new ByteArrayDataSource(
                        ("Subject: " + text() + "\r\n\r\n" + body()).getBytes(UTF_8), "message/rfc822"))));
        oneOf(
                () -> part.setFileName(text() + ".pdf"),
                () -> part.setFileName(MimeUtility.encodeText(text(), charset, "B")),
                () -> part.setHeader("Content-Disposition", "attachment; filename=\"" + script.text() + "\""),
                () -> {});
        oneOf(() -> part.setHeader("Content-Transfer-Encoding", pick("8bit", "base64", "quoted-printable")), () -> {});
    }
}
