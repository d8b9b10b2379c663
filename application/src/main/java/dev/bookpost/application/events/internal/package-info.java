/**
 * Lets programs follow the changes to bookings. Start at {@link dev.bookpost.application.events.internal.EventFeed}, which
 * serves and trims the feed. {@link dev.bookpost.application.events.internal.WebhookDelivery} is one reader of it, and {@link
 * dev.bookpost.application.events.internal.WebhookMonitor} tells operators how that goes. The events are written where their
 * changes are: search for {@code addEvent}.
 */
@NullMarked
package dev.bookpost.application.events.internal;

import org.jspecify.annotations.NullMarked;
