/**
 * The events that tell programs about changes to bookings, and the ports of their feed and webhook. Start at {@link
 * dev.bookpost.domain.studio.events.StudioEvent}.
 */
@NullMarked
package dev.bookpost.domain.studio.events;

import org.jspecify.annotations.NullMarked;
