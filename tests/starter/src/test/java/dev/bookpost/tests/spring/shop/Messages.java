package dev.bookpost.tests.spring.shop;

import jakarta.mail.MessagingException;
import java.io.IOException;
import java.time.Instant;
import java.util.Date;
import java.util.Random;
import java.util.stream.IntStream;
import org.eclipse.angus.mail.smtp.SMTPMessage;
import org.springframework.core.io.ByteArrayResource;
import org.springframework.mail.SimpleMailMessage;
import org.springframework.mail.javamail.JavaMailSender;
import org.springframework.mail.javamail.MimeMessageHelper;

/** The kinds of messages that applications send. */
public enum Messages {
    SIMPLE((mime, helper) -> {}),
    HTML_AND_TEXT((mime, helper) -> helper.setText("안녕하세요\n.\n..dots\nFrom me ", "<p>안녕하세요</p>")),
    INLINE_IMAGE((mime, helper) -> {
        helper.setText("<img src='cid:logo'>", true);
        helper.addInline("logo", file(300), "image/png");
        helper.addAttachment("영수증 2026.pdf", file(70_000), "application/pdf");
    }),
    SEVERAL_RECIPIENTS((mime, helper) -> {
        helper.setText("Hello");
        helper.addTo("Bob@Mail.example", "밥, Jr.");
        helper.setCc("Team: one@mail.example, two@mail.example;");
        helper.setBcc(new String[] {"hidden@mail.example", "ticket+AbC9@mail.example", "ops@mailhub"});
    }),
    CUSTOM_HEADERS((mime, helper) -> {
        helper.setText("Hello");
        helper.setFrom("App@localhost", "쇼핑몰");
        helper.setReplyTo("help@shop.example");
        helper.setPriority(1);
        mime.setHeader("Message-ID", "<ticket-7@shop.example>");
        mime.setHeader("List-Unsubscribe", "<https://shop.example/u?a=1>");
        mime.addHeader("X-Tag", "one");
        mime.addHeader("X-Tag", "two");
    }),
    OWN_ENVELOPE_SENDER((mime, helper) -> {
        helper.setText("Hello");
        mime.setEnvelopeFrom("Bounce+X1@shop.example");
    }),
    LARGE((mime, helper) -> {
        helper.setText("Hello");
        helper.addAttachment("report.bin", file(5_000_000), "application/octet-stream");
        helper.setBcc(IntStream.range(1, 60).mapToObj(i -> i + "@mail.example").toArray(String[]::new));
    });

    private interface Content {
        void addTo(SMTPMessage mime, MimeMessageHelper helper) throws MessagingException, IOException;
    }

    private final Content content;

    Messages(Content content) {
        this.content = content;
    }

    private static ByteArrayResource file(int bytes) {
        byte[] content = new byte[bytes];
        new Random(1).nextBytes(content);
        return new ByteArrayResource(content);
    }

    void send(JavaMailSender sender, String subject) {
        Date date = Date.from(Instant.parse("2026-01-02T03:04:05Z"));
        if (this == SIMPLE) {
            SimpleMailMessage message = new SimpleMailMessage();
            message.setFrom("Shop <sales@shop.example>");
            message.setTo("ann@mail.example");
            message.setSubject(subject + " 환영해요");
            message.setSentDate(date);
            message.setText("Grüße\n" + "long ".repeat(400));
            sender.send(message);
            return;
        }
        try {
            SMTPMessage mime = new SMTPMessage(sender.createMimeMessage().getSession());
            MimeMessageHelper helper = new MimeMessageHelper(mime, true, "UTF-8");
            helper.setFrom("sales@shop.example");
            helper.setTo("ann@mail.example");
            helper.setSubject(subject);
            helper.setSentDate(date);
            content.addTo(mime, helper);
            sender.send(mime);
        } catch (MessagingException | IOException e) {
            throw new IllegalStateException(e);
        }
    }
}
