package dev.bookpost.http.studio.pages.desk;

import dev.bookpost.application.studio.availability.NoShows;
import dev.bookpost.application.studio.desk.Agenda;
import dev.bookpost.application.studio.waitlist.Waitlists.WaitingMember;
import dev.bookpost.domain.studio.booking.Resource;
import dev.bookpost.domain.studio.booking.Visit;
import dev.bookpost.domain.studio.time.Slot;
import dev.bookpost.http.studio.pages.ClassListLink;
import dev.bookpost.http.studio.pages.Page;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** What the Day page says about one period of a resource that is not a class. */
@NullMarked
public record DayCell(Page page, Agenda agenda, Agenda.Piece piece, List<WaitingMember> waiting) {
    private Resource resource() {
        return agenda.resource();
    }

    private Slot slot() {
        return new Slot(piece.from(), piece.to());
    }

    private Optional<Visit> onlyVisit() {
        return resource().capacity() == 1 && piece.visits().size() == 1
                ? Optional.of(piece.visits().getFirst())
                : Optional.empty();
    }

    public String link() {
        return page.base()
                + onlyVisit()
                        .map(visit -> "/bookings/" + visit.booking().id())
                        .orElseGet(() -> ClassListLink.path(resource().id(), slot()));
    }

    public String title() {
        int booked = NoShows.headCount(
                piece.peak(), DayClass.noShows(page, piece.visits()), resource().capacity());
        return onlyVisit()
                .map(visit -> page.name(visit.member()))
                .orElseGet(() -> page.text("schedule.places", booked, resource().capacity()));
    }

    public String details() {
        long inLine = waiting.stream()
                .filter(row -> row.resource().id().equals(resource().id())
                        && row.entry().slot().overlaps(slot()))
                .count();
        return page.join(
                isStranded() ? page.text("schedule.stranded") : "",
                isOffSchedule() ? page.text("schedule.stays") : "",
                teacher(),
                inLine == 0 ? "" : page.text("waitlist.count", inLine),
                isUnconfirmed() ? page.text("schedule.waits") : "",
                page.length(slot().length().toMinutes()));
    }

    /** The column's heading names the regular teacher. */
    private String teacher() {
        String teacher = agenda.shared().teacherAt(resource(), piece.from());
        return teacher.equalsIgnoreCase(resource().requirements().teacher())
                ? ""
                : page.text("timetable.substitute", teacher);
    }

    public @Nullable String tone() {
        if (isUnconfirmed() || isStranded()) {
            return "wait";
        }
        return isFull() ? "filled" : null;
    }

    public boolean isFull() {
        return resource().capacity() > 1 && piece.peak() >= resource().capacity();
    }

    private boolean isUnconfirmed() {
        return piece.visits().stream().anyMatch(visit -> visit.booking().state().holdUntil() != null);
    }

    private boolean isStranded() {
        return upcomingTimes().anyMatch(resource()::isCalledOff);
    }

    private boolean isOffSchedule() {
        return !isStranded() && !upcomingTimes().allMatch(resource().rules()::isScheduled);
    }

    private Stream<Slot> upcomingTimes() {
        return piece.visits().stream()
                .map(visit -> visit.booking().slot())
                .distinct()
                .filter(slot -> slot.start().isAfter(page.now()));
    }

    public boolean isOutsideHours() {
        return agenda.hours().stream().noneMatch(slot()::overlaps);
    }
}
