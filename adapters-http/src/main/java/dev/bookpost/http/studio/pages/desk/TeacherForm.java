package dev.bookpost.http.studio.pages.desk;

import dev.bookpost.application.studio.UseCases;
import dev.bookpost.application.studio.access.Access;
import dev.bookpost.application.studio.timetable.TeacherTimes;
import dev.bookpost.application.studio.timetable.TeacherTimes.OpenTime;
import dev.bookpost.domain.studio.booking.Resource;
import dev.bookpost.domain.studio.member.Member;
import dev.bookpost.domain.studio.refusal.Faults;
import dev.bookpost.domain.studio.text.Typed;
import dev.bookpost.domain.studio.time.Slot;
import dev.bookpost.http.studio.pages.Form;
import dev.bookpost.http.studio.pages.Page;
import dev.bookpost.http.studio.pages.Pages;
import dev.bookpost.http.studio.pages.SavedValues;
import java.util.List;
import java.util.UUID;
import org.jspecify.annotations.NullMarked;

/**
 * The teacher of a class list and, once the class is cancelled, the form that closes their other times.
 *
 * @param name empty if there is no teacher
 */
@NullMarked
public record TeacherForm(String name, List<OpenTime> otherTimes) {
    static final TeacherForm NONE = new TeacherForm("", List.of());

    /** The value of one checkbox. */
    private record Selection(UUID resourceId, Slot period) {
        static Selection parse(String value) {
            String[] parts = value.split("/", 3);
            return new Selection(UUID.fromString(parts[0]), new Slot(Typed.instant(parts[1]), Typed.instant(parts[2])));
        }

        String value() {
            return resourceId + "/" + period.start() + "/" + period.end();
        }
    }

    static TeacherForm of(Pages pages, Member reader, Resource resource, Slot session) {
        UseCases useCases = pages.useCases();
        TeacherTimes times = useCases.teacherTimes();
        return new TeacherForm(
                useCases.timetable().teacher(resource, session),
                reader.role().runsDesk() ? times.besides(reader, resource, session) : List.of());
    }

    public static SavedValues saved(Page page, String teacher) {
        return new SavedValues(page, "teacher").field("teacher", page.text("setting.teacher"), teacher);
    }

    public String value(OpenTime time) {
        return new Selection(time.resource().id(), time.period()).value();
    }

    public boolean isSelected(OpenTime time, Form form) {
        return form.refusal() == null ? time.sameTime() : form.all("time").contains(value(time));
    }

    /** Closes the selected times, and returns how many bookings that cancelled. */
    static int closeTimes(Pages pages, Form form, Resource cancelled, Slot session) {
        Member actor = pages.member(form.page());
        Access.toRunDesk(actor);
        Faults faults = new Faults().unless(!form.all("time").isEmpty(), "time", "fault.times.none");
        List<Selection> selected = faults.read(
                "time",
                form.all("time"),
                List.of(),
                "fault.unreadable",
                all -> all.stream().map(Selection::parse).toList());
        // A substitute may have taken a lesson while the page was open.
        List<Selection> offered = of(pages, actor, cancelled, session).otherTimes().stream()
                .map(time -> new Selection(time.resource().id(), time.period()))
                .toList();
        faults.unless(offered.containsAll(selected), "time", "fault.times.changed")
                .refuse();
        return selected.stream()
                .mapToInt(time -> pages.useCases()
                        .bookings()
                        .cancelAll(actor, time.resourceId(), time.period(), form.typed("reason")))
                .sum();
    }
}
