package dev.bookpost.http.studio.pages.desk;

import dev.bookpost.application.studio.access.Access;
import dev.bookpost.application.studio.desk.Rosters;
import dev.bookpost.application.studio.heldseats.OwnHeldSeats;
import dev.bookpost.application.studio.timetable.Timetable;
import dev.bookpost.application.studio.timetable.Timetable.Lesson;
import dev.bookpost.domain.studio.booking.Booking;
import dev.bookpost.domain.studio.booking.Resource;
import dev.bookpost.domain.studio.booking.SharedSchedule;
import dev.bookpost.domain.studio.booking.Visit;
import dev.bookpost.domain.studio.member.Member;
import dev.bookpost.domain.studio.text.Times;
import dev.bookpost.domain.studio.time.Slot;
import dev.bookpost.http.server.RequestKind;
import dev.bookpost.http.studio.pages.ClassListLink;
import dev.bookpost.http.studio.pages.Destination;
import dev.bookpost.http.studio.pages.Page;
import dev.bookpost.http.studio.pages.Pages;
import io.javalin.config.RoutesConfig;
import io.javalin.http.Context;
import java.time.Instant;
import java.time.LocalDate;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** The week's classes. Members book from it, and staff open class lists. */
@NullMarked
public record TimetablePages(Pages pages) {
    /** One box in a day's column. */
    public record Entry(
            Resource resource,
            Slot slot,
            String teacher,
            String status,
            String tone,
            @Nullable String link) {}

    /** @param linkSuffix ends the query of every link, so that a framed page passes its language on without a cookie */
    public record View(Page page, LocalDate first, List<Entry> entries, String linkSuffix) {

        public String weekLink(int weeksLater) {
            return "?week=" + first.plusWeeks(weeksLater) + linkSuffix;
        }

        public @Nullable String link(Entry entry) {
            return entry.link() == null ? null : entry.link() + linkSuffix;
        }

        public List<LocalDate> days() {
            return first.datesUntil(first.plusWeeks(1)).toList();
        }

        /** Staff also see what has continued from an earlier day. */
        public List<Entry> on(LocalDate day) {
            Slot whole = wholeDay(day);
            return entries.stream()
                    .filter(entry -> entry.slot().overlaps(whole))
                    .filter(entry -> page.isOfStudio() || !beganBefore(day, entry))
                    .sorted(Comparator.comparing(entry -> entry.slot().start()))
                    .toList();
        }

        public String timeOn(LocalDate day, Entry entry) {
            Times times = page.times(page.studio().zone());
            return beganBefore(day, entry)
                    ? page.text("until", times.dayAndClock(entry.slot().end()))
                    : times.span(entry.slot());
        }

        private boolean beganBefore(LocalDate day, Entry entry) {
            return entry.slot().start().isBefore(wholeDay(day).start());
        }

        private Slot wholeDay(LocalDate day) {
            return Slot.ofDays(day, day.plusDays(1), page.studio().zone());
        }
    }

    public void addTo(RoutesConfig routes) {
        routes.get("/timetable", ctx -> show(ctx, pages.page(ctx)));
        routes.get(RequestKind.EMBEDDED_PATH, ctx -> show(ctx, pages.page(ctx)));
        routes.get("/studio/week", ctx -> {
            Page page = pages.page(ctx);
            Access.toRead(pages.member(page));
            show(ctx, page);
        });
    }

    private void show(Context ctx, Page page) {
        LocalDate first = ctx.queryParamAsClass("week", LocalDate.class).getOrDefault(page.today());
        List<Lesson> lessons = pages.useCases().timetable().withCancelled(first, 7);
        List<Entry> entries = page.isOfStudio() ? forStaff(page, first, lessons) : forMember(page, lessons);
        boolean passesLanguage = page.isEmbedded() && ctx.queryParam("language") != null;
        String linkSuffix =
                passesLanguage ? "&language=" + page.texts().locale().getLanguage() : "";
        pages.render(ctx, "timetable.jte", new View(page, first, entries, linkSuffix));
    }

    private List<Entry> forMember(Page page, List<Lesson> lessons) {
        List<Visit> upcoming = page.member().stream()
                .flatMap(member -> pages.useCases().bookings().upcoming(member).stream())
                .toList();
        List<OwnHeldSeats.Seat> held = pages.useCases().ownHeldSeats().among(upcoming);
        return lessons.stream()
                .map(lesson -> upcoming.stream()
                        .map(Visit::booking)
                        .filter(booking -> !lesson.isCancelled()
                                && booking.resourceId().equals(lesson.resource().id())
                                && booking.slot().start().equals(lesson.slot().start()))
                        .findFirst()
                        .map(booking -> ownEntry(page, lesson, booking))
                        .or(() -> heldEntry(page, lesson, held))
                        .orElseGet(() -> forMember(page, lesson)))
                .toList();
    }

    private static Optional<Entry> heldEntry(Page page, Lesson lesson, List<OwnHeldSeats.Seat> held) {
        Resource resource = lesson.resource();
        return held.stream()
                .filter(seat -> seat.booking().resourceId().equals(resource.id())
                        && seat.start().equals(lesson.slot().start()))
                .findFirst()
                .map(seat -> new Entry(
                        resource,
                        lesson.slot(),
                        teacher(page, lesson),
                        page.text("move.held"),
                        "own wait",
                        page.base() + Destination.move(seat.booking(), lesson.slot())));
    }

