package dev.bookpost.http.pages;

import dev.bookpost.application.attendance.AttendanceRegister;
import dev.bookpost.application.booking.Bookings;
import dev.bookpost.application.booking.Bookings.Visit;
import dev.bookpost.application.booking.internal.NoShows;
import dev.bookpost.application.timetable.internal.Rosters;
import dev.bookpost.application.waitlist.Waitlists;
import dev.bookpost.domain.Refusal;
import dev.bookpost.domain.Refusal.Code;
import dev.bookpost.domain.booking.Attendance;
import dev.bookpost.domain.booking.Booking;
import dev.bookpost.domain.booking.BookingRepository.Filter;
import dev.bookpost.domain.booking.BookingWindow;
import dev.bookpost.domain.booking.Closure;
import dev.bookpost.domain.booking.Resource;
import dev.bookpost.domain.booking.Slot;
import dev.bookpost.domain.booking.Studio;
import dev.bookpost.domain.booking.TimeRules;
import dev.bookpost.domain.member.Member;
import dev.bookpost.domain.pass.Pass;
import dev.bookpost.domain.pass.PassLedger;
import dev.bookpost.domain.studio.internal.ChangePolicy;
import dev.bookpost.domain.studio.internal.Register;
import dev.bookpost.domain.text.Typed;
import dev.bookpost.http.UseCases;
import dev.bookpost.http.pages.BookingPages.Booked;
import io.javalin.config.RoutesConfig;
import io.javalin.http.Context;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** The bookings of a class or a period, with attendance, the waitlist, a substitute and cancellation. */
@NullMarked
record ClassListPage(Pages pages) {
    /** A day on which the clocks go back. Teachers and waitlists are not shown for longer periods. */
    private static final Duration LONGEST_DAY = Duration.ofHours(25);

    private static final int MAX_QUERY = 254;

    /** A booking, and the pass that it is charged to. */
    record Row(Booked booked, PassLedger.@Nullable Balance balance) {
        boolean isRunningOut() {
            return balance != null
                    && balance.runningOut()
                    && booked.booking().state().isLive();
        }

        String balanceText() {
            Page page = booked.page();
            if (balance == null) {
                return "";
            }
            Pass pass = balance.pass();
            return page.join(
                    pass.describe(page.texts(), page.today()),
                    pass.validUntil() == null || !isRunningOut()
                            ? ""
                            : page.text("until", booked.times().format("day.month", pass.validUntil())));
        }
    }

