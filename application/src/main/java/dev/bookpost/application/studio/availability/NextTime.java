package dev.bookpost.application.studio.availability;

import dev.bookpost.domain.studio.booking.Occupancy;
import dev.bookpost.domain.studio.booking.Occupancy.FreeSlot;
import dev.bookpost.domain.studio.booking.Resource;
import dev.bookpost.domain.studio.hours.TimeRules;
import dev.bookpost.domain.studio.refusal.Refusal.Code;
import dev.bookpost.domain.studio.time.Slot;
import java.time.Instant;
import java.time.LocalDate;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;

/** What a visitor can do next with a resource: book a time, wait for a full one, or come back when booking opens. */
@NullMarked
public sealed interface NextTime {

    /** The first time that has a seat. */
    record Free(FreeSlot time) implements NextTime {}

    /** Nothing is free, and this is the first time that has a waitlist to join. */
    record Full(Slot slot) implements NextTime {}

    /** The first session is too far ahead to be booked until this moment. */
    record Opens(Instant at) implements NextTime {}

    /** Nothing can be booked or waited for. */
    record None() implements NextTime {}

    /** How many open days are searched. */
    int DAYS = 31;

    /** Returns the days whose bookings {@link #of} needs. */
    static List<LocalDate> daysToSearch(Resource resource, Instant now) {
        return resource.rules().daysToSearch(now, DAYS, now);
    }

    /** Only a resource with several seats is shown as full, as on its own page. */
    static NextTime of(Occupancy occupancy, Instant now) {
        Resource resource = occupancy.resource();
        int minutes = resource.rules().shortestLength();
        Optional<NextTime> full = Optional.empty();
        for (LocalDate day : daysToSearch(resource, now)) {
            for (FreeSlot time : occupancy.timesOn(day, day.plusDays(1), minutes, now)) {
                if (time.places() > 0) {
                    return new Free(time);
                }
                if (full.isEmpty() && resource.capacity() > 1) {
                    full = Optional.of(new Full(time.slot()));
                }
            }
        }
        return full.orElseGet(() -> withoutBookableTime(resource, now));
    }

    private static NextTime withoutBookableTime(Resource resource, Instant now) {
        TimeRules rules = resource.rules();
        return daysToSearch(resource.atFrontDesk(), now).stream()
                .flatMap(day -> rules.scheduledOn(day).stream())
                .dropWhile(slot -> rules.objectionTo(slot, now).equals(Optional.of(Code.TOO_SOON)))
                .findFirst()
                .filter(slot -> rules.opensAt(slot).isAfter(now))
                .<NextTime>map(slot -> new Opens(rules.opensAt(slot)))
                .orElseGet(None::new);
    }
}
