package dev.bookpost.domain.studio.events;

import dev.bookpost.domain.studio.booking.Booking;
import dev.bookpost.domain.studio.booking.BookingState;
import java.time.Instant;
import java.util.UUID;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** Names something that has changed, so that a program can read it again. It holds no personal data. */
@NullMarked
public record StudioEvent(
        UUID id,
        Type type,
        Instant occurredAt,
        @Nullable UUID bookingId,
        @Nullable UUID resourceId,
        BookingState.@Nullable Status status) {
    /** What to read again: one booking, all bookings of a resource, or everything. */
    public enum Type {
        BOOKING_CREATED,
        BOOKING_UPDATED,
        RESOURCE_UPDATED,
        STUDIO_UPDATED
    }

    public static StudioEvent bookingCreated(Booking booking, Instant now) {
        return about(booking, Type.BOOKING_CREATED, now);
    }

    public static StudioEvent bookingUpdated(Booking booking, Instant now) {
        return about(booking, Type.BOOKING_UPDATED, now);
    }

    public static StudioEvent resourceUpdated(UUID resourceId, Instant now) {
        return new StudioEvent(UUID.randomUUID(), Type.RESOURCE_UPDATED, now, null, resourceId, null);
    }

    public static StudioEvent studioUpdated(Instant now) {
        return new StudioEvent(UUID.randomUUID(), Type.STUDIO_UPDATED, now, null, null, null);
    }

    private static StudioEvent about(Booking booking, Type type, Instant now) {
        return new StudioEvent(
                UUID.randomUUID(),
                type,
                now,
                booking.id(),
                booking.resourceId(),
                booking.state().status());
    }
}
