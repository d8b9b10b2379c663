package dev.bookpost.application.studio.lifecycle;

import dev.bookpost.application.studio.bookingfacts.OwnOverlaps;
import dev.bookpost.domain.studio.booking.Occupancy;
import dev.bookpost.domain.studio.booking.Resource;
import dev.bookpost.domain.studio.hours.BookingWindow;
import dev.bookpost.domain.studio.member.Role;
import dev.bookpost.domain.studio.refusal.Refusal.Code;
import dev.bookpost.domain.studio.time.Slot;
import java.time.Instant;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Supplier;
import org.jspecify.annotations.NullMarked;

/**
 * Decides whether a date can be booked. A series, a course, a waitlist and a course's list of dates all ask here, so a page
 * shows what the booking will do. It writes nothing, and needs no lock.
 */
@NullMarked
public record SeatRule(BookingWindow window, Instant now) {
    /**
     * Returns the first rule that a booking would break. {@code SLOT_TAKEN} means that it breaks no other.
     *
     * @param offered the resource as the actor can book it
     * @param ofMember returns why the member could not take a free seat
     */
    public Optional<Code> objectionTo(
            Resource offered, Slot slot, Occupancy occupancy, Supplier<Optional<Code>> ofMember) {
        if (offered.archived()) {
            return Optional.of(Code.WRONG_STATE);
        }
        return offered.rules()
                .objectionTo(slot, now, window)
                .or(ofMember)
                .or(() -> occupancy.isFree(slot, now) ? Optional.empty() : Optional.of(Code.SLOT_TAKEN));
    }

    /**
     * Returns why a member's upcoming bookings rule out another one.
     *
     * @param planned how many bookings of the resource she will have made in addition by then
     */
    public static Optional<Code> objectionFromUpcoming(
            OwnOverlaps ahead, UUID memberId, Role actorRole, Resource resource, Slot slot, int planned) {
        if (ahead.overlapping(memberId, slot).findAny().isPresent()) {
            return Optional.of(Code.ALREADY_BOOKED);
        }
        return !actorRole.runsDesk() && RequestRules.bookingsLeft(ahead.bookingsOf(memberId), resource) <= planned
                ? Optional.of(Code.TOO_MANY_BOOKINGS)
                : Optional.empty();
    }
}
