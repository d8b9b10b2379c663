package dev.bookpost.spring.internal.actuator;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNullElse;

import dev.bookpost.application.outbox.operations.OperatorFilter;
import dev.bookpost.domain.outbox.BulkResult;
import dev.bookpost.outbox.EmailFilter;
import dev.bookpost.outbox.OutboxActions;
import java.net.URLDecoder;
import java.util.HashMap;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import org.springframework.util.Assert;

/**
 * Actuator's {@code discard-queued}. Actuator drops fields with unknown names, so a misspelled filter would discard more
 * than was meant. All conditions are therefore in one required field, which is parsed here.
 */
@NullMarked
final class QueueDiscard {
    private static final String USAGE =
            "discard-queued takes its conditions in filter, such as \"kind=invoice&since=2027-03-14T02:30:00Z\"."
                    + " Name recipient, reference, kind, since or before at most once each, or set filter to \"all\"";

    private QueueDiscard() {}

    static Map<String, Object> run(
            OutboxActions actions,
            EmailFilter filter,
            @Nullable Boolean dryRun,
            @Nullable String upTo,
            @Nullable Integer matched) {

        if (Boolean.TRUE.equals(dryRun)) {
            OutboxActions.Count count = actions.countQueued(filter);
            return new TreeMap<>(Map.of("matched", count.emails(), "discarded", 0, "upTo", count.upTo()));
        }
        if (dryRun == null || matched == null || upTo == null || !upTo.matches("\\d{1,18}")) {
            throw new IllegalArgumentException(
                    "Count the emails with dryRun: true. Then send dryRun: false with the upTo and matched of that answer");
        }
        long last = Long.parseLong(upTo);
        BulkResult result = actions.discardQueued(filter, new OutboxActions.Count(matched, last));
        return new TreeMap<>(Map.of("matched", result.matched(), "discarded", result.done(), "upTo", last));
    }

    static OperatorFilter parse(@Nullable String conditions) {
        Map<String, String> given = new HashMap<>();
        if (!"all".equals(conditions)) {
            for (String condition : requireNonNullElse(conditions, "").split("&", -1)) {
                String[] parts = condition.split("=", 2);
                Assert.isTrue(parts.length == 2 && !given.containsKey(parts[0]), USAGE);
                given.put(parts[0], URLDecoder.decode(parts[1].replace("+", "%2B"), UTF_8));
            }
        }
        OperatorFilter known = OperatorFilter.of(given);
        Assert.isTrue(known.byName().equals(given), USAGE);
        return known;
    }
}
