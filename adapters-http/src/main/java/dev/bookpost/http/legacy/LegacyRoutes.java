package dev.bookpost.http.legacy;

import com.fasterxml.jackson.annotation.JsonUnwrapped;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.databind.util.RawValue;
import dev.bookpost.application.internal.UseCases;
import dev.bookpost.domain.Faults;
import dev.bookpost.domain.booking.Occupancy;
import dev.bookpost.domain.booking.Slot;
import dev.bookpost.domain.member.Member;
import dev.bookpost.domain.member.Role;
import dev.bookpost.domain.outbox.Suppression;
import dev.bookpost.http.HttpExtension;
import dev.bookpost.http.Json;
import dev.bookpost.http.Limits;
import dev.bookpost.http.api.MemberApi;
import dev.bookpost.http.api.OutboxApi;
import dev.bookpost.http.api.Request;
import io.javalin.config.JavalinConfig;
import io.javalin.config.RoutesConfig;
import io.javalin.http.Context;
import io.javalin.router.Endpoint;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import org.jspecify.annotations.NullMarked;

/** The routes and response fields of version 0.1, as aliases of today's use cases. */
@NullMarked
public record LegacyRoutes(UseCases useCases) implements HttpExtension {
    private static final Duration MAX_PERIOD = Duration.ofDays(31);

    record Availability(int capacity, List<TakenUnit> taken) {}

    record TakenUnit(int unit, @JsonUnwrapped Slot slot) {}

    record SuppressionJson(@JsonUnwrapped Suppression suppression, Instant since) {}

    @Override
    public void addTo(JavalinConfig config, Limits limits) {
        RoutesConfig routes = config.routes;
        routes.get("/api/members/{id}", this::member);
        routes.post("/api/members/me/confirmation", ctx -> resendConfirmation(ctx, limits));
        routes.get("/api/resources/{id}/availability", this::availability);
        routes.post("/api/outbox/discard", this::discard);
        routes.get("/api/outbox/suppressions", this::suppressions);
        routes.delete("/api/outbox/suppressions/{address}", ctx -> {
            useCases.mails().liftSuppression(caller(ctx), ctx.pathParam("address"));
            ctx.status(204);
        });
        routes.afterMatched(this::addEmailDetails);
    }

    private void member(Context ctx) {
        Member reader = caller(ctx);
        Member member = useCases.accounts().get(reader, Request.id(ctx));
        ctx.json(MemberApi.MemberJson.of(member, reader.role() == Role.MEMBER ? null : member.phone()));
    }

    private void resendConfirmation(Context ctx, Limits limits) {
        Member member = caller(ctx);
        if (member.emailConfirmed()) {
            ctx.status(202);
            return;
        }
        String address = useCases.newcomers().addressToConfirm(member).value();
        limits.countMail(ctx, address, () -> {
            useCases.members().resendConfirmation(member);
            return ctx.status(202);
        });
    }

    private void availability(Context ctx) {
        Instant from = ctx.queryParamAsClass("from", Instant.class).get();
        Instant to = ctx.queryParamAsClass("to", Instant.class).get();
        new Faults()
                .unless(Duration.between(from, to).toSeconds() > 0, "to", "fault.end")
                .unless(!to.isAfter(from.plus(MAX_PERIOD)), "to", "fault.span.month")
                .refuse();
        Occupancy occupancy = useCases.resources().occupancy(Request.id(ctx), new Slot(from, to));
        List<TakenUnit> taken = occupancy.taken().stream()
                .map(booking -> new TakenUnit(booking.unit(), booking.during()))
                .sorted(Comparator.comparing((TakenUnit unit) -> unit.slot().start())
                        .thenComparingInt(TakenUnit::unit))
                .toList();
        ctx.json(new Availability(occupancy.resource().capacity(), taken));
    }

    private void discard(Context ctx) {
        Member operator = caller(ctx);
        OutboxApi.DeadSelection selection = OutboxApi.DeadSelection.read(ctx);
        ctx.json(useCases.mails().discard(operator, selection.filter(), selection.dryRun(), selection.limit()));
    }

    private void suppressions(Context ctx) {
        ctx.json(useCases.mails()
                .suppressions(caller(ctx), new Request(ctx).page())
                .map(suppression -> new SuppressionJson(suppression, suppression.suppressedAt())));
    }

    private void addEmailDetails(Context ctx) throws IOException {
        Endpoint route = ctx.endpoints().matchedHttpEndpoint();
        boolean isEmail = route != null && route.path.equals("/api/outbox/{id}");
        String body = isEmail && ctx.status().isSuccess() ? ctx.result() : null;
        if (body != null && Json.MAPPER.readTree(body) instanceof ObjectNode email) {
            email.set("attemptCount", email.get("attempts"));
            useCases.mails()
                    .payload(caller(ctx), Request.id(ctx))
                    .ifPresent(json -> email.putRawValue("payload", new RawValue(json)));
            ctx.json(email);
        }
    }

    private Member caller(Context ctx) {
        return new Request(ctx).member(useCases);
    }
}
