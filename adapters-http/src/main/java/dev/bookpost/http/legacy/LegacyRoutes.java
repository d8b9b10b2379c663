package dev.bookpost.http.legacy;

import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.databind.util.RawValue;
import dev.bookpost.application.internal.UseCases;
import dev.bookpost.domain.member.Member;
import dev.bookpost.http.HttpExtension;
import dev.bookpost.http.Json;
import dev.bookpost.http.Limits;
import dev.bookpost.http.api.OutboxApi;
import dev.bookpost.http.api.Request;
import io.javalin.config.JavalinConfig;
import io.javalin.config.RoutesConfig;
import io.javalin.http.Context;
import io.javalin.router.Endpoint;
import java.io.IOException;
import org.jspecify.annotations.NullMarked;

/** Discards dead emails, and adds the payload to the answer about one email. */
@NullMarked
public record LegacyRoutes(UseCases useCases) implements HttpExtension {
    @Override
    public void addTo(JavalinConfig config, Limits limits) {
        RoutesConfig routes = config.routes;
        routes.post("/api/outbox/discard", this::discard);
        routes.afterMatched(this::addPayload);
    }

    private void discard(Context ctx) {
        Member operator = caller(ctx);
        OutboxApi.DeadSelection selection = OutboxApi.DeadSelection.read(ctx);
        ctx.json(useCases.mails().discard(operator, selection.filter(), selection.dryRun(), selection.limit()));
    }

    private void addPayload(Context ctx) throws IOException {
        Endpoint route = ctx.endpoints().matchedHttpEndpoint();
        boolean isEmail = route != null && route.path.equals("/api/outbox/{id}");
        String body = isEmail && ctx.status().isSuccess() ? ctx.result() : null;
        if (body != null && Json.MAPPER.readTree(body) instanceof ObjectNode email) {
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
