package dev.bookpost.http.server;

import dev.bookpost.domain.outbox.CaptureMode;
import io.javalin.Javalin;
import io.javalin.config.JavalinConfig;
import io.javalin.http.Context;
import io.javalin.router.Endpoint;
import io.micrometer.prometheusmetrics.PrometheusMeterRegistry;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;

/**
 * For those who watch from afar: health and metrics.
 *
 * @param database whether it can be read and written
 */
public record Monitoring(BooleanSupplier database, PrometheusMeterRegistry metrics, DispatcherHealth dispatcher) {

    /** On a port of its own. */
    public AutoCloseable serve(String host, int port) {
        Javalin javalin = Javalin.create(config -> {
            config.startup.showJavalinBanner = false;
            addTo(config, true);
        });
        javalin.start(host, port);
        return javalin::stop;
    }

    /** @param withMetrics they tell strangers how a business is doing */
    void addTo(JavalinConfig config, boolean withMetrics) {
        config.routes.get("/health/live", this::live);
        config.routes.head("/health/live", this::live);
        config.routes.get("/health/ready", this::ready);
        config.routes.head("/health/ready", this::ready); // else it would say that all is well
        config.routes.get("/health/sending", this::sending);
        config.routes.head("/health/sending", this::sending);
        if (withMetrics) {
            config.routes.get("/metrics", ctx ->
                    ctx.contentType("text/plain; version=0.0.4; charset=utf-8").result(metrics.scrape()));
        }
    }

    private void live(Context ctx) {
        boolean mustStayUp = dispatcher.servesRequests() || dispatcher.hasUnwrittenResults().getAsBoolean();
        answer(ctx, isStuck() ? Map.of("dispatcher", "stuck") : Map.of(), mustStayUp);
    }

    private void ready(Context ctx) {
        answer(ctx, isStuck()
                ? Map.of("dispatcher", "stuck", "database", "not responding")
                : Map.of("database", database.getAsBoolean() ? "ok" : "cannot be read"), dispatcher.servesRequests());
    }

    private void sending(Context ctx) {
        answer(ctx, isStuck() ? Map.of("dispatcher", "stuck") : Map.of(), false);
    }

    private boolean isStuck() {
        return dispatcher.stuck().getAsBoolean();
    }

    private void answer(Context ctx, Map<String, String> checked, boolean toleratesStall) {
        boolean healthy = checked.values().stream().allMatch("ok"::equals);
        Map<String, String> parts = new HashMap<>(checked);
        if (healthy && dispatcher.stalled().getAsBoolean()) {
            parts.put("dispatcher", "stalled");
            healthy = toleratesStall;
        }
        if (dispatcher.capture() != CaptureMode.OFF) {
            parts.put("capture", dispatcher.capture().name());
        }
        if (healthy && ctx.path().endsWith("/sending")) {
            int delayed = dispatcher.delayedEmails().getAsInt();
            if (delayed > 0) {
                parts.put("delayedEmails", String.valueOf(delayed));
            }
        }
        ctx.status(healthy ? 200 : 503).json(Map.of("status", healthy ? "ok" : "unavailable", "parts", parts));
    }

    void time(Context ctx, float millis) {
        Endpoint route = ctx.endpoints().matchedHttpEndpoint();
        metrics.timer(
                "http.server.requests", "method", ctx.method().name(), "status", String.valueOf(ctx.statusCode()),
                "route", route == null ? "none" : route.path) // not the path: strangers would make a million of them
                .record((long) (millis * 1_000), TimeUnit.MICROSECONDS);
    }
}
