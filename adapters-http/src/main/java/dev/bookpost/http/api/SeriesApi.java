package dev.bookpost.http.api;

import static java.util.Objects.requireNonNullElse;

import com.fasterxml.jackson.annotation.JsonUnwrapped;
import dev.bookpost.application.booking.Seats;
import dev.bookpost.application.series.SeriesConflicts;
import dev.bookpost.application.series.WeeklySeries;
import dev.bookpost.domain.Refusal;
import dev.bookpost.domain.booking.Booking;
import dev.bookpost.domain.booking.Slot;
import dev.bookpost.domain.member.Member;
import dev.bookpost.http.Problem;
import dev.bookpost.http.UseCases;
import dev.bookpost.http.api.BookingApi.BookingJson;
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
record SeriesApi(UseCases useCases, BookingApi bookings) {
    record NewSeries(
            UUID resourceId,
            Instant start,
            Instant end,
            int weeks,
            boolean skipConflicts,
            @Nullable UUID memberId,
            boolean override) {}

    record ConflictJson(LocalDate date, @JsonUnwrapped Slot slot, String code) {}

    record SeriesJson(UUID id, List<BookingJson> bookings, List<ConflictJson> skipped) {}

    record ConflictProblem(@JsonUnwrapped Problem problem, List<ConflictJson> conflicts) {}

    void addTo(RoutesConfig routes) {
        routes.post("/api/series", this::book);
        routes.post("/api/bookings/{id}/cancel-following", this::cancel);
    }

    private void book(Context ctx) {
        Member actor = bookings.writer(ctx);
        NewSeries body = new Request(ctx).body(NewSeries.class);
        BookingApi.faultsOf(body.start(), body.end())
                .unless(body.resourceId() != null, "resourceId", "fault.missing")
                .unless(body.start() == null || body.start().toString().matches("\\d{4}-.*"), "start", "fault.moment")
                .unless(body.end() == null || body.end().toString().matches("\\d{4}-.*"), "end", "fault.moment")
                .refuse();
        var first = new Seats.SeatRequest(
                actor,
                requireNonNullElse(body.memberId(), actor.id()),
                body.resourceId(),
                new Slot(body.start(), body.end()),
                BookingApi.window(body.override()));
        try {
            WeeklySeries.BookedSeries series = useCases.series().book(first, body.weeks(), body.skipConflicts());
            List<BookingJson> booked =
                    series.bookings().stream().map(BookingJson::of).toList();
            ctx.status(201).json(new SeriesJson(series.id(), booked, json(series.skipped())));
        } catch (SeriesConflicts refused) {
            Problem problem =
                    Problem.of(Refusal.because(refused.conflicts().getFirst().code(), "series.conflicts"));
            ctx.status(409)
                    .json(new ConflictProblem(problem, json(refused.conflicts())))
                    .contentType("application/problem+json");
        }
    }

    private void cancel(Context ctx) {
        Member actor = new Request(ctx).member(useCases.members());
        BookingApi.Explanation body = BookingApi.explanation(ctx);
        List<Booking> cancelled =
                useCases.series().cancelFrom(actor, Request.id(ctx), body.reason(), body.memberAsked());
        ctx.json(Map.of("items", cancelled.stream().map(BookingJson::of).toList()));
    }

    private static List<ConflictJson> json(List<SeriesConflicts.Conflict> conflicts) {
        return conflicts.stream()
                .map(conflict -> new ConflictJson(
                        conflict.date(), conflict.slot(), conflict.code().text()))
                .toList();
    }
}
