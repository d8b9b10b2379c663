/**
 * Sends messages to a mail server. Start at {@code SmtpMailGateway}. {@code SmtpConnectionPool} lends it a connection, and
 * {@code SmtpOutcomes} turns the end of the dialogue into an outcome.
 */
package dev.bookpost.smtp.outbox.client;
