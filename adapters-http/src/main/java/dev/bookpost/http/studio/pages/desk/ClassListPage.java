package dev.bookpost.http.studio.pages.desk;

import dev.bookpost.application.studio.UseCases;
import dev.bookpost.application.studio.booking.Bookings;
import dev.bookpost.application.studio.desk.Rosters;
import dev.bookpost.application.studio.waitlist.Waitlists;
import dev.bookpost.domain.studio.booking.Booking;
import dev.bookpost.domain.studio.booking.BookingRepository.Filter;
import dev.bookpost.domain.studio.booking.Resource;
import dev.bookpost.domain.studio.booking.Visit;
import dev.bookpost.domain.studio.member.Member;
import dev.bookpost.domain.studio.pass.PassLedger;
import dev.bookpost.domain.studio.refusal.Refusal;
import dev.bookpost.domain.studio.refusal.Refusal.Code;
import dev.bookpost.domain.studio.text.Typed;
import dev.bookpost.domain.studio.time.Slot;
import dev.bookpost.http.studio.pages.ClassListLink;
import dev.bookpost.http.studio.pages.Form;
import dev.bookpost.http.studio.pages.FormRoute;
import dev.bookpost.http.studio.pages.Pages;
import dev.bookpost.http.studio.pages.booking.AttendanceForm;
import dev.bookpost.http.studio.pages.booking.BookingPages.Booked;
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

/** Loads a {@link ClassList}, and handles its forms: adding someone, attendance, the waitlist, a substitute and cancellation. */
@NullMarked
record ClassListPage(Pages pages) {
    /** A day on which the clocks go back. Teachers and waitlists are not shown for longer periods. */
    private static final Duration LONGEST_DAY = Duration.ofHours(25);

    private static final int MAX_QUERY = 254;

    void addTo(RoutesConfig routes) {
        new FormRoute(pages, "group.jte", this::view, this::submit).addTo(routes, "/studio/bookings");
    }

    private ClassList view(Context ctx, Form form) {
        UseCases useCases = pages.useCases();
        Member reader = pages.member(form.page());
        UUID id = ctx.queryParamAsClass("resource", UUID.class).getOrNull();
        Resource resource = id == null ? null : useCases.resources().get(id);
        Slot span = span(ctx);
        Filter filter = new Filter(null, id, null, span.start(), span.end());
        Rosters.Roster roster = pages.useCases().rosters().read(reader, filter, ctx.queryParam("cursor"));
        boolean oneDay = span.length().compareTo(LONGEST_DAY) <= 0;
        Optional<Resource> single = Optional.ofNullable(oneDay ? resource : null);
        DeskForm desk = new DeskForm(useCases, reader, form);
        int closedBookings = pages.useCases().closedBookings().count(reader, id, span);
        Rosters.Seating seating = single.map(one -> pages.useCases().rosters().seating(reader, one, span))
                .orElse(Rosters.Seating.UNKNOWN);
        List<ClassList.Row> rows = rows(form, reader, roster.visits());
        List<Waitlists.WaitingMember> waiting = oneDay ? useCases.waitlists().list(reader, filter) : List.of();
        TeacherForm teacher =
                single.map(one -> TeacherForm.of(pages, reader, one, span)).orElse(TeacherForm.NONE);
        return new ClassList(desk, resource, span, roster, closedBookings, seating, rows, waiting, teacher);
    }

    private List<ClassList.Row> rows(Form form, Member reader, List<Visit> visits) {
        List<UUID> passIds = visits.stream()
                .map(visit -> visit.booking().details().passId())
                .filter(Objects::nonNull)
                .toList();
        Map<UUID, PassLedger.Balance> balances =
                pages.useCases().passes().balances(reader, passIds, form.page().now());
        return visits.stream()
                .map(visit -> {
                    UUID passId = visit.booking().details().passId();
                    return new ClassList.Row(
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
        String here = ClassListLink.path(resource.getOrNull(), span);
        return switch (form.typed("action")) {
            case "add" -> add(new DeskForm(useCases, actor, form), resource.get(), span);
            case "attendance" -> {
                Booking booking = AttendanceForm.submit(pages, form, form.id("booking"));
                String cursor = ctx.queryParam("cursor");
                yield here + (cursor == null ? "" : "&cursor=" + Pages.encode(cursor)) + "#booking-" + booking.id();
            }
            case "leave" -> {
                useCases.waitlists().leave(actor, form.id("entry"));
                yield here + "&done=left";
            }
            case "substitute" -> {
                useCases.timetable()
                        .substitute(
                                actor,
                                resource.get(),
                                span,
                                form.typed("teacher"),
                                present ->
                                        TeacherForm.saved(form.page(), present).requireSeen(form));
                yield here + "&done=saved";
            }
            case "closeTimes" -> {
                int cancelled =
                        TeacherForm.closeTimes(pages, form, useCases.resources().get(resource.get()), span);
                yield here + "&done=timesClosed" + (cancelled == 0 ? "" : "&cancelled=" + cancelled);
            }
            case "cancelClosed" ->
                here + "&cancelled="
                        + pages.useCases()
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
                : pages.useCases().corrections().recordNotHeld(actor, resourceId, span, form.typed("reason"));
    }

    /** A name that is not exact is a search, not a mistake: the page comes back with the members that match. */
    private static String add(DeskForm desk, UUID resourceId, Slot span) {
        Form form = desk.form();
        String here = ClassListLink.path(resourceId, span);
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
}
