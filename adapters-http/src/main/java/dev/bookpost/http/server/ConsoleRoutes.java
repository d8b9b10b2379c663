package dev.bookpost.http.server;

import dev.bookpost.http.outbox.console.standalone.ConsoleRequest;
import dev.bookpost.http.outbox.console.standalone.StandaloneConsole;
import dev.bookpost.http.outbox.console.visit.ConsoleResponse;
import io.javalin.config.JavalinConfig;
import io.javalin.http.Context;
import java.util.Map;
import org.jspecify.annotations.NullMarked;

/** Serves a console that has its own password, in place of the service's pages and accounts. */
@NullMarked
public record ConsoleRoutes(StandaloneConsole console) implements HttpExtension {

    public static final String PATH = "/console";

    @Override
    public void addTo(JavalinConfig config, Limits limits) {
        config.routes.get("/", ctx -> ctx.redirect("." + PATH));
        // Before routing, so that the console's gate sees every method and path.
        config.routes.before(ctx -> {
            if ((ctx.path() + "/").startsWith(PATH + "/")) {
                answer(ctx);
                ctx.skipRemainingHandlers();
            }
        });
    }

    private void answer(Context ctx) {
        ConsoleResponse response = console.handle(new ConsoleRequest(
                ctx.req().getMethod(),
                ctx.path(),
                ctx.queryString(),
                ctx::header,
                ctx.bodyInputStream(),
                null,
                Map.of()));
        ctx.status(response.status()).result(response.open());
        response.headers().forEach(ctx::header);
    }
}
