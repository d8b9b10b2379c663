package dev.bookpost.http.pages;

import dev.bookpost.application.booking.Agenda;
import dev.bookpost.application.booking.Bookings.Visit;
import dev.bookpost.domain.booking.Resource;
import dev.bookpost.domain.booking.Slot;
import dev.bookpost.domain.booking.TimeRules;
import java.time.Instant;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/**
 * One column of the Day page. A column cannot show two things at once, so a class gets a second one while bookings at
 * its old times overlap its sessions.
 *
 * @param offSchedule whether this is such a second column, which shows nothing but those bookings
 */
@NullMarked
record DayColumn(Agenda agenda, boolean offSchedule) {

    static Stream<DayColumn> of(Agenda whole) {
        TimeRules rules = whole.resource().rules();
        if (whole.resource().isClass()) {
            List<Slot> oldTimes = whole.visits().stream()
                    .map(visit -> visit.booking().slot())
                    .distinct()
                    .filter(slot -> !rules.isScheduled(slot))
                    .toList();
            DayColumn current = part(whole, oldTimes, false);
            if (oldTimes.stream().anyMatch(current::hasSessionDuring)) {
                return Stream.of(current, part(whole, oldTimes, true));
            }
        }
        return Stream.of(new DayColumn(whole, false));
    }

    private static DayColumn part(Agenda whole, List<Slot> oldTimes, boolean offSchedule) {
        List<Visit> visits = whole.visits().stream()
                .filter(visit -> oldTimes.contains(visit.booking().slot()) == offSchedule)
                .toList();
        return new DayColumn(
                new Agenda(whole.resource(), visits, whole.day(), whole.now(), whole.shared()), offSchedule);
    }

    private boolean hasSessionDuring(Slot slot) {
        TimeRules rules = resource().rules();
        return agenda.pieces(agenda.day().start(), agenda.day().end()).stream()
                .filter(piece -> piece.kind() == Agenda.Kind.BOOKED || piece.kind() == Agenda.Kind.FREE)
                .map(piece -> rules.withBreak(new Slot(piece.from(), piece.to())))
                .anyMatch(rules.withBreak(slot)::overlaps);
    }

    Resource resource() {
        return agenda.resource();
    }

    /** Is unique on the page. */
    String id() {
        return resource().id() + (offSchedule ? "-old" : "");
    }

    String subtitle(Page page) {
        Resource resource = resource();
        return offSchedule
                ? page.text("schedule.old")
                : page.join(
                        page.text(resource.location()),
                        resource.isClass() ? "" : resource.requirements().teacher());
    }

    List<Agenda.Piece> pieces(Instant from, Instant to) {
        return agenda.pieces(from, to).stream()
                .map(piece -> !offSchedule || piece.kind() == Agenda.Kind.BOOKED
                        ? piece
                        : new Agenda.Piece(Agenda.Kind.NOTHING, piece.from(), piece.to(), List.of(), null))
                .toList();
    }
}
