package dev.bookpost.domain.studio.changepolicy;

import dev.bookpost.domain.studio.booking.Booking;
import dev.bookpost.domain.studio.booking.Resource;
import dev.bookpost.domain.studio.hours.Closure;
import dev.bookpost.domain.studio.hours.TimeRules;
import dev.bookpost.domain.studio.time.Slot;
import java.time.Instant;
import java.time.LocalDate;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Why a booking does not take place, although nobody has cancelled it.
 *
 * @param reason what staff entered for the closure, if anything
 */
@NullMarked
public record CalledOff(Cause cause, @Nullable String reason) {
    /** What the studio changed. */
    public enum Cause {
        /** The resource or the whole studio is closed at that time. */
        CLOSED,
        /** The class was archived, or its timetable no longer has that session. */
        DROPPED
    }

    /** Returns nothing for a booking that takes place, was cancelled or has failed. */
    public static Optional<CalledOff> of(Booking booking, Resource resource, Instant now) {
        if (!booking.state().isLive() || !ChangePolicy.isCalledOff(booking, resource, now)) {
            return Optional.empty();
        }
        TimeRules rules = resource.rules();
        if (rules.isClosed(booking.slot())) {
            return Optional.of(new CalledOff(Cause.CLOSED, closureReason(rules, booking.slot())));
        }
        boolean isOpenOffer = booking.details().offered() && booking.state().holdUntil() != null;
        return isOpenOffer ? Optional.empty() : Optional.of(new CalledOff(Cause.DROPPED, null));
    }

    /** Returns the reason of a closure that prevents this day's bookings of this length. They may run into a later day. */
    public static @Nullable String closureReasonOn(Resource resource, LocalDate day, int minutes) {
        TimeRules rules = resource.atFrontDesk().rules();
        Slot wholeDay = Slot.ofDays(day, day.plusDays(1), rules.zone());
        List<Slot> slotsIfOpen = rules.withOnlyClosures(List.of()).slotsOn(day, minutes, wholeDay.start());
        return (slotsIfOpen.isEmpty() ? List.of(wholeDay) : slotsIfOpen)
                .stream()
                        .map(slot -> closureReason(rules, slot))
                        .filter(Objects::nonNull)
                        .findFirst()
                        .orElse(null);
    }

    /** Returns the first reason that staff gave for a closure in this period. */
    public static @Nullable String closureReason(TimeRules rules, Slot slot) {
        return rules.closures().stream()
                .filter(closure -> rules.withOnlyClosures(List.of(closure)).isClosed(slot))
                .map(Closure::reason)
                .filter(reason -> reason != null && !reason.isBlank())
                .findFirst()
                .orElse(null);
    }
}
