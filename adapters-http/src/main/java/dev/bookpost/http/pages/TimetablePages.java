package dev.bookpost.http.pages;

import dev.bookpost.application.member.Access;
import dev.bookpost.application.timetable.Timetable;
import dev.bookpost.application.timetable.Timetable.Lesson;
import dev.bookpost.domain.booking.Slot;
import io.javalin.config.RoutesConfig;
import io.javalin.http.Context;
import java.time.LocalDate;
import java.util.List;
import java.util.UUID;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** The week's classes. Members book from it, and staff open class lists. */
@NullMarked
record TimetablePages(Pages pages) {
    record View(Page page, LocalDate first, List<Lesson> lessons, List<Timetable.OffScheduleTime> offSchedule) {
        List<LocalDate> days() {
            return first.datesUntil(first.plusWeeks(1)).toList();
        }

        List<Lesson> on(LocalDate day) {
            return lessons.stream()
                    .filter(lesson -> startsOn(lesson.slot(), day))
                    .toList();
        }

        List<Timetable.OffScheduleTime> offScheduleOn(LocalDate day) {
            return offSchedule.stream()
                    .filter(time -> startsOn(time.slot(), day))
                    .toList();
        }

        private boolean startsOn(Slot slot, LocalDate day) {
            return LocalDate.ofInstant(slot.start(), page.studio().zone()).equals(day);
        }

        @Nullable
        String link(Lesson lesson) {
            UUID id = lesson.resource().id();
            Slot slot = lesson.slot();
            if (page.isOfStudio()) {
                return page.base() + ClassListPage.path(id, slot);
            }
            String query =
                    "?start=" + slot.start() + "&minutes=" + slot.length().toMinutes();
            return lesson.bookable() ? page.base() + "/resources/" + id + "/book" + query : null;
        }

        String tone(Lesson lesson) {
            if (!lesson.bookable()) {
                return "off";
            }
            return lesson.free() == 0 ? "wait" : "";
        }

        String teacher(Lesson lesson) {
            return lesson.hasSubstitute() ? page.text("timetable.substitute", lesson.teacher()) : lesson.teacher();
        }

        String seats(Lesson lesson) {
            if (page.isOfStudio()) {
                return page.join(
                        page.text(
                                "timetable.booked",
                                lesson.booked(),
                                lesson.resource().capacity()),
                        lesson.waiting() == 0 ? "" : page.text("waitlist.count", lesson.waiting()),
                        lesson.clashes() ? page.text("timetable.clash") : "");
            }
            if (!lesson.bookable()) {
                return page.text("timetable.unavailable");
            }
            return lesson.free() == 0
                    ? page.join(page.text("full"), page.text("waitlist"))
                    : page.text("seats.left", lesson.free());
        }
    }

    void addTo(RoutesConfig routes) {
        routes.get("/timetable", ctx -> show(ctx, pages.page(ctx)));
        routes.get("/studio/week", ctx -> {
            Page page = pages.page(ctx);
            Access.toRead(pages.member(page));
            show(ctx, page);
        });
    }

    private void show(Context ctx, Page page) {
        LocalDate first = ctx.queryParamAsClass("week", LocalDate.class).getOrDefault(page.today());
        Timetable timetable = pages.useCases().timetable();
        Slot week = Slot.ofDays(first, first.plusWeeks(1), page.studio().zone());
        List<Timetable.OffScheduleTime> offSchedule =
                page.isOfStudio() ? timetable.offScheduleTimes(pages.member(page), week) : List.of();
        pages.render(ctx, "timetable.jte", new View(page, first, timetable.week(first), offSchedule));
    }
}
