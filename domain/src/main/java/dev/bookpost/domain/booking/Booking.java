package dev.bookpost.domain.booking;

import java.time.Instant;
import java.util.UUID;

/**
 * One place of a resource, taken by a member for a while.
 *
 * @param unit which of the places
 * @param request tells whether the same request is made again
 * @param revision counts the changes; the calendar entry carries it
 */
public record Booking(
        UUID id, UUID resourceId, int unit, UUID memberId, String note, Slot slot, BookingState state,
        int request, int revision, Instant createdAt) {

    /** Whether it takes its place, now or later. */
    public boolean isAhead(Instant now) {
        return state.isLive() && slot.end().isAfter(now);
    }

    public Booking with(BookingState next) {
        return new Booking(id, resourceId, unit, memberId, note, slot, next, request, revision + 1, createdAt);
    }

    public Booking movedTo(int newUnit, Slot newSlot, BookingState next) {
        return new Booking(id, resourceId, newUnit, memberId, note, newSlot, next, request, revision + 1, createdAt);
    }

    /** Units are internal, so this is not a new revision. */
    public Booking onUnit(int newUnit) {
        return new Booking(id, resourceId, newUnit, memberId, note, slot, state, request, revision, createdAt);
    }

    /** Whether it has started, has not ended and still takes its place. */
    public boolean isRunning(Instant now) {
        return isAhead(now) && !slot.start().isAfter(now);
    }

    /** Whether it is a request that was not confirmed in time. */
    public boolean isOverdue(Instant now) {
        return state.holdUntil() != null && !state.holdUntil().isAfter(now);
    }
}
