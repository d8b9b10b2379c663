package dev.bookpost.http.studio.api;

import static java.util.Objects.requireNonNullElse;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.annotation.JsonUnwrapped;
import dev.bookpost.application.studio.UseCases;
import dev.bookpost.domain.Page;
import dev.bookpost.domain.studio.booking.BookingRepository.Filter;
import dev.bookpost.domain.studio.hours.BookingWindow;
import dev.bookpost.domain.studio.member.Member;
import dev.bookpost.domain.studio.member.Role;
import dev.bookpost.domain.studio.time.Slot;
import dev.bookpost.domain.studio.waitlist.WaitlistEntry;
import dev.bookpost.http.server.Json;
import dev.bookpost.http.server.Limits;
import dev.bookpost.http.server.ListFilters;
import io.javalin.config.RoutesConfig;
import io.javalin.http.Context;
import io.javalin.http.HttpResponseException;
import java.io.IOException;
import java.time.Instant;
import java.util.UUID;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

@NullMarked
record WaitlistApi(UseCases useCases, Limits limits) {
    @JsonIgnoreProperties("free")
    record Join(
            UUID resourceId,
            Instant start,
            Instant end,
            @Nullable UUID memberId,
            @Nullable String note,
            boolean memberAsked) {}

    record EntryJson(
            UUID id,
            int position,
            UUID resourceId,
            UUID memberId,
            @JsonUnwrapped Slot slot) {
        static EntryJson of(WaitlistEntry entry) {
            return new EntryJson(entry.id(), entry.position(), entry.resourceId(), entry.memberId(), entry.slot());
        }
    }

    void addTo(RoutesConfig routes) {
        routes.post("/api/waitlist", this::join);
        routes.get("/api/waitlist", this::list);
        routes.delete("/api/waitlist/{id}", ctx -> {
            useCases.waitlists().leave(caller(ctx), Request.id(ctx));
            ctx.status(204);
        });
        routes.post("/api/bookings/{id}/accept", this::accept);
    }

    private void accept(Context ctx) {
        BookingCall.of(ctx, useCases)
                .asBookingMemberIf(isAskedByMember(ctx), BookingWindow.ENFORCED)
                .runAndAnswer(actor -> useCases.waitlists().accept(actor, Request.id(ctx)));
    }

    /** Clients may send any body when they accept an offer, so none is refused. */
    private static boolean isAskedByMember(Context ctx) {
        try {
            return Json.MAPPER.readTree(ctx.bodyAsBytes()).path("memberAsked").asBoolean();
        } catch (IOException | HttpResponseException unreadableOrTooLarge) {
            return false;
        }
    }

    private void join(Context ctx) {
        BookingCall caller = BookingCall.of(ctx, useCases);
        Join body = new Request(ctx).body(Join.class);
        BookingApi.faultsOf(body.start(), body.end())
                .unless(body.resourceId() != null, "resourceId", "fault.missing")
                .refuse();
        UUID memberId = requireNonNullElse(body.memberId(), caller.actor().id());
        Member actor = caller.asMemberIf(body.memberAsked(), body.memberId(), BookingWindow.ENFORCED)
                .actor();
        limits.countBooking(ctx, actor, false);
        WaitlistEntry entry = useCases.waitlists()
                .join(
                        actor,
                        memberId,
                        body.resourceId(),
                        new Slot(body.start(), body.end()),
                        requireNonNullElse(body.note(), ""));
        ctx.status(201).json(EntryJson.of(entry));
    }

    private void list(Context ctx) {
        Member reader = caller(ctx);
        ListFilters filters = new ListFilters(ctx);
        filters.reportOtherMember(reader);
        Filter filter = new Filter(
                null,
                new Request(ctx).query("resourceId", UUID::fromString),
                reader.role() == Role.MEMBER ? reader.id() : filters.id("memberId"),
                null,
                null);
        Page.Request request = new Request(ctx).longPage();
        ctx.json(useCases.waitlists().page(reader, filter, request).map(EntryJson::of));
    }

    private Member caller(Context ctx) {
        return new Request(ctx).member(useCases);
    }
}
