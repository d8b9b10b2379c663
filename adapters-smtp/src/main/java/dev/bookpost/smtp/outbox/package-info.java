/**
 * What applications use of the SMTP adapter. Pass {@link OAuthTokens} to {@code MailServer.oauth}, and read an email in a
 * gateway of your own with {@link MessageComposer#read}.
 */
package dev.bookpost.smtp.outbox;
