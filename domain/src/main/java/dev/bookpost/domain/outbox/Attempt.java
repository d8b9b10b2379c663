package dev.bookpost.domain.outbox;

import java.time.Instant;

/**
 * One line in the log of a mail.
 *
 * @param at when the mail was claimed for it, or when an unexplained failure ended, by the database's clock
 * @param code see {@link Reply}
 */
public record Attempt(Instant at, int code, String text) {}