    /** {@code closedBookings} counts the bookings that are called off and have yet to be cancelled. */
    record View(
            DeskForm desk,
            @Nullable Resource resource,
            Slot span,
            Rosters.Roster roster,
            int closedBookings,
            Rosters.Seating seating,
            List<Row> rows,
            List<Waitlists.WaitingMember> waiting,
            TeacherForm teacher) {
        Form form() {
            return desk.form();
        }

        String path() {
            return ClassListPage.path(resource == null ? null : resource.id(), span);
        }

        String link() {
            return form().page().base() + path();
        }

        Filter filter() {
            return Reach.of(resource == null ? null : resource.id(), span);
        }

        /** A period of all resources is opened from a closure of the studio, which covers all of it. */
        boolean isCalledOff(Slot slot) {
            return resource == null || resource.isCalledOff(slot);
        }

        String calledOffTitle() {
            boolean dropped =
                    resource != null && resource.isClass() && closure().isEmpty();
            return form().page().text(dropped ? "group.dropped" : "group.closed");
        }

        String headCount() {
            Page page = form().page();
            if (resource == null || !(isOneSession() || isOneTime())) {
                return page.join(page.text("schedule.count", roster.booked()), waitingText(waiting.size()));
            }
            int overlapping = roster.booked() - roster.atThisTime();
            long inLine = waiting.stream()
                    .filter(row -> row.entry().slot().equals(span))
                    .count();
            return page.join(
                    page.text(
                            "timetable.booked",
                            NoShows.headCount(roster.atThisTime(), seating.noShows(), resource.capacity()),
                            resource.capacity()),
                    page.text("group.noShows", seating.noShows()),
                    waitingText(inLine),
                    seating.held() == 0 || closure().isPresent() ? "" : page.text("group.held", seating.held()),
                    overlapping <= 0 ? "" : page.text("group.overlapping", overlapping));
        }

        private String waitingText(long people) {
            return people == 0 ? "" : form().page().text("waitlist.count", people);
        }

        /** Whether this is one session of a class, at its current time or an earlier one. */
        private boolean isOneSession() {
            return resource != null
                    && resource.isClass()
                    && (roster.atThisTime() > 0
                            || span.length().toMinutes() == resource.rules().shortestLength());
        }

        private boolean isOneTime() {
            return resource != null
                    && !rows.isEmpty()
                    && rows.stream()
                            .allMatch(row -> row.booked().booking().slot().equals(span));
        }

        /** Returns the closure that this whole period lies in. */
        Optional<Closure> closure() {
            Studio studio = form().page().studio();
            return (resource == null
                            ? new ClosureLookup(studio.closures(), studio.zone())
                            : new ClosureLookup(
                                    resource.rules().closures(),
                                    resource.rules().zone()))
                    .covering(span);
        }

        /** Whether some of these bookings are at an old time of their class, so that they can be moved together. */
        boolean wasRescheduled() {
            Page page = form().page();
            if (resource == null || !resource.isClass() || resource.archived() || !page.isForOperator()) {
                return false;
            }
            TimeRules rules = resource.rules();
            return rows.stream()
                    .map(row -> row.booked().booking())
                    .filter(booking -> booking.state().isLive())
                    .map(Booking::slot)
                    .distinct()
                    .anyMatch(slot ->
                            slot.start().isAfter(page.now()) && !rules.isScheduled(slot) && !rules.isClosed(slot));
        }

        /** Whether the page shows exactly one date of one resource that the visitor can still change. */
        boolean isOpenLesson() {
            return resource != null
                    && !resource.archived()
                    && form().page().runsDesk()
                    && resource.rules()
                            .objectionTo(span, form().page().now(), BookingWindow.OVERRIDDEN)
                            .isEmpty();
        }

        boolean isOver() {
            return !span.end().isAfter(form().page().now());
        }

        private List<Booking> liveBookings() {
            return rows.stream()
                    .map(row -> row.booked().booking())
                    .filter(booking ->
                            booking.state().isLive() && booking.slot().equals(span))
                    .toList();
        }

        /** Whether a closure has cancelled this time. One that was added after the class had taken place has not. */
        boolean isCancelled() {
            return closure().isPresent()
                    && closedBookings == 0
                    && (resource == null
                            || !Register.tookPlace(
                                    resource,
                                    span,
                                    liveBookings(),
                                    form().page().now()));
        }

        /** Whether the visitor can still add someone who came, or say that the session did not take place. */
        boolean takesCorrections() {
            Page page = form().page();
            return resource != null
                    && page.runsDesk()
                    && Register.isOpenForCorrections(span, page.now())
                    && Register.isSession(resource, span, liveBookings())
                    && Register.tookPlace(resource, span, liveBookings(), page.now());
        }

        /** A correction that was refused comes back with what was typed, although it can no longer be made. */
        private boolean wasRefused(String action) {
            return resource != null
                    && isOver()
                    && form().page().runsDesk()
                    && form().refusal() != null
                    && form().typed("action").equals(action);
        }

        boolean offersAdding() {
            return isOpenLesson() || takesCorrections() || wasRefused("add");
        }

        boolean offersCancellingAfterwards() {
            return takesCorrections() || canReturnVisit() || wasRefused("");
        }

        /** A closure that was added after the session has not returned the visit of a late cancellation. */
        private boolean canReturnVisit() {
            Page page = form().page();
            return resource != null
                    && page.runsDesk()
                    && Register.isOpenForCorrections(span, page.now())
                    && rows.stream()
                            .map(row -> row.booked().booking())
                            .anyMatch(booking -> booking.slot().equals(span) && Register.isChargedAsLate(booking));
        }

        boolean hasAttendees() {
            return liveBookings().stream().anyMatch(ChangePolicy::isAttended);
        }

        /** Returns the key of the text on the button that adds someone. */
        String addKey() {
            if (isOver()) {
                return "group.add.present";
            }
            return seating.isFull() ? "waitlist.add" : "group.add";
        }

        boolean canCancel() {
            return isOpenLesson()
                    || (roster.ahead() > closedBookings && form().page().runsDesk());
        }

        boolean includesSingleVisit() {
            return resource != null && resource.requirements().pass() && !seating.isFull() && !form().has("weekly");
        }

        /** Whether there is a seat, or else an open waitlist. */
        boolean takesNames() {
            return !seating.isFull()
                    || (resource != null
                            && resource.rules()
                                    .objectionTo(span, form().page().now())
                                    .isEmpty());
        }

        boolean addsToWaitlist() {
            return seating.isFull() && !form().has("weekly") && !isOver();
        }

        String startValue() {
            return new LocalTimeField("start", form().page().studio().zone()).write(span.start());
        }
    }

    static String path(@Nullable UUID resourceId, Slot span) {
        return "/studio/bookings?" + (resourceId == null ? "" : "resource=" + resourceId + "&") + "from=" + span.start()
                + "&to=" + span.end();
    }

    void addTo(RoutesConfig routes) {
        new FormRoute(pages, "group.jte", this::view, this::submit).addTo(routes, "/studio/bookings");
    }

