/** What the SMTP and API adapters share: providers' URLs, logins and delivery events. Start with {@code ProviderUrl}. */
@NullMarked
package dev.bookpost.domain.outbox.internal.providers;

import org.jspecify.annotations.NullMarked;
