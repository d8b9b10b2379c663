package dev.bookpost.http.server;

import io.javalin.Javalin;
import io.javalin.config.JavalinConfig;
import io.javalin.http.Context;
import io.javalin.json.JavalinJackson;
import java.util.List;

/** The entrance to this adapter. */
public final class HttpServer implements AutoCloseable {

    private final Javalin javalin;

    /** Starts a server without pages. It has only health, metrics and these routes. */
    public HttpServer(HttpSettings settings, Monitoring monitoring, List<HttpExtension> extensions) {
        this(settings, monitoring, new Limits(new Sources(settings.trustedProxies()), settings.throttleFactor()), null,
                extensions);
    }

    /** @param pages null: all errors are answered in JSON */
    public HttpServer(
            HttpSettings settings, Monitoring monitoring, Limits limits, ErrorPages pages,
            List<HttpExtension> extensions) {
        javalin = Javalin.create(config -> {
            configureServer(config, settings, monitoring, new Refusals(pages));
            extensions.forEach(extension -> extension.addTo(config, limits));
        });
        javalin.start(settings.host(), settings.port());
    }

    private static void configureServer(
            JavalinConfig config, HttpSettings settings, Monitoring monitoring, Refusals refusals) {
        Jetty.configure(config);
        config.jsonMapper(new JavalinJackson(Json.MAPPER, true));
        config.requestLogger.http(monitoring::time);
        if (settings.managementPort() == null || settings.publicMetrics()) {
            monitoring.addTo(config, settings.isLocal() || settings.publicMetrics());
        }
        refusals.addTo(config.routes);
        config.routes.before(ctx -> setSecurityHeaders(ctx, settings.https()));
        config.routes.before(ctx -> ctx.res().addHeader("Vary", "Accept-Encoding"));
    }

    private static void setSecurityHeaders(Context ctx, boolean https) {
        ctx.header(
                "Content-Security-Policy",
                "default-src 'none'; style-src 'self'; img-src 'self'; script-src 'self'; connect-src 'self'; "
                        + "frame-src 'self'; form-action 'self'; base-uri 'none'"
                        + (RequestKind.isEmbedded(ctx.path()) ? "" : "; frame-ancestors 'none'"));
        ctx.header("X-Content-Type-Options", "nosniff");
        ctx.header("Referrer-Policy", "same-origin"); // links in mails hold secrets
        ctx.header("Cache-Control", "no-store");
        if (https) {
            ctx.header("Strict-Transport-Security", "max-age=31536000");
        }
    }

    public int port() {
        return javalin.port();
    }

    @Override
    public void close() {
        javalin.stop();
    }
}
