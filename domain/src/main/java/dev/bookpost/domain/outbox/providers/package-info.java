/** What the SMTP and API adapters share: providers' URLs, logins and delivery events. Start with {@code ProviderUrl}. */
package dev.bookpost.domain.outbox.providers;