    private View view(Context ctx, Form form) {
        UseCases useCases = pages.useCases();
        Member reader = pages.member(form.page());
        UUID id = ctx.queryParamAsClass("resource", UUID.class).getOrNull();
        Resource resource = id == null ? null : useCases.resources().get(id);
        Slot span = span(ctx);
        Filter filter = new Filter(null, id, null, span.start(), span.end());
        Rosters.Roster roster = pages.factory().rosters().read(reader, filter, ctx.queryParam("cursor"));
        boolean oneDay = span.length().compareTo(LONGEST_DAY) <= 0;
        Optional<Resource> single = Optional.ofNullable(oneDay ? resource : null);
        DeskForm desk = new DeskForm(useCases, reader, form);
        int closedBookings = pages.factory().closedBookings().count(reader, id, span);
        Rosters.Seating seating = single.map(one -> pages.factory().rosters().seating(reader, one, span))
                .orElse(Rosters.Seating.UNKNOWN);
        List<Row> rows = rows(form, reader, roster.visits());
        List<Waitlists.WaitingMember> waiting = oneDay ? useCases.waitlists().list(reader, filter) : List.of();
        TeacherForm teacher =
                single.map(one -> TeacherForm.of(pages, reader, one, span)).orElse(TeacherForm.NONE);
        return new View(desk, resource, span, roster, closedBookings, seating, rows, waiting, teacher);
    }

    private List<Row> rows(Form form, Member reader, List<Visit> visits) {
        List<UUID> passIds = visits.stream()
                .map(visit -> visit.booking().details().passId())
                .filter(Objects::nonNull)
                .toList();
        Map<UUID, PassLedger.Balance> balances =
                pages.useCases().passes().balances(reader, passIds, form.page().now());
        return visits.stream()
                .map(visit -> {
                    UUID passId = visit.booking().details().passId();
                    return new Row(
                            Booked.of(pages, form, visit, List.of()), passId == null ? null : balances.get(passId));
                })
                .toList();
    }

    private static Slot span(Context ctx) {
        Instant from = ctx.queryParamAsClass("from", Instant.class).get();
        Instant to = ctx.queryParamAsClass("to", Instant.class)
                .check(end -> Duration.between(from, end).toSeconds() > 0, "fault.end")
                .get();
        return new Slot(from, to);
    }

    private String submit(Context ctx, Form form) {
        UseCases useCases = pages.useCases();
        Member actor = pages.member(form.page());
        var resource = ctx.queryParamAsClass("resource", UUID.class);
        Slot span = span(ctx);
        String here = path(resource.getOrNull(), span);
        return switch (form.typed("action")) {
            case "add" -> add(new DeskForm(useCases, actor, form), resource.get(), span);
            case "attendance" -> {
                Booking booking = recordAttendance(pages, form, form.id("booking"));
                String cursor = ctx.queryParam("cursor");
                yield here + (cursor == null ? "" : "&cursor=" + Pages.encode(cursor)) + "#booking-" + booking.id();
            }
            case "leave" -> {
                useCases.waitlists().leave(actor, form.id("entry"));
                yield here + "&done=left";
            }
            case "substitute" -> {
                useCases.timetable().substitute(actor, resource.get(), span, form.typed("teacher"));
                yield here + "&done=saved";
            }
            case "closeTimes" -> {
                int cancelled =
                        TeacherForm.closeTimes(pages, form, useCases.resources().get(resource.get()), span);
                yield here + "&done=timesClosed" + (cancelled == 0 ? "" : "&cancelled=" + cancelled);
            }
            case "cancelClosed" ->
                here + "&cancelled="
                        + pages.factory()
                                .closedBookings()
                                .cancel(actor, resource.getOrNull(), span, form.typed("reason"));
            case "" -> {
                int cancelled = cancel(actor, resource.getOrNull(), span, form);
                yield here + (cancelled == 0 && form.has("empty") ? "&done=closed" : "&cancelled=" + cancelled);
            }
            default -> throw new Refusal(Code.INVALID_REQUEST);
        };
    }
    /** A form that was opened during the session and sent after it is a correction too. */
    private int cancel(Member actor, @Nullable UUID resourceId, Slot span, Form form) {
        Bookings bookings = pages.useCases().bookings();
        return resourceId == null || span.end().isAfter(form.page().now())
                ? bookings.cancelAll(actor, resourceId, span, form.typed("reason"))
                : bookings.cancelAfterwards(actor, resourceId, span, form.typed("reason"));
    }

    /** A name that is not exact is a search, not a mistake: the page comes back with the members that match. */
    private static String add(DeskForm desk, UUID resourceId, Slot span) {
        Form form = desk.form();
        String here = path(resourceId, span);
        if (desk.isAboutOnePerson()) {
            if (!desk.isCorrection(span)) {
                return desk.submit(resourceId, booking -> here + "&done=added");
            }
            desk.addAttendee(resourceId, span);
            return here + "&done=attended";
        }
        String who = Typed.line(form.typed("who"), MAX_QUERY)
                .orElseThrow(() -> new Refusal(Map.of("who", "fault.who.missing")));
        return here + "&who=" + Pages.encode(who) + (form.has("weekly") ? "&weekly=1" : "");
    }

    /** Handles the attendance buttons, which the booking page has too. */
    static Booking recordAttendance(Pages pages, Form form, UUID id) {
        AttendanceRegister register = pages.useCases().attendance();
        Member actor = pages.member(form.page());
        return switch (form.typed("mark")) {
            case "PRESENT", "NO_SHOW" -> register.mark(actor, id, Attendance.valueOf(form.typed("mark")));
            case "clear" -> register.mark(actor, id, null);
            case "waive" -> register.waive(actor, id);
            default -> throw new Refusal(Code.INVALID_REQUEST);
        };
    }
}
