package dev.bookpost.application.studio.heldseats;

import dev.bookpost.domain.studio.Transaction;
import dev.bookpost.domain.studio.booking.Booking;
import dev.bookpost.domain.studio.booking.Resource;
import dev.bookpost.domain.studio.timetable.ScheduleRepository.Successor;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.jspecify.annotations.NullMarked;

/** Finds the new sessions that hold a seat for a booking at its class's old time. It reads each class at most once. */
@NullMarked
public final class HeldSessions {
    private final Transaction tx;
    private final Instant now;
    private final Map<UUID, List<Successor>> successors = new HashMap<>();

    public HeldSessions(Transaction tx, Instant now) {
        this.tx = tx;
        this.now = now;
    }

    /** Whether this is an upcoming booking of the class, at a time when the class no longer starts. */
    public static boolean isAtOldTime(Booking booking, Resource resource, Instant now) {
        return booking.resourceId().equals(resource.id())
                && resource.isClass()
                && !resource.archived()
                && booking.slot().start().isAfter(now)
                && !booking.details().offered()
                && !resource.hasSessionAt(booking.slot().start());
    }

    /** Returns the starts of the resource's sessions that hold a seat for the booking. */
    public List<Instant> startsFor(Booking booking, Resource resource) {
        if (!booking.state().isLive() || !isAtOldTime(booking, resource, now)) {
            return List.of();
        }
        return successors.computeIfAbsent(resource.id(), tx.schedules()::successors).stream()
                .filter(next -> next.holdsSeatsFor(booking.slot().start(), resource))
                .map(Successor::newStart)
                .filter(start -> !resource.rules().isClosed(resource.sessionAt(start)))
                .toList();
    }
}
