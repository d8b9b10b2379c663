package dev.bookpost.http.studio.pages;

import dev.bookpost.domain.studio.booking.Resource;
import dev.bookpost.domain.studio.booking.ResourceNames;
import dev.bookpost.domain.studio.hours.DayRange;
import dev.bookpost.domain.studio.hours.TimeRules;
import dev.bookpost.domain.studio.refusal.Refusal.Code;
import dev.bookpost.domain.studio.text.Times;
import dev.bookpost.domain.studio.time.Slot;
import dev.bookpost.domain.studio.timetable.WeeklyTime;
import java.time.LocalDate;
import java.time.format.TextStyle;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/** What pages say about a resource's first and last day, and about its weekly times. */
@NullMarked
public record ResourceDays(Page page, Resource resource) {

    /** Returns the days in words, such as "2 March to 6 April", or an empty string if there are none. */
    public String text() {
        DayRange days = resource.ownRules().days();
        LocalDate first = days.first();
        LocalDate last = days.last();
        if (last == null) {
            return first == null || first.isBefore(page.today())
                    ? ""
                    : page.text("days.from", format("day.month", first));
        }
        if (hasEnded()) {
            return page.text("days.ended", format("day.month", last));
        }
        if (first == null) {
            return page.text("until", format("day.month", last));
        }
        return first.equals(last) ? format("day", last) : page.withYear(times().days(first, last), last);
    }

    public boolean hasEnded() {
        return resource.ownRules().hasEnded(page.now());
    }

    /** Tells staff why members cannot book all of a workshop or course, or returns an empty string if nothing is in their way. */
    public String obstacle() {
        TimeRules rules = resource.withoutClosures().ownRules();
        DayRange days = rules.days();
        if (resource.archived() || days.last() == null) {
            return "";
        }
        if (hasEnded()) {
            return page.text("settings.days.ended");
        }
        if (hasNoSession()) {
            return page.text("settings.days.empty");
        }
        boolean isTooFar = lastWeek()
                .flatMap(slot -> rules.objectionTo(slot, page.now()).stream())
                .anyMatch(Code.TOO_FAR_AHEAD::equals);
        return isTooFar && days.first() != null ? page.text("settings.days.far", rules.horizonDays()) : "";
    }

    /** Whether the hours have no session between the first and the last day. */
    public boolean hasNoSession() {
        return resource.ownRules().days().last() != null && lastWeek().findAny().isEmpty();
    }

    private Stream<Slot> lastWeek() {
        TimeRules rules = resource.withoutClosures().ownRules();
        return Stream.iterate(rules.days().last(), day -> day.minusDays(1))
                .limit(7)
                .flatMap(day -> rules.scheduledOn(day).stream());
    }

    /** Says that a day is not open for booking yet, and for a class also when its next session opens. */
    public String notOpenYet(LocalDate day) {
        return resource.scheduledOn(day).stream()
                .filter(session ->
                        resource.isClass() && resource.rules().opensAt(session).isAfter(page.now()))
                .findFirst()
                .map(session -> page.text(
                        "course.NOT_OPEN_YET", times().moment(resource.rules().opensAt(session), page.now())))
                .orElseGet(() -> page.text("resource.ahead"));
    }

    /** Returns the name, with the days if another of these resources has the same name. */
    public String nameAmong(List<Resource> resources) {
        return ResourceNames.namesakes(resource, resources).isEmpty() ? page.text(resource.name()) : nameWithDays();
    }

    /** Returns the name, with the days if it has any. */
    public String nameWithDays() {
        String name = page.text(resource.name());
        return text().isEmpty() ? name : name + " (" + text() + ")";
    }

    /** Returns how many dates a weekly series from this time has. */
    public int weeksFrom(Slot first, int wanted) {
        return resource.ownRules().days().weeksFrom(LocalDate.ofInstant(first.start(), times().zone()), wanted);
    }

    /** Says when a series ends, or returns an empty string if there is no last day. */
    public String seriesEnd() {
        LocalDate last = resource.ownRules().days().last();
        return last == null ? "" : page.text("series.lastDay", format("day", last));
    }

    /** A browser empties a date field that holds anything else, and saving again would then remove the day. */
    public static String inputType(Form form, String field) {
        return "fault.date".equals(form.faults().get(field)) ? "text" : "date";
    }

    private String format(String pattern, LocalDate day) {
        return page.withYear(times().format(pattern, day), day);
    }

    private Times times() {
        return page.times(resource.ownRules().zone());
    }

    public static String weeklyTime(Page page, WeeklyTime time) {
        return time.day().getDisplayName(TextStyle.FULL, page.texts().locale()) + " " + time.time();
    }
}
