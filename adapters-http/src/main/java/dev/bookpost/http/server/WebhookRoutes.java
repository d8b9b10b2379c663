package dev.bookpost.http.server;

import dev.bookpost.application.outbox.bounces.ReceiveEventsUseCase;
import dev.bookpost.domain.studio.refusal.Refusal;
import dev.bookpost.domain.studio.refusal.Refusal.Code;
import io.javalin.config.JavalinConfig;
import io.javalin.http.Context;
import org.jspecify.annotations.NullMarked;

/** Receives the delivery events of email providers. They authenticate themselves, so no session or rate limit applies. */
@NullMarked
public record WebhookRoutes(ReceiveEventsUseCase events) implements HttpExtension {
    @Override
    public void addTo(JavalinConfig config, Limits limits) {
        config.routes.post("/webhooks/{provider}", this::receive);
    }

    private void receive(Context ctx) {
        switch (events.receive(ctx.pathParam("provider"), ctx::header, ctx.bodyInputStream())) {
            case STORED -> ctx.status(200);
            case UNREADABLE -> throw new Refusal(Code.INVALID_REQUEST);
            case NOT_AUTHENTIC -> throw new Refusal(Code.UNAUTHENTICATED);
            case NOT_CONFIGURED -> throw new Refusal(Code.NOT_FOUND);
            case TOO_LARGE -> throw new Refusal(Code.PAYLOAD_TOO_LARGE);
            case UNAVAILABLE -> throw new Refusal(Code.UNAVAILABLE);
            case TOO_MANY_REQUESTS -> throw new Refusal(Code.TOO_MANY_REQUESTS);
        }
    }
}
