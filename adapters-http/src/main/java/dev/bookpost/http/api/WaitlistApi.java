package dev.bookpost.http.api;

import static java.util.Objects.requireNonNullElse;

import com.fasterxml.jackson.annotation.JsonUnwrapped;
import dev.bookpost.domain.Page;
import dev.bookpost.domain.booking.BookingRepository.Filter;
import dev.bookpost.domain.booking.Slot;
import dev.bookpost.domain.member.Member;
import dev.bookpost.domain.member.Role;
import dev.bookpost.domain.waitlist.WaitlistEntry;
import dev.bookpost.http.UseCases;
import io.javalin.config.RoutesConfig;
import io.javalin.http.Context;
import java.time.Instant;
import java.util.UUID;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

@NullMarked
record WaitlistApi(UseCases useCases, BookingApi bookings) {
    record Join(
            UUID resourceId,
            Instant start,
            Instant end,
            @Nullable UUID memberId,
            @Nullable String note) {}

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
        routes.post(
                "/api/bookings/{id}/accept",
                ctx -> ctx.json(BookingApi.BookingJson.of(useCases.waitlists().accept(caller(ctx), Request.id(ctx)))));
    }

    private void join(Context ctx) {
        Member actor = bookings.writer(ctx);
        Join body = new Request(ctx).body(Join.class);
        BookingApi.faultsOf(body.start(), body.end())
                .unless(body.resourceId() != null, "resourceId", "fault.missing")
                .refuse();
        WaitlistEntry entry = useCases.waitlists()
                .join(
                        actor,
                        requireNonNullElse(body.memberId(), actor.id()),
                        body.resourceId(),
                        new Slot(body.start(), body.end()),
                        requireNonNullElse(body.note(), ""));
        ctx.status(201).json(EntryJson.of(entry));
    }

    private void list(Context ctx) {
        Member reader = caller(ctx);
        Filter filter = new Filter(
                null,
                new Request(ctx).query("resourceId", UUID::fromString),
                reader.role() == Role.MEMBER ? reader.id() : null,
                null,
                null);
        Page.Request request = new Request(ctx).longPage();
        ctx.json(useCases.waitlists().page(reader, filter, request).map(EntryJson::of));
    }

    private Member caller(Context ctx) {
        return new Request(ctx).member(useCases.members());
    }
}
