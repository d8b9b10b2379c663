package dev.bookpost.http.studio.api;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import dev.bookpost.domain.studio.refusal.Faults;
import dev.bookpost.http.server.IgnoredParameters;
import io.javalin.http.Context;
import io.javalin.http.HandlerType;
import io.javalin.router.Endpoint;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import org.jspecify.annotations.NullMarked;

/**
 * Names the query parameters that an operation does not use, in a response header. If ignoring one would change more than
 * was asked, as with {@code POST /api/resources/ID/cancel?dryRun=true}, it refuses the request instead.
 */
@NullMarked
record QueryCheck(Context ctx, DescribedQuery described) {
    private static final String DRY_RUN = "dryRun";
    private static final Pattern FALSE = Pattern.compile("(?i)false|f|0|no|n|off|null|none|undefined");

    static void run(Context ctx) {
        Endpoint route = ctx.endpoints().matchedHttpEndpoint();
        if (route != null && route.path.startsWith("/api/") && ctx.queryString() != null) {
            DescribedQuery.of(route.method.name(), route.path).ifPresent(query -> new QueryCheck(ctx, query).check());
        }
    }

    private void check() {
        List<String> ignored = ctx.queryParamMap().keySet().stream()
                .filter(this::isIgnored)
                .sorted()
                .toList();
        if (ignored.isEmpty()) {
            return;
        }
        IgnoredParameters.addAll(ctx, ignored);
        if (!ctx.method().equals(HandlerType.GET)) {
            Faults faults = new Faults();
            ignored.forEach(name -> faults.unless(!asksForDryRun(name) || isDryRun(), name, "fault.query.dry-run")
                    .unless(!isUnappliedFilter(name) || isDryRun(), name, "fault.query.filter"));
            faults.refuse();
        }
    }

    /** Of several values for one name, only the first is used. */
    private boolean isIgnored(String name) {
        return !name.isEmpty()
                && (!described.parameters().contains(name)
                        || Set.copyOf(ctx.queryParams(name)).size() > 1);
    }

    private boolean asksForDryRun(String name) {
        return isSpellingOf(DRY_RUN, name) && !ctx.queryParams(name).stream().allMatch(FALSE.asMatchPredicate());
    }

    private boolean isDryRun() {
        return described.parameters().contains(DRY_RUN)
                ? new Request(ctx).flag(DRY_RUN)
                : bodyField(DRY_RUN).asBoolean();
    }

    /** A filter is applied if the body has it too, with the same value. */
    private boolean isUnappliedFilter(String name) {
        return described.filters().stream()
                .filter(filter -> isSpellingOf(filter, name))
                .map(filter -> bodyField(filter).asText())
                .anyMatch(applied -> !ctx.queryParams(name).stream().allMatch(applied::equals));
    }

    private JsonNode bodyField(String name) {
        return described.bodyFields().contains(name)
                ? new Request(ctx).body(JsonNode.class).path(name)
                : MissingNode.getInstance();
    }

    private static boolean isSpellingOf(String known, String given) {
        return given.replaceAll("[^A-Za-z0-9]", "").equalsIgnoreCase(known);
    }
}
