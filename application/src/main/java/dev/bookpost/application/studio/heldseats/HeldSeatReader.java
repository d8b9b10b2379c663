package dev.bookpost.application.studio.heldseats;

import dev.bookpost.domain.studio.Transaction;
import dev.bookpost.domain.studio.booking.Booking;
import dev.bookpost.domain.studio.booking.BookingRepository.Filter;
import dev.bookpost.domain.studio.booking.Resource;
import dev.bookpost.domain.studio.heldseats.HeldSeats;
import dev.bookpost.domain.studio.heldseats.SafeSessions;
import dev.bookpost.domain.studio.hours.TimeRules;
import dev.bookpost.domain.studio.time.Slot;
import dev.bookpost.domain.studio.timetable.ScheduleRepository.Successor;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.jspecify.annotations.NullMarked;

/** Reads the {@link HeldSeats} of classes in one transaction, each at most once. */
@NullMarked
public final class HeldSeatReader {
    private final Transaction tx;
    private final Instant now;
    private final Map<UUID, List<Successor>> successors = new HashMap<>();

    public HeldSeatReader(Transaction tx, Instant now) {
        this.tx = tx;
        this.now = now;
    }

    public HeldSeats of(Resource resource) {
        return new HeldSeats(resource, successors.computeIfAbsent(resource.id(), tx.schedules()::successors));
    }

    /** Answers for one class from an edit that has not been saved. */
    public void assume(HeldSeats planned) {
        successors.put(planned.resource().id(), planned.successors());
    }

    /** Returns the starts of the sessions that hold a seat for the booking. It reads nothing unless the class has moved. */
    public List<Instant> startsFor(Booking booking, Resource resource) {
        return HeldSeats.isAtOldTime(booking, resource, now) ? of(resource).startsFor(booking, now) : List.of();
    }

    public SafeSessions safeSessions(Resource resource) {
        return safeSessions(resource, new Filter(null, resource.id(), null, now, null));
    }

    /** Reads only the bookings that can compete with these dates, which are in order. */
    public SafeSessions safeSessionsNear(Resource resource, List<Slot> dates) {
        return safeSessions(
                resource,
                new Filter(null, resource.id(), null, now, dates.getLast().end().plus(TimeRules.LONGEST)));
    }

    private SafeSessions safeSessions(Resource resource, Filter bookings) {
        return SafeSessions.of(
                of(resource), tx.bookings().countLiveByTime(bookings), tx.bookings()::sharedSchedule, now);
    }
}
