package dev.bookpost.http.pages;

import dev.bookpost.application.attendance.AttendanceRegister;
import dev.bookpost.application.waitlist.Waitlists;
import dev.bookpost.domain.Refusal;
import dev.bookpost.domain.Refusal.Code;
import dev.bookpost.domain.booking.Attendance;
import dev.bookpost.domain.booking.Booking;
import dev.bookpost.domain.booking.BookingRepository.Filter;
import dev.bookpost.domain.booking.BookingWindow;
import dev.bookpost.domain.booking.Overlaps;
import dev.bookpost.domain.booking.Resource;
import dev.bookpost.domain.booking.Slot;
import dev.bookpost.domain.member.Member;
import dev.bookpost.http.UseCases;
import dev.bookpost.http.pages.BookingPages.Booked;
import io.javalin.config.RoutesConfig;
import io.javalin.http.Context;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.UUID;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** The bookings of a class or a period, with attendance, the waitlist, a substitute and cancellation. */
@NullMarked
record ClassListPage(Pages pages) {
    record View(
            Form form,
            @Nullable Resource resource,
            Slot span,
            List<Booked> bookings,
            List<Waitlists.WaitingMember> waiting,
            String teacher) {
        long ahead() {
            return bookings.stream().filter(Booked::isAhead).count();
        }
        /** Whether the page shows exactly one date of one resource that the visitor can still change. */
        boolean isOpenLesson() {
            return resource != null
                    && !resource.archived()
                    && form.page().runsDesk()
                    && resource.rules()
                            .objectionTo(span, form.page().now(), BookingWindow.OVERRIDDEN)
                            .isEmpty();
        }

        boolean canCancel() {
            return isOpenLesson() || (ahead() > 0 && form.page().runsDesk());
        }

        boolean isFull() {
            List<Slot> taken = bookings.stream()
                    .filter(Booked::isAhead)
                    .map(booked -> booked.booking().slot())
                    .toList();
            return resource != null && new Overlaps(taken).peak(span) >= resource.capacity();
        }

        boolean isWaitlistOpen() {
            return resource != null
                    && resource.rules().objectionTo(span, form.page().now()).isEmpty();
        }

        String startValue() {
            return new LocalTimeField("start", form.page().studio().zone()).write(span.start());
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
        List<Booked> bookings = useCases.bookings().visits(reader, filter).stream()
                .map(visit -> Booked.of(pages, form, visit, List.of()))
                .toList();
        String teacher = resource == null ? "" : useCases.timetable().teacher(resource, span);
        return new View(form, resource, span, bookings, useCases.waitlists().list(reader, filter), teacher);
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
            case "attendance" -> {
                Booking booking = recordAttendance(pages, form, form.id("booking"));
                yield here + "#booking-" + booking.id();
            }
            case "leave" -> {
                useCases.waitlists().leave(actor, form.id("entry"));
                yield here;
            }
            case "substitute" -> {
                useCases.timetable().substitute(actor, resource.get(), span, form.typed("teacher"));
                yield here + "&done=saved";
            }
            case "" -> {
                int cancelled = useCases.bookings().cancelAll(actor, resource.getOrNull(), span, form.typed("reason"));
                yield here + (cancelled == 0 && form.has("empty") ? "&done=closed" : "&cancelled=" + cancelled);
            }
            default -> throw new Refusal(Code.INVALID_REQUEST);
        };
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
