package dev.bookpost.http.studio.api;

import static java.util.Objects.requireNonNullElse;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonUnwrapped;
import dev.bookpost.application.studio.UseCases;
import dev.bookpost.application.studio.booking.BookingOptions;
import dev.bookpost.application.studio.booking.Bookings.Wish;
import dev.bookpost.application.studio.booking.ChangeConsent;
import dev.bookpost.application.studio.booking.MoveOptions;
import dev.bookpost.application.studio.bookingfacts.BookingView;
import dev.bookpost.domain.outbox.TrackedMail;
import dev.bookpost.domain.studio.booking.Attendance;
import dev.bookpost.domain.studio.booking.Booking;
import dev.bookpost.domain.studio.booking.BookingDetails;
import dev.bookpost.domain.studio.booking.BookingRepository.Filter;
import dev.bookpost.domain.studio.booking.BookingState;
import dev.bookpost.domain.studio.booking.BookingState.Status;
import dev.bookpost.domain.studio.changepolicy.CalledOff;
import dev.bookpost.domain.studio.hours.BookingWindow;
import dev.bookpost.domain.studio.member.Member;
import dev.bookpost.domain.studio.refusal.Faults;
import dev.bookpost.domain.studio.text.Typed;
import dev.bookpost.domain.studio.time.Slot;
import dev.bookpost.http.server.Limits;
import dev.bookpost.http.server.ListFilters;
import io.javalin.config.RoutesConfig;
import io.javalin.http.Context;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.UUID;

public record BookingApi(UseCases useCases, Limits limits) {

    /** The request attribute that makes a change conditional on the booking's revision. */
    public static final String EXPECTED_REVISION = "expectedRevision";

    /** @param memberId null: the caller */
    @JsonIgnoreProperties("free")
    record NewBooking(
            UUID resourceId, UUID memberId, Instant start, Instant end, String note,
            boolean override, boolean memberAsked, Boolean allowOverlap, String passId) {}

    /** @param memberAsked staff cancel at the member's request, so the deadline applies */
    record Explanation(String reason, boolean memberAsked) {}

    /** A booking that uses no studio feature has none of these fields. */
    @JsonInclude(JsonInclude.Include.NON_DEFAULT)
    record DetailsJson(
            UUID seriesId, UUID passId, boolean offered, Attendance attendance, boolean movedLate,
            boolean cancelledLate, boolean waived) {

        static DetailsJson of(BookingDetails details) {
            return new DetailsJson(
                    details.seriesId(), details.passId(), details.offered(), details.attendance(),
                    details.movedLate(), details.cancelledLate(), details.waived());
        }
    }

    /** A slot can be sent as it was listed. */
    @JsonIgnoreProperties("free")
    record NewTime(Instant start, Instant end, boolean override, boolean memberAsked, Boolean allowOverlap) {}

    record BookingJson(
            @JsonUnwrapped @JsonIgnoreProperties({"unit", "slot", "state", "request", "details"}) Booking booking,
            @JsonUnwrapped DetailsJson recorded,
            @JsonUnwrapped Slot slot, @JsonUnwrapped @JsonIgnoreProperties({"fixedAt", "live"}) BookingState state,
            Instant statusFixedAt,
            CalledOff calledOff, String teacher, Instant freeCancelUntil) {

        static BookingJson of(BookingView view) {
            Booking booking = view.booking();
            return new BookingJson(
                    booking, DetailsJson.of(booking.details()),
                    booking.slot(), booking.state(), booking.state().fixedAt(),
                    view.calledOff().orElse(null), view.teacher().isEmpty() ? null : view.teacher(),
                    booking.state().isLive() ? view.policy().freeUntil() : null);
        }
    }

    public void addTo(RoutesConfig routes) {
        routes.beforeMatched(new BookingRevisions(useCases)::checkIfMatch);
        routes.post("/api/bookings", this::book);
        routes.get("/api/bookings", this::list);
        routes.get("/api/bookings/{id}", ctx -> {
            BookingCall call = call(ctx);
            call.answerWith(call.request().find(Request.id(ctx)));
        });
        routes.post("/api/bookings/{id}/approve", ctx ->
                call(ctx).runAndAnswer(actor -> useCases.approvals().approve(actor, Request.id(ctx), seen(ctx))));
        routes.post("/api/bookings/{id}/reject", ctx -> call(ctx).runAndAnswer(actor ->
                useCases.approvals().reject(actor, Request.id(ctx), seen(ctx), reason(ctx))));
        routes.post("/api/bookings/{id}/cancel", this::cancel);
        routes.post("/api/bookings/{id}/reschedule", this::reschedule);
        routes.get("/api/bookings/{id}/mails", ctx -> {
            Member reader = member(ctx);
            List<TrackedMail> mails = useCases.bookings().mails(reader, Request.id(ctx));
            ctx.json(Map.of("items", MailJson.list(reader, mails, useCases.deliveries())));
        });
    }

