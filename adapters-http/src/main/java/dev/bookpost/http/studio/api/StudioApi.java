package dev.bookpost.http.studio.api;

import dev.bookpost.application.studio.UseCases;
import dev.bookpost.http.server.Limits;
import io.javalin.config.RoutesConfig;
import org.jspecify.annotations.NullMarked;

/** Lists the API's routes beyond members, resources and bookings. */
@NullMarked
public record StudioApi(UseCases useCases, Limits limits, String publicUrl) {
    /**
     * Call this after adding /api/members/me and before /api/bookings/{id}, because the first matching route wins.
     */
    public void addTo(RoutesConfig routes) {
        routes.beforeMatched(QueryCheck::run);
        new DirectoryApi(useCases, limits).addTo(routes);
        new WaitlistApi(useCases, limits).addTo(routes);
        new SeriesApi(useCases, limits).addTo(routes);
        new PassApi(useCases).addTo(routes);
        new TimetableApi(useCases).addTo(routes);
        new CallApi(useCases).addTo(routes);
        new TokenApi(useCases, limits).addTo(routes);
        new EventApi(useCases).addTo(routes);
        new UpdatesApi(useCases, publicUrl).addTo(routes);
    }
}