    private static Entry ownEntry(Page page, Lesson lesson, Booking booking) {
        boolean pending = booking.state().holdUntil() != null;
        return new Entry(
                lesson.resource(),
                lesson.slot(),
                teacher(page, lesson),
                page.text(pending ? "timetable.requested" : "timetable.own"),
                pending ? "own wait" : "own ok",
                page.base() + "/bookings/" + booking.id());
    }

    /** A class's own closure cancels it. One of the whole studio is a holiday. */
    static String cancelledText(Page page, Lesson lesson) {
        return page.text(
                lesson.resource().ownRules().isClosed(lesson.slot()) ? "schedule.cancelled" : "resource.closed");
    }

    private static String cancelledWithReason(Page page, Lesson lesson) {
        return page.join(cancelledText(page, lesson), page.closureReason(lesson.resource(), lesson.slot()));
    }

    static String teacher(Page page, Lesson lesson) {
        return lesson.hasSubstitute() ? page.text("timetable.substitute", lesson.teacher()) : lesson.teacher();
    }

    private static Entry forMember(Page page, Lesson lesson) {
        Slot slot = lesson.slot();
        if (lesson.isCancelled()) {
            return entry(page, lesson, cancelledWithReason(page, lesson), null);
        }
        if (!lesson.bookable()) {
            Instant opens = lesson.resource().ownRules().opensAt(slot);
            String status = opens.isAfter(page.now())
                    ? page.text("home.opens", page.times(page.studio().zone()).moment(opens, page.now()))
                    : page.text(slot.start().isAfter(page.now()) ? "timetable.unavailable" : "resource.over");
            return entry(page, lesson, status, null);
        }
        return entry(
                page,
                lesson,
                lesson.free() == 0
                        ? page.join(page.text("full"), page.text("waitlist"))
                        : page.text("seats.left", lesson.free()),
                page.base() + Destination.choice(lesson.resource().id(), slot));
    }

    private List<Entry> forStaff(Page page, LocalDate first, List<Lesson> lessons) {
        Member reader = pages.member(page);
        Slot week = Slot.ofDays(first, first.plusWeeks(1), page.studio().zone());
        Timetable timetable = pages.useCases().timetable();
        SharedSchedule shared = timetable.sharedSchedule(week);
        List<Entry> offSchedule = timetable.offScheduleTimes(reader, week).stream()
                .map(time -> new Entry(
                        time.resource(),
                        time.slot(),
                        "",
                        time.resource().isCalledOff(time.slot())
                                ? page.text("timetable.offSchedule", time.bookings())
                                : page.join(page.text("schedule.count", time.bookings()), page.text("schedule.stays")),
                        "wait",
                        classLink(page, time.resource(), time.slot())))
                .toList();
        Set<String> flagged = offSchedule.stream().map(Entry::link).collect(Collectors.toSet());
        Stream<Entry> appointments = pages.useCases().rosters().appointments(reader, first).stream()
                .filter(time -> !flagged.contains(classLink(page, time.resource(), time.slot())))
                .map(time -> forStaff(page, time, shared));
        return Stream.of(
                        offSchedule.stream(),
                        lessons.stream()
                                .map(lesson -> forStaff(page, lesson))
                                .filter(entry -> !flagged.contains(entry.link())),
                        appointments)
                .flatMap(Function.identity())
                .toList();
    }

    private static Entry forStaff(Page page, Lesson lesson) {
        String status = lesson.isCancelled()
                ? cancelledWithReason(page, lesson)
                : page.join(
                        page.text(
                                "timetable.booked",
                                lesson.booked(),
                                lesson.resource().capacity()),
                        lesson.free() == 0 ? page.text("full") : "",
                        lesson.waiting() == 0 ? "" : page.text("waitlist.count", lesson.waiting()),
                        lesson.clashes() ? page.text("timetable.clash") : "");
        return entry(page, lesson, status, classLink(page, lesson.resource(), lesson.slot()));
    }

    private static Entry forStaff(Page page, Rosters.Appointment time, SharedSchedule shared) {
        boolean clashes =
                !time.resource().isCalledOff(time.slot()) && shared.clashes(time.resource(), time.slot(), page.now());
        Visit visit = time.visit();
        String who = visit == null ? page.text("schedule.count", time.booked()) : page.name(visit.member());
        return new Entry(
                time.resource(),
                time.slot(),
                shared.teacherAt(time.resource(), time.slot().start()),
                page.join(
                        who,
                        time.pending() ? page.text("schedule.waits") : "",
                        clashes ? page.text("timetable.clash") : ""),
                time.pending() ? "wait" : "private",
                visit == null
                        ? classLink(page, time.resource(), time.slot())
                        : page.base() + "/bookings/" + visit.booking().id());
    }

    private static Entry entry(Page page, Lesson lesson, String status, @Nullable String link) {
        // For staff, amber means that they have something to decide.
        String fullTone = page.isOfStudio() ? "filled" : "wait";
        String tone = lesson.free() == 0 ? fullTone : "";
        return new Entry(
                lesson.resource(),
                lesson.slot(),
                teacher(page, lesson),
                status,
                lesson.bookable() ? tone : "off",
                link);
    }

    private static String classLink(Page page, Resource resource, Slot slot) {
        return page.base() + ClassListLink.path(resource.id(), slot);
    }
}
