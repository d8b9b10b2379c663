package dev.bookpost.http.server;

import dev.bookpost.domain.studio.refusal.Refusal;
import io.javalin.config.JavalinConfig;
import java.net.URI;
import java.util.regex.Pattern;
import org.jspecify.annotations.NullMarked;

/** Limits the server to the console and the outbox API, for an outbox that belongs to another application. */
@NullMarked
public record ConsoleOnly(String publicUrl) implements HttpExtension {

    /** The request attribute that tells pages to leave out links to bookings and accounts. */
    public static final String ATTRIBUTE = "consoleOnly";

    private static final Pattern ALLOWED =
            Pattern.compile("/(console|sign-in|sign-out|language|assets|webjars|health|metrics|inbox|webhooks"
                    + "|api/(outbox|suppressions|sessions))(/.*)?");

    @Override
    public void addTo(JavalinConfig config, Limits limits) {
        config.routes.before(ctx -> {
            ctx.attribute(ATTRIBUTE, true);
            if (ALLOWED.matcher(ctx.path()).matches()) {
                return;
            }
            if (ctx.path().startsWith("/api/")) {
                throw Refusal.notFound();
            }
            ctx.redirect(URI.create(publicUrl).getRawPath() + "/console");
            ctx.skipRemainingHandlers();
        });
    }
}
