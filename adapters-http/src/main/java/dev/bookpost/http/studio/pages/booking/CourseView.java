package dev.bookpost.http.studio.pages.booking;

import dev.bookpost.application.studio.bookingfacts.Course;
import dev.bookpost.domain.studio.booking.Resource;
import dev.bookpost.domain.studio.text.Times;
import dev.bookpost.domain.studio.time.Slot;
import dev.bookpost.domain.studio.timetable.WeeklyTime;
import dev.bookpost.http.studio.pages.Destination;
import dev.bookpost.http.studio.pages.Page;
import dev.bookpost.http.studio.pages.ResourceDays;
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

    /** Returns the upcoming dates with this session's weekly time, as the visitor can book them. It reads the database. */
    public CourseOffer offer() {
        return new CourseOffer(this, page.useCases().courses().dates(course, session, page.member()));
    }

    /** It reads the database if the course has several weekly times. */
    public List<Slot> otherTimes() {
        return page.useCases().courses().otherTimes(course, session, page.member());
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
