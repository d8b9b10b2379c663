package dev.bookpost.http.studio.api;

import static java.util.Objects.requireNonNullElse;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonUnwrapped;
import dev.bookpost.application.studio.UseCases;
import dev.bookpost.application.studio.timetable.Timetable;
import dev.bookpost.domain.studio.member.Member;
import dev.bookpost.domain.studio.refusal.Faults;
import dev.bookpost.domain.studio.text.Typed;
import dev.bookpost.domain.studio.time.Slot;
import dev.bookpost.http.server.ListFilters;
import io.javalin.config.RoutesConfig;
import io.javalin.http.Context;
import java.time.Instant;
import java.time.LocalDate;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

@NullMarked
record TimetableApi(UseCases useCases) {
    record LessonJson(
            UUID resourceId,
            @JsonUnwrapped Slot slot,
            String teacher,
            String room,
            int free,
            int waiting,
            boolean bookable,
            @JsonInclude(JsonInclude.Include.NON_DEFAULT) boolean cancelled) {
        static LessonJson of(Timetable.Lesson lesson) {
            return new LessonJson(
                    lesson.resource().id(),
                    lesson.slot(),
                    lesson.teacher(),
                    lesson.resource().requirements().room(),
                    lesson.free(),
                    lesson.waiting(),
                    lesson.bookable(),
                    lesson.isCancelled());
        }
    }

    record Substitute(Instant start, Instant end, @Nullable String teacher) {}

    record Cancellation(
            @Nullable String start,
            @Nullable String end,
            @Nullable String reason) {}

    record Cancelled(int cancelled) {}

    void addTo(RoutesConfig routes) {
        routes.post("/api/resources/{id}/cancel", this::cancel);
        routes.get("/api/timetable", this::week);
        routes.put("/api/resources/{id}/substitute", this::substitute);
    }

    private void week(Context ctx) {
        LocalDate today = LocalDate.ofInstant(
                useCases.clock().instant(), useCases.resources().studio().zone());
        LocalDate first = ctx.queryParamAsClass("from", LocalDate.class).getOrDefault(today);
        List<Timetable.Lesson> lessons = new ListFilters(ctx).includeCancelled()
                ? useCases.timetable().withCancelled(first, 7)
                : useCases.timetable().week(first);
        ctx.json(Map.of("items", lessons.stream().map(LessonJson::of).toList()));
    }

    private void cancel(Context ctx) {
        Request request = new Request(ctx);
        Member actor = request.member(useCases);
        Cancellation body = request.body(Cancellation.class);
        Instant start = Faults.readOne("start", body.start(), null, "fault.instant", Typed::instant);
        Instant end = Faults.readOne("end", body.end(), null, "fault.instant", Typed::instant);
        BookingApi.faultsOf(start, end).refuse();
        ctx.json(new Cancelled(
                useCases.bookings().cancelAll(actor, Request.id(ctx), new Slot(start, end), body.reason())));
    }

    private void substitute(Context ctx) {
        Request request = new Request(ctx);
        Member actor = request.member(useCases);
        Substitute body = request.body(Substitute.class);
        BookingApi.faultsOf(body.start(), body.end()).refuse();
        useCases.timetable()
                .substitute(
                        actor,
                        Request.id(ctx),
                        new Slot(body.start(), body.end()),
                        requireNonNullElse(body.teacher(), ""));
        ctx.status(204);
    }
}
