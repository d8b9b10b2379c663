package dev.bookpost.spring;

import dev.bookpost.outbox.OutgoingEmail;
import jakarta.mail.MessagingException;
import jakarta.mail.internet.MimeMessage;
import java.io.IOException;
import java.io.InputStream;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.springframework.dao.DataAccessException;
import org.springframework.mail.MailParseException;
import org.springframework.mail.MailSendException;
import org.springframework.mail.SimpleMailMessage;
import org.springframework.mail.javamail.JavaMailSender;
import org.springframework.mail.javamail.JavaMailSenderImpl;
import org.springframework.mail.javamail.MimeMailMessage;

/**
 * Enqueues messages instead of sending them. It does not extend {@link JavaMailSenderImpl}, because Spring Boot would
 * then report the application as down during every mail server outage.
 */
@NullMarked
final class OutboxMailSender implements JavaMailSender {

    private final JavaMailSenderImpl messages = new JavaMailSenderImpl();
    private final TransactionalOutbox outbox;

    OutboxMailSender(TransactionalOutbox outbox, SpringMailProperties mail) {
        this.outbox = outbox;
        messages.setDefaultEncoding(mail.defaultEncoding());
        messages.getJavaMailProperties().putAll(mail.properties());
        // Otherwise Jakarta Mail looks up this machine's name for a Message-ID that is replaced anyway.
        messages.getJavaMailProperties().putIfAbsent("mail.host", "localhost");
    }

    @Override
    public MimeMessage createMimeMessage() {
        return messages.createMimeMessage();
    }

    @Override
    public MimeMessage createMimeMessage(InputStream content) {
        return messages.createMimeMessage(content);
    }

    @Override
    public void send(SimpleMailMessage... simpleMessages) {
        send(Stream.of(simpleMessages).map(this::toMime).toArray(MimeMessage[]::new));
    }

    private MimeMessage toMime(SimpleMailMessage simple) {
        MimeMailMessage message = new MimeMailMessage(createMimeMessage());
        simple.copyTo(message);
        return message.getMimeMessage();
    }

    @Override
    public void send(MimeMessage... mimeMessages) {
        try {
            List<OutgoingEmail> emails = new ArrayList<>();
            for (MimeMessage message : mimeMessages) {
                emails.addAll(OutgoingEmail.copiesOf(message));
            }
            outbox.enqueueInCurrentOrNewTransaction(emails);
        } catch (IOException | MessagingException | IllegalArgumentException e) {
            throw new MailParseException("Could not enqueue the message: " + e.getMessage(), e);
        } catch (DataAccessException e) {
            throw new MailSendException("Could not store the message in the outbox", e);
        }
    }
}
