package dev.bookpost.domain.studio.changepolicy;

import dev.bookpost.domain.studio.booking.Booking;
import dev.bookpost.domain.studio.booking.BookingState;
import dev.bookpost.domain.studio.booking.Resource;
import dev.bookpost.domain.studio.time.Slot;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;

/** How long staff can correct what happened in a session: who came, and whether it took place. */
@NullMarked
public final class Register {
    private static final Duration OPEN_AFTER_THE_END = Duration.ofDays(7);

    private Register() {}

    public static boolean isOpenForCorrections(Slot session, Instant now) {
        return !session.end().isAfter(now)
                && session.end().plus(OPEN_AFTER_THE_END).isAfter(now);
    }

    /** Whether these bookings, or else the timetable, show a session at exactly this time. */
    public static boolean isSession(Resource resource, Slot slot, List<Booking> bookings) {
        return bookings.stream().anyMatch(booking -> booking.slot().equals(slot))
                || (!resource.archived() && resource.ownRules().isScheduled(slot));
    }

    /** Whether a session took place, as far as its bookings and the timetable say. */
    public static boolean tookPlace(Resource resource, Slot slot, List<Booking> bookings, Instant now) {
        return !resource.isCalledOff(slot)
                || bookings.stream()
                        .anyMatch(booking ->
                                booking.state().isLive() && !ChangePolicy.isCalledOff(booking, resource, now));
    }

    /**
     * Whether staff can say that someone came. A closure does not record when it was added: for example, the studio may have closed
     * for the day after the morning's class. So it rules out only a session that was cancelled by itself, or in which the studio has
     * cancelled or excused a booking.
     *
     * @param bookings those at exactly this time, in any status
     */
    public static boolean mayHaveTakenPlace(Resource resource, Slot slot, List<Booking> bookings, Instant now) {
        boolean wasCancelled = !resource.reopened(slot).equals(resource)
                || bookings.stream()
                        .anyMatch(booking -> isExcusedWithoutMark(booking)
                                || booking.state().cancelledBy() == BookingState.Actor.OPERATOR);
        return tookPlace(resource, slot, bookings, now)
                || (!wasCancelled && !resource.withoutClosures().isCalledOff(slot));
    }

    /** Excusing a late cancellation or a no-show says nothing about the session. */
    private static boolean isExcusedWithoutMark(Booking booking) {
        return booking.details().waived()
                && booking.state().isLive()
                && booking.details().attendance() == null;
    }

    /**
     * Returns the part of a session that can be closed without calling off the bookings that overlap it, if there is one. For example,
     * that is 10:00 to 10:30 if the session lasts until 11:00 and another booking starts at 10:30.
     */
    public static Optional<Slot> partToClose(Slot session, List<Booking> overlapping) {
        Instant start = session.start();
        Instant end = session.end();
        for (Booking booking : overlapping) {
            Slot other = booking.slot();
            if (!booking.state().isLive() && !booking.details().cancelledLate()) {
                continue;
            }
            if (other.start().isAfter(session.start())) {
                end = Collections.min(List.of(end, other.start()));
            } else {
                start = Collections.max(List.of(start, other.end()));
            }
        }
        return start.isBefore(end) ? Optional.of(new Slot(start, end)) : Optional.empty();
    }

    /**
     * Whether a booking of this resource can still be charged to a pass. That is possible until seven days after its last day, because
     * staff can add someone to a session for that long.
     */
    public static boolean canStillCharge(Resource resource, Instant now) {
        return !resource.ownRules().hasEnded(now.minus(OPEN_AFTER_THE_END));
    }

    /** Whether a late cancellation still uses its member's visit. */
    public static boolean isChargedAsLate(Booking booking) {
        return booking.details().cancelledLate()
                && booking.details().passId() != null
                && !booking.details().waived();
    }
}
