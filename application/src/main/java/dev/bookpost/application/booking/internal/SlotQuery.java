package dev.bookpost.application.booking.internal;

import static java.util.Objects.requireNonNullElse;

import dev.bookpost.application.booking.Resources;
import dev.bookpost.domain.Faults;
import dev.bookpost.domain.booking.Booking;
import dev.bookpost.domain.booking.Occupancy.FreeSlot;
import dev.bookpost.domain.booking.Resource;
import dev.bookpost.domain.booking.TimeRules;
import dev.bookpost.domain.text.Typed;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneId;
import java.util.List;
import java.util.UUID;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * A request for a resource's free times.
 *
 * @param from a date or an instant, or null for now
 * @param to an inclusive date or an instant, or null for a week after the start
 * @param minutes null for the shortest length, or for that of the booking to move
 */
@NullMarked
public record SlotQuery(UUID resourceId, @Nullable String from, @Nullable String to, @Nullable Integer minutes) {

    private static final Duration A_WEEK = Duration.ofDays(7);
    private static final int MOST_DAYS = 62;

    /** Returns the times for a new booking. */
    public List<FreeSlot> toBook(Resources resources) {
        Resource resource = resources.get(resourceId);
        return find(resources, resource, resource.rules().shortestLength(), null);
    }

    /** Returns the times to which a booking can move, which may overlap its present one. */
    public List<FreeSlot> toMove(Resources resources, Booking booking) {
        Resource resource = resources.get(resourceId);
        new Faults().unless(booking.resourceId().equals(resourceId), "forBooking", "fault.booking.elsewhere").refuse();
        return booking.isAhead(resources.clock().instant())
                ? find(resources, resource, resource.rules().nearestLength(booking.slot().length()), booking.id())
                : List.of();
    }

    private List<FreeSlot> find(Resources resources, Resource resource, int defaultMinutes, @Nullable UUID moving) {
        ZoneId zone = resource.rules().zone();
        Faults faults = new Faults();
        Instant start = faults.read("from", from, resources.clock().instant(), "fault.moment", typed -> moment(typed, 0, zone));
        Instant end = faults.read("to", to, start.plus(A_WEEK), "fault.moment", typed -> moment(typed, 1, zone));
        int length = requireNonNullElse(minutes, defaultMinutes);
        faults.unless(end.isAfter(start), "to", "fault.end")
                .unless(Duration.between(start, end).toDays() <= MOST_DAYS + 1, "to", "fault.span") // the last too
                .unless(length > 0 && length <= TimeRules.LONGEST.toMinutes(), "minutes", "fault.minutes")
                .refuse();
        LocalDate last = LocalDate.ofInstant(end, zone).plusDays(1);
        return resources.freeOn(resource, LocalDate.ofInstant(start, zone), last, length, moving).stream()
                .filter(free -> !free.slot().start().isBefore(start) && free.slot().start().isBefore(end))
                .toList();
    }

    private static Instant moment(String typed, int daysLater, ZoneId zone) {
        return typed.contains("T")
                ? Typed.instant(typed)
                : Typed.day(typed).plusDays(daysLater).atStartOfDay(zone).toInstant();
    }
}
