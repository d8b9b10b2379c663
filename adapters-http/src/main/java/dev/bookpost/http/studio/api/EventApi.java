package dev.bookpost.http.studio.api;

import dev.bookpost.application.studio.UseCases;
import dev.bookpost.http.studio.events.EventJson;
import io.javalin.config.RoutesConfig;
import io.javalin.http.Context;
import org.jspecify.annotations.NullMarked;

/** The feed of changes to bookings. */
@NullMarked
record EventApi(UseCases useCases) {
    void addTo(RoutesConfig routes) {
        routes.get("/api/events", this::list);
    }

    private void list(Context ctx) {
        Request request = new Request(ctx);
        useCases.events()
                .read(request.member(useCases), request.page())
                .ifPresentOrElse(
                        page -> ctx.json(page.map(EventJson::of)),
                        () -> ctx.status(410)
                                .json(request.problem(410, "cursor-expired", "refusal.cursor-expired"))
                                .contentType("application/problem+json"));
    }
}
