package dev.bookpost.smtp.outbox.mime;

import dev.bookpost.domain.outbox.EmailAddress;
import dev.bookpost.domain.outbox.contents.Envelope;
import jakarta.mail.internet.MimeMessage;
import org.jspecify.annotations.NullMarked;

/** A message with all its headers and signatures, and the recipient for whom it was composed. */
@NullMarked
public record ComposedMessage(MimeMessage message, EmailAddress recipient, Envelope envelope) {}
