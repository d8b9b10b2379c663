package dev.bookpost.http.studio.api;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.bookpost.http.server.HttpSettings;
import io.javalin.config.RoutesConfig;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.time.Clock;
import java.time.LocalDate;
import java.time.ZoneOffset;

/** The description of the API, and a page on which people read it and try it out. */
public record Docs(HttpSettings settings, Clock clock) {

    private static final String POLICY = "Content-Security-Policy";

    public void addTo(RoutesConfig routes) {
        String page = read("docs.html").replace("{base}", settings.basePath());
        String description = read("openapi.yaml");
        routes.get("/docs", ctx -> {
            String usual = ctx.res().getHeader(POLICY);
            ctx.header(POLICY, usual.replace("img-src", "img-src data:")); // icons in Swagger UI's style sheet
            ctx.html(page);
        });
        routes.get("/openapi.yaml", ctx -> {
            // Nobody can book a day that is over, or too far ahead.
            LocalDate nextWeek = LocalDate.ofInstant(clock.instant(), ZoneOffset.UTC).plusWeeks(1);
            ctx.contentType("application/yaml; charset=utf-8");
            ctx.result(description.replace("2027-01-04", nextWeek.toString()));
        });
    }

    private static String read(String file) {
        try (InputStream content = Docs.class.getResourceAsStream(file)) {
            return new String(content.readAllBytes(), UTF_8);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
