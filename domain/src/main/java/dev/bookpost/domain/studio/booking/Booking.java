package dev.bookpost.domain.studio.booking;

import dev.bookpost.domain.studio.time.Slot;
import java.time.Duration;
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
        int request, int revision, Instant createdAt,
        BookingDetails details) {

    /** Whether it takes its place, now or later. */
    public boolean isAhead(Instant now) {
        return state.isLive() && slot.end().isAfter(now);
    }

    public Booking with(BookingState next) {
        return new Booking(id, resourceId, unit, memberId, note, slot, next, request, revision + 1, createdAt,
                details.withoutOffer());
    }

    public Booking movedTo(int newUnit, Slot newSlot, BookingState next) {
        return new Booking(id, resourceId, newUnit, memberId, note, newSlot, next, request, revision + 1, createdAt,
                newSlot.start().equals(slot.start()) ? details : details.forNewTime());
    }

    /** Units are internal, so this is not a new revision. */
    public Booking onUnit(int newUnit) {
        return new Booking(id, resourceId, newUnit, memberId, note, slot, state, request, revision, createdAt, details);
    }

    /** Whether it has started, has not ended and still takes its place. */
    public boolean isRunning(Instant now) {
        return isAhead(now) && !slot.start().isAfter(now);
    }

    /** Whether staff recorded after its end that it did not take place. Nothing else cancels a booking that has ended. */
    public boolean wasCancelledAfterwards() {
        return state.cancelledBy() == BookingState.Actor.OPERATOR && !state.fixedAt().isBefore(slot.end());
    }

    /** Whether it is a request that was not confirmed in time. */
    public boolean isOverdue(Instant now) {
        return state.holdUntil() != null && !state.holdUntil().isAfter(now);
    }

    /** Details do not appear in calendars, so this is not a new revision. */
    public Booking withDetails(BookingDetails changed) {
        return new Booking(id, resourceId, unit, memberId, note, slot, state, request, revision, createdAt, changed);
    }

    public Booking withNote(String changed) {
        return new Booking(id, resourceId, unit, memberId, changed, slot, state, request, revision, createdAt, details);
    }

    /** Attendance can be recorded from one hour before the start. */
    public boolean takesAttendance(Instant now) {
        return state.status() == BookingState.Status.CONFIRMED && !now.plus(Duration.ofHours(1)).isBefore(slot.start());
    }

    public boolean awaitsDecision() {
        return state.status() == BookingState.Status.PENDING;
    }
}
