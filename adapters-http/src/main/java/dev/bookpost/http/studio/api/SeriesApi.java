package dev.bookpost.http.studio.api;

import static java.util.Objects.requireNonNullElse;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.annotation.JsonUnwrapped;
import dev.bookpost.application.studio.UseCases;
import dev.bookpost.application.studio.booking.ChangeConsent;
import dev.bookpost.application.studio.bookingfacts.BookingView;
import dev.bookpost.application.studio.lifecycle.Seats;
import dev.bookpost.application.studio.series.SeriesConflicts;
import dev.bookpost.application.studio.series.WeeklySeries;
import dev.bookpost.domain.studio.hours.BookingWindow;
import dev.bookpost.domain.studio.time.Slot;
import dev.bookpost.http.server.Limits;
import dev.bookpost.http.server.Problem;
import dev.bookpost.http.studio.api.BookingApi.BookingJson;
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
record SeriesApi(UseCases useCases, Limits limits) {
    @JsonIgnoreProperties("free")
    record NewSeries(
            UUID resourceId,
            Instant start,
            Instant end,
            int weeks,
            boolean skipConflicts,
            @Nullable UUID memberId,
            boolean override,
            boolean memberAsked) {}

    record ConflictJson(LocalDate date, @JsonUnwrapped Slot slot, String code) {}

    record SeriesJson(UUID id, List<BookingJson> bookings, List<ConflictJson> skipped) {}

    record ConflictProblem(@JsonUnwrapped Problem problem, List<ConflictJson> conflicts) {}

    void addTo(RoutesConfig routes) {
        routes.post("/api/series", this::book);
        routes.post("/api/bookings/{id}/cancel-following", this::cancel);
    }

    private void book(Context ctx) {
        BookingCall caller = BookingCall.of(ctx, useCases);
        NewSeries body = new Request(ctx).body(NewSeries.class);
        BookingApi.faultsOf(body.start(), body.end())
                .unless(body.resourceId() != null, "resourceId", "fault.missing")
                .unless(body.start() == null || body.start().toString().matches("\\d{4}-.*"), "start", "fault.moment")
                .unless(body.end() == null || body.end().toString().matches("\\d{4}-.*"), "end", "fault.moment")
                .refuse();
        UUID memberId = requireNonNullElse(body.memberId(), caller.actor().id());
        BookingWindow window = BookingApi.window(body.override());
        BookingCall call = caller.asMemberIf(body.memberAsked(), body.memberId(), window);
        var first = new Seats.SeatRequest(
                call.actor(), memberId, body.resourceId(), new Slot(body.start(), body.end()), window);
        try {
            WeeklySeries.BookedSeries series = call.withinLimits(
                    limits, () -> false, () -> useCases.series().book(first, body.weeks(), body.skipConflicts()));
            List<BookingJson> booked =
                    series.dates().stream().map(BookingJson::of).toList();
            ctx.status(201).json(new SeriesJson(series.id(), booked, json(series.skipped())));
        } catch (SeriesConflicts refused) {
            Problem problem = new Request(ctx)
                    .problem(409, refused.conflicts().getFirst().code().text(), "series.conflicts");
            ctx.status(409)
                    .json(new ConflictProblem(problem, json(refused.conflicts())))
                    .contentType("application/problem+json");
        }
    }

    private void cancel(Context ctx) {
        BookingCall call = BookingCall.of(ctx, useCases);
        BookingApi.Explanation body = BookingApi.explanation(ctx);
        List<BookingView> cancelled = useCases.series()
                .cancelFrom(call.actor(), Request.id(ctx), body.reason(), ChangeConsent.of(body.memberAsked()));
        ctx.json(Map.of("items", cancelled.stream().map(BookingJson::of).toList()));
    }

    private static List<ConflictJson> json(List<SeriesConflicts.Conflict> conflicts) {
        return conflicts.stream()
                .map(conflict -> new ConflictJson(
                        conflict.date(), conflict.slot(), conflict.code().text()))
                .toList();
    }
}
