/**
 * Sends through the APIs of Amazon SES, Resend and Postmark. Start at {@code ApiGateway}. Each provider has a
 * {@code ProviderApi}.
 */
package dev.bookpost.providers.outbox.api;
