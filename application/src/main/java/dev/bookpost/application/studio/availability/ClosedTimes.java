package dev.bookpost.application.studio.availability;

import dev.bookpost.domain.Page;
import dev.bookpost.domain.studio.Transaction;
import dev.bookpost.domain.studio.booking.Booking;
import dev.bookpost.domain.studio.booking.BookingRepository.Filter;
import dev.bookpost.domain.studio.booking.Resource;
import dev.bookpost.domain.studio.hours.Closure;
import dev.bookpost.domain.studio.time.Slot;
import java.time.Instant;
import java.time.ZoneId;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import org.jspecify.annotations.NullMarked;

/** Finds the bookings that closures affect. */
@NullMarked
public final class ClosedTimes {
    private static final int PAGE_SIZE = 500;

    private ClosedTimes() {}

    /** Returns the period from the first to the last of these closures, without the part that has passed. */
    public static Optional<Slot> spanning(List<Closure> closures, ZoneId zone, Instant now) {
        List<Closure> upcoming = closures.stream()
                .filter(closure -> !closure.hasEnded(zone, now))
                .toList();
        if (upcoming.isEmpty()) {
            return Optional.empty();
        }
        Instant from = Collections.min(upcoming.stream()
                .map(closure -> closure.from().atZone(zone).toInstant())
                .toList());
        Instant to = Collections.max(upcoming.stream()
                .map(closure -> closure.to().atZone(zone).toInstant())
                .toList());
        Instant start = Collections.max(List.of(from, now));
        return Optional.of(new Slot(start, Collections.max(List.of(to, start.plusSeconds(1)))));
    }

    /** Visits a resource's called-off bookings that overlap a period, of any status, reading a page at a time. */
    public static void forEach(Transaction tx, Resource resource, Slot period, Consumer<Booking> action) {
        Filter filter = new Filter(null, resource.id(), null, period.start(), period.end());

        String cursor = null;
        do {
            Page<Booking> page = tx.bookings().list(filter, new Page.Request(cursor, PAGE_SIZE));
            page.items().stream()
                    .filter(booking -> resource.isCalledOff(booking.slot()))
                    .forEach(action);
            cursor = page.next();
        } while (cursor != null);
    }
}
