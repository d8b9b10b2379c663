package dev.bookpost.http.server;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNullElseGet;

import io.javalin.http.Context;
import java.net.URLEncoder;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.jspecify.annotations.NullMarked;

/** Writes the response header that names the query parameters that were not applied. */
@NullMarked
public final class IgnoredParameters {
    private static final String HEADER = "Bookpost-Ignored-Parameters";
    private static final int MAX_NAMES = 20;

    private IgnoredParameters() {}

    /** Names a parameter if the request has it. */
    public static void add(Context ctx, String name) {
        if (ctx.queryParam(name) != null) {
            addAll(ctx, List.of(name));
        }
    }

    public static void addAll(Context ctx, List<String> names) {
        Set<String> all = requireNonNullElseGet(ctx.<Set<String>>attribute(HEADER), TreeSet::new);
        all.addAll(names);
        ctx.attribute(HEADER, all);
        ctx.header(
                HEADER,
                all.stream()
                        .limit(MAX_NAMES)
                        .map(name -> "%.60s".formatted(URLEncoder.encode(name, UTF_8)))
                        .collect(Collectors.joining(", ")));
    }
}
