package dev.bookpost.http.studio.api;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.bookpost.application.studio.UseCases;
import dev.bookpost.application.studio.pass.Passes;
import dev.bookpost.domain.studio.booking.Attendance;
import dev.bookpost.domain.studio.booking.Created;
import dev.bookpost.domain.studio.member.Member;
import dev.bookpost.domain.studio.pass.Pass;
import dev.bookpost.http.server.Json;
import io.javalin.config.RoutesConfig;
import io.javalin.http.Context;
import java.util.Map;
import java.util.UUID;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** Passes, and the attendance records that decide whether a visit is charged. */
@NullMarked
record PassApi(UseCases useCases) {
    record Mark(@Nullable Attendance attendance) {}

    void addTo(RoutesConfig routes) {
        routes.get("/api/members/{id}/passes", this::list);
        routes.post("/api/members/{id}/passes", this::issue);
        routes.patch("/api/members/{id}/passes/{passId}", this::edit);
        routes.delete("/api/members/{id}/passes/{passId}", ctx -> {
            useCases.passes().revoke(caller(ctx), Request.id(ctx), passId(ctx));
            ctx.status(204);
        });
        routes.put("/api/bookings/{id}/attendance", this::mark);
        routes.post(
                "/api/bookings/{id}/waive",
                ctx -> BookingCall.of(ctx, useCases)
                        .runAndAnswer(actor -> useCases.attendance().waive(actor, Request.id(ctx))));
    }

    private void list(Context ctx) {
        Member reader = caller(ctx);
        UUID memberId = ctx.pathParam("id").equals("me") ? reader.id() : Request.id(ctx);
        ctx.json(Map.of("items", useCases.passes().of(reader, memberId)));
    }

    private void issue(Context ctx) {
        Request request = new Request(ctx);
        Created<Pass> pass = useCases.passes()
                .issue(caller(ctx), Request.id(ctx), request.body(Passes.NewPass.class), request.key());
        ctx.status(201).json(request.markIfReplay(pass));
    }

    private void edit(Context ctx) {
        Member actor = caller(ctx);
        ObjectNode given = new Request(ctx).body(ObjectNode.class);
        ctx.json(useCases.passes().edit(actor, Request.id(ctx), passId(ctx), present -> {
            ObjectNode merged = Json.MAPPER.valueToTree(present);
            merged.retain("visits", "validFrom", "validUntil", "resourceIds").setAll(given);
            return Json.read(merged.toString().getBytes(UTF_8), Passes.NewPass.class);
        }));
    }

    private static UUID passId(Context ctx) {
        return ctx.pathParamAsClass("passId", UUID.class).get();
    }

    private void mark(Context ctx) {
        BookingCall call = BookingCall.of(ctx, useCases);
        Mark body = new Request(ctx).body(Mark.class);
        call.runAndAnswer(actor -> useCases.attendance().mark(actor, Request.id(ctx), body.attendance()));
    }

    private Member caller(Context ctx) {
        return new Request(ctx).member(useCases);
    }
}
