package dev.bookpost.spring.internal.sender;

import jakarta.mail.MessagingException;
import jakarta.mail.internet.MimeMessage;
import org.jspecify.annotations.NullMarked;

/** A {@code MessageCustomizer}, whose package depends on this one. */
@FunctionalInterface
@NullMarked
public interface MessageStep {

    void apply(MimeMessage message) throws MessagingException;
}
