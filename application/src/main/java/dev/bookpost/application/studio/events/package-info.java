/**
 * Lets programs follow the changes to bookings. Start at {@link dev.bookpost.application.studio.events.EventFeed}, which
 * serves and trims the feed. {@link dev.bookpost.application.studio.events.WebhookDelivery} is one reader of it, and {@link
 * dev.bookpost.application.studio.events.WebhookMonitor} tells operators how that goes. The events are written where their
 * changes are: search for {@code events().add}.
 */
@NullMarked
package dev.bookpost.application.studio.events;

import org.jspecify.annotations.NullMarked;
