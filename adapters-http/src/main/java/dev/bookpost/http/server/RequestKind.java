package dev.bookpost.http.server;

import io.javalin.http.Context;
import org.jspecify.annotations.NullMarked;

/** Tells from its path who a request comes from, which decides its headers and the form of its errors. */
@NullMarked
public final class RequestKind {

    /** The one page that other sites may frame. */
    public static final String EMBEDDED_PATH = "/timetable/embed";

    private RequestKind() {}

    /** Whether the request comes from a person's browser, and not from a client of the API or a provider. */
    public static boolean isPage(Context ctx) {
        return !ctx.path().startsWith("/api/") && !isWebhook(ctx);
    }

    /** Whether the request comes from an email provider. */
    public static boolean isWebhook(Context ctx) {
        return ctx.path().startsWith("/webhooks/");
    }

    /** Routes also match with a trailing slash. */
    public static boolean isEmbedded(String path) {
        return path.equals(EMBEDDED_PATH) || path.equals(EMBEDDED_PATH + "/");
    }
}
