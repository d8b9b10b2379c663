package dev.bookpost.application.timetable.internal;

import dev.bookpost.application.timetable.internal.ClassMoves.WeeklyTime;
import dev.bookpost.domain.Transaction;
import dev.bookpost.domain.booking.BookingRepository.Filter;
import dev.bookpost.domain.booking.Resource;
import dev.bookpost.domain.booking.Slot;
import dev.bookpost.domain.studio.internal.ScheduleRepository.Successor;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/**
 * Reads where a class holds seats for the bookings at its old times. Suggested moves come from the same pairs, so
 * accepting one uses the seats that were held.
 *
 * @param booked the number of live bookings at each upcoming start
 */
@NullMarked
record SeatHolds(Resource resource, List<Successor> holds, Map<Instant, Integer> booked, Instant now) {
    static SeatHolds read(Transaction tx, Resource resource, List<Successor> successors, Instant now) {
        Map<Instant, Integer> booked = new HashMap<>();
        tx.bookings()
                .countLiveByTime(new Filter(null, resource.id(), null, now, null))
                .forEach((slot, count) -> booked.merge(slot.start(), count, Integer::sum));
        List<Successor> holds = successors.stream()
                .filter(next -> !next.cancelled() && booked.containsKey(next.oldStart()))
                .filter(next -> resource.ownRules().isScheduled(resource.sessionAt(next.newStart())))
                .toList();
        return new SeatHolds(resource, holds, booked, now);
    }

    /** Returns the time that the dates of one old time have become, unless there are several or two groups would merge. */
    Optional<WeeklyTime> suggestion(List<Slot> dates) {
        List<Instant> starts = dates.stream().flatMap(this::sessionsFor).toList();
        List<WeeklyTime> times = starts.stream()
                .map(start -> WeeklyTime.of(resource.sessionAt(start), resource))
                .distinct()
                .toList();
        return times.size() == 1 && starts.stream().noneMatch(this::isShared)
                ? Optional.of(times.getFirst())
                : Optional.empty();
    }

    /** Whether an open session has room for all bookings of an old date, and holds it for them alone. */
    boolean isSafe(Slot date) {
        return sessionsFor(date)
                .filter(start -> start.isAfter(now) && !resource.rules().isClosed(resource.sessionAt(start)))
                .anyMatch(start -> !isShared(start)
                        && Stream.of(start, date.start())
                                        .distinct()
                                        .mapToInt(time -> booked.getOrDefault(time, 0))
                                        .sum()
                                <= resource.capacity());
    }

    /** A session that keeps its start keeps its bookings, whatever its length. */
    private Stream<Instant> sessionsFor(Slot date) {
        return resource.ownRules().isScheduled(resource.sessionAt(date.start()))
                ? Stream.of(date.start())
                : holds.stream()
                        .filter(hold -> hold.oldStart().equals(date.start()))
                        .map(Successor::newStart);
    }

    private boolean isShared(Instant start) {
        return holds.stream().filter(hold -> hold.newStart().equals(start)).count() > 1;
    }
}
