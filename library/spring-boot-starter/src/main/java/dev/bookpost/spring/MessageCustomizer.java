package dev.bookpost.spring;

import jakarta.mail.MessagingException;
import jakarta.mail.internet.MimeMessage;
import org.jspecify.annotations.NullMarked;

/**
 * Changes each message that {@code JavaMailSender} queues, before its {@code X-Bookpost-} headers are read. So you can give options to emails
 * that a library composes. Declare any number of beans of this type; they run in their {@code @Order}, on the thread that sends.
 *
 * {@snippet :
 * @Bean
 * MessageCustomizer resetLinks() {
 *     return message -> {
 *         if ("Reset your password".equals(message.getSubject())) {
 *             message.setHeader("X-Bookpost-Sensitive", "true");
 *         }
 *     };
 * }
 * }
 */
@FunctionalInterface
@NullMarked
public interface MessageCustomizer {

    /**
     * Changes the caller's own message. Use {@code setHeader} and not {@code addHeader}, because one message can be sent twice.
     *
     * @throws MessagingException to refuse this message, for which {@code send} then throws
     */
    void customize(MimeMessage message) throws MessagingException;
}
