package dev.bookpost.application.studio.availability;

import static java.util.Objects.requireNonNullElse;

import dev.bookpost.application.studio.bookingfacts.OwnCourse;
import dev.bookpost.domain.studio.Transactions;
import dev.bookpost.domain.studio.booking.Booking;
import dev.bookpost.domain.studio.booking.Occupancy.FreeSlot;
import dev.bookpost.domain.studio.booking.Resource;
import dev.bookpost.domain.studio.hours.TimeRules;
import dev.bookpost.domain.studio.refusal.Faults;
import dev.bookpost.domain.studio.text.Typed;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneId;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** Lists a resource's free times in a period. */
@NullMarked
public record SlotSearch(Transactions transactions, Clock clock) {

    private static final Duration A_WEEK = Duration.ofDays(7);
    private static final int MOST_DAYS = 62;

    /**
     * The period and the length, as a client sent them.
     *
     * @param from a date or an instant, or null for now
     * @param to an inclusive date or an instant, or null for a week after the start
     * @param minutes null for the shortest length, or for that of the booking to move
     */
    public record Query(
            @Nullable String from,
            @Nullable String to,
            @Nullable Integer minutes) {}

    /** Returns the times for a new booking. */
    public List<FreeSlot> toBook(Resource resource, Query query) {
        return find(resource, query, resource.rules().shortestLength(), null);
    }

    /** Returns the times to which a booking can move, which may overlap its present one. The member's dates of a course are left out. */
    public List<FreeSlot> toMove(Resource resource, Query query, Booking booking) {
        new Faults()
                .unless(booking.resourceId().equals(resource.id()), "forBooking", "fault.booking.elsewhere")
                .refuse();
        Instant now = clock.instant();
        if (!booking.isAhead(now)) {
            return List.of();
        }
        Set<Instant> own = resource.isCourse()
                ? transactions.call(tx ->
                        OwnCourse.read(tx, resource, booking.memberId(), now).startsBesidesSeatOf(tx, booking, now))
                : Set.of();
        return find(
                        resource,
                        query,
                        resource.rules().nearestLength(booking.slot().length()),
                        booking.id())
                .stream()
                .filter(free -> !own.contains(free.slot().start()))
                .toList();
    }

    private List<FreeSlot> find(Resource resource, Query query, int defaultMinutes, @Nullable UUID moving) {
        ZoneId zone = resource.rules().zone();
        Faults faults = new Faults();
        Instant start =
                faults.read("from", query.from(), clock.instant(), "fault.moment", typed -> moment(typed, 0, zone));
        Instant end =
                faults.read("to", query.to(), start.plus(A_WEEK), "fault.moment", typed -> moment(typed, 1, zone));
        int length = requireNonNullElse(query.minutes(), defaultMinutes);
        faults.unless(end.isAfter(start), "to", "fault.end")
                .unless(Duration.between(start, end).toDays() <= MOST_DAYS + 1, "to", "fault.span") // the last too
                .unless(length > 0 && length <= TimeRules.LONGEST.toMinutes(), "minutes", "fault.minutes")
                .refuse();
        LocalDate first = LocalDate.ofInstant(start, zone);
        LocalDate last = LocalDate.ofInstant(end, zone).plusDays(1);
        return transactions
                .call(tx -> tx.bookings().occupancy(resource, resource.rules().days(first, last)))
                .without(moving)
                .freeOn(first, last, length, clock.instant())
                .stream()
                .filter(free -> !free.slot().start().isBefore(start)
                        && free.slot().start().isBefore(end))
                .toList();
    }

    private static Instant moment(String typed, int daysLater, ZoneId zone) {
        return typed.contains("T")
                ? Typed.instant(typed)
                : Typed.day(typed).plusDays(daysLater).atStartOfDay(zone).toInstant();
    }
}
