package dev.bookpost.application.studio.booking;

import dev.bookpost.application.studio.bookingfacts.BookingFacts;
import dev.bookpost.domain.studio.Transaction;
import dev.bookpost.domain.studio.booking.Booking;
import dev.bookpost.domain.studio.booking.Resource;
import dev.bookpost.domain.studio.hours.DayRange;
import dev.bookpost.domain.studio.hours.TimeRules;
import dev.bookpost.domain.studio.pass.Pass;
import dev.bookpost.domain.studio.time.Slot;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZonedDateTime;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;

/**
 * Makes sure that a visit which the studio's change gives back can still be used. The member must be locked.
 *
 * <p>That applies when the studio cancelled or rejected the booking, closed its time or let the request expire, and
 * when the member cancelled or moved it after a change by the studio. A revoked pass stays revoked.
 */
@NullMarked
public record PassExtension(Transaction tx, Instant now) {
    private static final int MAX_WEEKS = 52;

    /**
     * Extends the booking's pass, if it ends earlier, to the next week in which the same time is ahead and not closed. If the class
     * was postponed, the pass lasts at least until its first session.
     */
    public void keepUsable(Booking booking, Resource resource) {
        for (Pass pass : new BookingFacts(tx).passes(List.of(booking))) {
            LocalDate lastDay = nextChance(booking.slot(), resource.rules());
            if (!pass.revoked() && pass.hasEnded(lastDay)) {
                tx.passLedger()
                        .update(new Pass(
                                pass.id(),
                                pass.memberId(),
                                pass.visits(),
                                pass.remaining(),
                                pass.validFrom(),
                                lastDay,
                                pass.resourceIds(),
                                false));
            }
        }
    }

    private LocalDate nextChance(Slot missed, TimeRules rules) {
        ZonedDateTime start = missed.start().atZone(rules.zone());
        int weeks = 1;
        while (weeks < MAX_WEEKS
                && !isOpen(rules.repeatAt(start.plusWeeks(weeks).toInstant(), missed), rules)) {
            weeks++;
        }
        LocalDate sameTime = start.plusWeeks(weeks).toLocalDate();
        return firstSessionIfPostponed(start.toLocalDate(), rules)
                .filter(sameTime::isBefore)
                .orElse(sameTime);
    }

    private Optional<LocalDate> firstSessionIfPostponed(LocalDate missed, TimeRules rules) {
        DayRange days = rules.days();
        LocalDate first = days.startingFrom(missed);
        if (first.equals(missed)) {
            return Optional.empty();
        }
        return first.datesUntil(first.plusWeeks(MAX_WEEKS))
                .takeWhile(days::includes)
                .filter(day -> rules.scheduledOn(day).stream().anyMatch(slot -> isOpen(slot, rules)))
                .findFirst();
    }

    private boolean isOpen(Slot slot, TimeRules rules) {
        return slot.start().isAfter(now) && !rules.isClosed(slot);
    }
}
