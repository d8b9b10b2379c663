/** Posts alerts to a webhook. It is not part of the console. Start at {@code AlertWebhook}. */
@NullMarked
package dev.bookpost.http.outbox.webhook;

import org.jspecify.annotations.NullMarked;