    private void book(Context ctx) {
        BookingCall caller = call(ctx);
        NewBooking body = new Request(ctx).body(NewBooking.class);
        faultsOf(body.start(), body.end())
                .unless(body.resourceId() != null, "resourceId", "fault.missing")
                .refuse();
        Wish wish = new Wish(
                body.resourceId(), requireNonNullElse(body.memberId(), caller.actor().id()),
                new Slot(body.start(), body.end()), requireNonNullElse(body.note(), ""),
                ctx.header("Idempotency-Key"), true);
        // As a UUID, an empty text would be read as none, and another pass would pay.
        UUID passId = Faults.readOne("passId", body.passId(), null, "fault.unreadable", UUID::fromString);
        BookingWindow window = window(body.override());
        BookingCall call = caller.asMemberIf(body.memberAsked(), body.memberId(), window);
        BookingOptions options = new BookingOptions(window, false, requireNonNullElse(body.allowOverlap(), true), passId);
        call.answerCreated(call.withinLimits(
                limits, () -> call.request().isRepeat(wish.requestKey()),
                () -> useCases.bookings().book(call.request().callerId(), call.actor(), wish, options)));
    }

    private void list(Context ctx) {
        Request request = new Request(ctx);
        Filter filter = new Filter(
                request.query("status", Status::valueOf), request.query("resourceId", UUID::fromString),
                request.query("memberId", UUID::fromString), request.query("from", Typed::instant),
                request.query("to", Typed::instant));
        BookingCall call = call(ctx);
        new ListFilters(ctx).reportOtherMember(call.actor());
        ctx.json(useCases.bookings().list(call.actor(), filter, request.page()).map(BookingJson::of));
    }

    private static Integer seen(Context ctx) {
        return ctx.attribute(EXPECTED_REVISION);
    }

    private static String reason(Context ctx) {
        return explanation(ctx).reason();
    }

    static Explanation explanation(Context ctx) {
        return ctx.bodyAsBytes().length == 0 ? new Explanation(null, false) : new Request(ctx).body(Explanation.class);
    }

    private void cancel(Context ctx) {
        BookingCall call = call(ctx);
        UUID id = Request.id(ctx);
        Explanation body = explanation(ctx);
        ChangeConsent consent = ChangeConsent.of(body.memberAsked());
        call.runAndAnswer(actor -> useCases.bookings().cancel(actor, id, body.reason(), seen(ctx), consent));
    }

    private void reschedule(Context ctx) {
        BookingCall caller = call(ctx);
        NewTime body = new Request(ctx).body(NewTime.class);
        faultsOf(body.start(), body.end()).refuse();
        Slot slot = new Slot(body.start(), body.end());
        UUID id = Request.id(ctx);
        BookingWindow window = window(body.override());
        BookingCall call = caller.asBookingMemberIf(body.memberAsked(), window);
        MoveOptions options =
                new MoveOptions(window, seen(ctx), requireNonNullElse(body.allowOverlap(), true), ChangeConsent.of(false));
        call.answerWith(call.withinLimits(
                limits, () -> call.request().find(id).booking().slot().equals(slot),
                () -> useCases.bookings().reschedule(call.actor(), id, slot, options)));
    }

    static BookingWindow window(boolean override) {
        return override ? BookingWindow.OVERRIDDEN : BookingWindow.ENFORCED;
    }

    private BookingCall call(Context ctx) {
        return BookingCall.of(ctx, useCases);
    }

    private Member member(Context ctx) {
        return new Request(ctx).member(useCases);
    }

    static Faults faultsOf(Instant start, Instant end) {
        return new Faults()
                .unless(start != null, "start", "fault.missing")
                .unless(end != null, "end", "fault.missing")
                .unless(
                        start == null || end == null || Duration.between(start, end).toSeconds() > 0,
                        "end", "fault.end");
    }
}
