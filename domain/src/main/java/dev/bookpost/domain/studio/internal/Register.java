package dev.bookpost.domain.studio.internal;

import dev.bookpost.domain.booking.Booking;
import dev.bookpost.domain.booking.Resource;
import dev.bookpost.domain.booking.Slot;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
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

    /** Whether a session took place, as far as its live bookings and the timetable say. */
    public static boolean tookPlace(Resource resource, Slot slot, List<Booking> bookings, Instant now) {
        return !resource.isCalledOff(slot)
                || bookings.stream().anyMatch(booking -> !ChangePolicy.isCalledOff(booking, resource, now));
    }
}
