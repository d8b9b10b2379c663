package dev.bookpost.application.outbox.dispatch;

import dev.bookpost.domain.outbox.Mail;
import org.jspecify.annotations.NullMarked;

/**
 * The result of an attempt, ready to be settled.
 *
 * @param mail the email with its new state
 */
@NullMarked
public record SendResult(ClaimedEmail claim, Mail mail) {}
