package dev.bookpost.http.studio.pages.desk;

import static java.util.Objects.requireNonNullElse;

import dev.bookpost.application.studio.availability.NoShows;
import dev.bookpost.application.studio.timetable.Timetable.Lesson;
import dev.bookpost.application.studio.waitlist.Waitlists.WaitingMember;
import dev.bookpost.domain.studio.booking.Resource;
import dev.bookpost.domain.studio.booking.Visit;
import dev.bookpost.domain.studio.hours.Closure;
import dev.bookpost.domain.studio.hours.TimeRules;
import dev.bookpost.domain.studio.time.Slot;
import dev.bookpost.http.studio.pages.Page;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.stream.Collectors;
import org.jspecify.annotations.NullMarked;

/**
 * One row in the Day page's list of classes: a session, or an old time that still has bookings.
 *
 * @param status the head count, or why there is no class
 */
@NullMarked
public record DayClass(Resource resource, Slot slot, String details, String status, String notes, String tone) {
    private record Time(UUID resourceId, Slot slot) {}

    static List<DayClass> list(Page page, List<Lesson> lessons, List<Visit> visits, List<WaitingMember> waiting) {
        Map<Time, List<Visit>> booked = visits.stream()
                .filter(visit -> visit.resource().isClass())
                .collect(Collectors.groupingBy(
                        visit -> new Time(visit.resource().id(), visit.booking().slot()),
                        LinkedHashMap::new,
                        Collectors.toList()));
        List<DayClass> rows = new ArrayList<>();
        for (Lesson lesson : lessons) {
            List<Visit> own = booked.remove(new Time(lesson.resource().id(), lesson.slot()));
            rows.add(of(page, lesson, requireNonNullElse(own, List.of())));
        }
        booked.forEach((time, own) -> {
            Resource resource = own.getFirst().resource();
            long inLine = waiting.stream()
                    .filter(row -> time.equals(
                            new Time(row.resource().id(), row.entry().slot())))
                    .count();
            rows.add(of(
                    page,
                    new Lesson(
                            resource,
                            time.slot(),
                            resource.requirements().teacher(),
                            own.size(),
                            (int) inLine,
                            false,
                            false),
                    own));
        });
        rows.sort(Comparator.comparing(row -> row.slot().start()));
        return rows;
    }

    private static DayClass of(Page page, Lesson lesson, List<Visit> visits) {
        Resource resource = lesson.resource();
        Slot slot = lesson.slot();
        String details = page.join(
                TimetablePages.teacher(page, lesson),
                resource.place(page.texts().locale()));
        if (lesson.isCancelled() && visits.isEmpty()) {
            return new DayClass(
                    resource, slot, details, TimetablePages.cancelledText(page, lesson), reason(lesson), "off");
        }
        boolean stranded = slot.start().isAfter(page.now())
                && (resource.isCalledOff(slot) || !resource.rules().isScheduled(slot));
        boolean unconfirmed =
                visits.stream().anyMatch(visit -> visit.booking().state().holdUntil() != null);
        String advice = page.text(resource.isCalledOff(slot) ? "schedule.stranded" : "schedule.stays");
        int noShows = noShows(page, visits);
        int booked = NoShows.headCount(visits.size(), noShows, resource.capacity());
        String notes = page.join(
                stranded ? advice : seats(page, lesson, booked, visits.size() - noShows < booked),
                page.text("group.noShows", noShows),
                lesson.waiting() == 0 ? "" : page.text("waitlist.count", lesson.waiting()),
                unconfirmed ? page.text("schedule.waits") : "");
        return new DayClass(
                resource,
                slot,
                details,
                page.text("schedule.places", booked, resource.capacity()),
                notes,
                stranded || unconfirmed ? "wait" : "");
    }

    static int noShows(Page page, List<Visit> visits) {
        return (int) visits.stream()
                .filter(visit -> NoShows.isVacant(visit.booking(), page.now()))
                .count();
    }

    private static String seats(Page page, Lesson lesson, int booked, boolean hasVacantSeat) {
        return page.join(
                lesson.free() == 0 && !hasVacantSeat ? page.text("full") : "",
                lesson.booked() > booked ? page.text("schedule.taken", lesson.booked() - booked) : "");
    }

    private static String reason(Lesson lesson) {
        TimeRules rules = lesson.resource().rules();
        return new ClosureLookup(rules.closures(), rules.zone())
                .covering(lesson.slot())
                .map(Closure::reason)
                .orElse("");
    }

    public boolean isRunning(Instant now) {
        return !tone.equals("off") && !slot.start().isAfter(now) && slot.end().isAfter(now);
    }
}
