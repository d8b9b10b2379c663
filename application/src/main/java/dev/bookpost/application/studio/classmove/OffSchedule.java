package dev.bookpost.application.studio.classmove;

import dev.bookpost.domain.studio.Transaction;
import dev.bookpost.domain.studio.booking.BookingRepository.Filter;
import dev.bookpost.domain.studio.booking.Resource;
import dev.bookpost.domain.studio.booking.Visit;
import dev.bookpost.domain.studio.time.Slot;
import java.time.Instant;
import java.util.Comparator;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/**
 * Finds the upcoming bookings that no longer fit their resource's hours, start times or lengths, or whose class is
 * archived.
 *
 * <p>The settings page lists the first 500.
 */
@NullMarked
public final class OffSchedule {
    private OffSchedule() {}

    /** Counts the bookings of each such time, in order of start. */
    static Map<Slot, Integer> times(Transaction tx, Resource resource, Instant now) {
        Map<Slot, Integer> times =
                new TreeMap<>(Comparator.comparing(Slot::start).thenComparing(Slot::end));
        times.putAll(tx.bookings().countLiveByTime(new Filter(null, resource.id(), null, now, null)));
        times.keySet()
                .removeIf(slot -> !slot.start().isAfter(now)
                        || (resource.ownRules().isScheduled(slot) && !(resource.isClass() && resource.archived())));
        return times;
    }

    public static int count(Transaction tx, Resource resource, Instant now) {
        return times(tx, resource, now).values().stream()
                .mapToInt(Integer::intValue)
                .sum();
    }

    /** The stream is in order of start and reads one time at a time, so consume it inside the transaction. */
    public static Stream<Visit> visits(Transaction tx, Resource resource, Instant now) {
        return times(tx, resource, now).keySet().stream()
                .flatMap(slot -> tx.bookings().liveAt(resource.id(), slot).entrySet().stream())
                .map(row -> new Visit(row.getKey(), resource, row.getValue()));
    }
}
