/**
 * Sends emails over SMTP and reads bounces over IMAP. Applications pass {@link OAuthTokens} to
 * {@code MailServer.oauth}, and configure everything else on the outbox's builder.
 */
package dev.bookpost.smtp.outbox;
