package dev.bookpost.http.studio.pages.booking;

import dev.bookpost.application.studio.bookingfacts.Course;
import dev.bookpost.domain.studio.booking.Resource;
import dev.bookpost.domain.studio.text.Times;
import dev.bookpost.domain.studio.time.Slot;
import dev.bookpost.domain.studio.timetable.WeeklyTime;
import dev.bookpost.http.studio.pages.Destination;
import dev.bookpost.http.studio.pages.Page;
import dev.bookpost.http.studio.pages.ResourceDays;
import java.time.Instant;
import java.time.LocalDate;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;

/** What pages say about one session's place in its course. */
@NullMarked
public record CourseView(Page page, Course course, Slot session) {

    /** Returns nothing unless the time is a session of a course. */
    public static Optional<CourseView> of(Page page, Resource resource, Slot slot) {
        return Course.at(resource, slot.start()).map(course -> new CourseView(page, course, slot));
    }

    /** Returns a text such as "Date 1 of 6, until 17 February". With several weekly times, it also counts the whole course, as emails do. */
    public String position() {
        int dates = course.datesLike(session).size();
        int all = course.sessions().size();
        LocalDate last = day(course.sessions().getLast());
        String until = page.withYear(times().format("day.month", last), last);
        return dates == all
                ? page.text("course.position", course.numberOf(session), dates, until)
                : page.text("course.position.weekly", course.numberOf(session), dates, until, weeklyTime(session), all);
    }

    /** Returns the offer to book this date and the later ones, if there are any. */
    public Optional<CourseOffer> offerFromHere() {
        return course.numberOf(session) == course.datesLike(session).size()
                ? Optional.empty()
                : offerFrom(session.start());
    }

    /** Returns the offer to book the upcoming dates, unless the member has them all. */
    public Optional<CourseOffer> offerOfOthers() {
        return offerFrom(page.now()).filter(offer -> !offer.isComplete());
    }

    private Optional<CourseOffer> offerFrom(Instant start) {
        List<Slot> dates = course.datesLike(session).stream()
                .filter(date -> !date.start().isBefore(start))
                .toList();
        return dates.isEmpty()
                ? Optional.empty()
                : Optional.of(new CourseOffer(
                        this, page.useCases().courseDates().check(course.resource(), dates, page.member())));
    }

    public List<Slot> otherTimes() {
        return course.otherTimes(session, page.now());
    }

    public String weeklyTime(Slot slot) {
        return ResourceDays.weeklyTime(page, WeeklyTime.of(slot, course.resource()));
    }

    public String link(Slot slot) {
        return page.base() + Destination.choice(course.resource().id(), slot);
    }

    LocalDate day(Slot slot) {
        return LocalDate.ofInstant(slot.start(), times().zone());
    }

    public Times times() {
        return page.times(course.resource().rules().zone());
    }
}
