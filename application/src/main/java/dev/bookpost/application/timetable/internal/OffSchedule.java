package dev.bookpost.application.timetable.internal;

import dev.bookpost.application.booking.Bookings.Visit;
import dev.bookpost.domain.Transaction;
import dev.bookpost.domain.booking.BookingRepository.Filter;
import dev.bookpost.domain.booking.Resource;
import dev.bookpost.domain.booking.Slot;
import java.time.Instant;
import java.util.Comparator;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/** Finds the upcoming bookings that no longer fit their resource's hours, start times or lengths. */
@NullMarked
public final class OffSchedule {
    private OffSchedule() {}

    /** The stream is in order of start and reads one time at a time, so consume it inside the transaction. */
    public static Stream<Visit> visits(Transaction tx, Resource resource, Instant now) {
        return tx.bookings().countLiveByTime(new Filter(null, resource.id(), null, now, null)).keySet().stream()
                .filter(slot ->
                        slot.start().isAfter(now) && !resource.ownRules().isScheduled(slot))
                .sorted(Comparator.comparing(Slot::start))
                .flatMap(slot -> visitsAt(tx, resource, slot));
    }

    private static Stream<Visit> visitsAt(Transaction tx, Resource resource, Slot slot) {
        return tx
                .bookings()
                .withMembers(new Filter(null, resource.id(), null, slot.start(), slot.end()))
                .entrySet()
                .stream()
                .filter(row ->
                        row.getKey().state().isLive() && row.getKey().slot().equals(slot))
                .map(row -> new Visit(row.getKey(), resource, row.getValue()));
    }
}
