package dev.bookpost.spring.internal.actuator;

import java.util.List;
import java.util.Map;
import java.util.TreeSet;
import org.jspecify.annotations.NullMarked;
import org.springframework.util.Assert;

/**
 * Which conditions each Actuator action applies. It refuses the others, because ignoring one would do more than was asked.
 *
 * <p>The two bulk actions require {@code dryRun}, or misspelling it would start a real run. The others have no dry run, and
 * refuse one.
 */
@NullMarked
final class ActionFields {

    private static final List<String> OF_ONE_EMAIL =
            List.of("id", "address", "recipient", "reference", "kind", "since", "before", "reason");

    private static final Map<String, List<String>> APPLIED = Map.of(
            "requeue",
            OF_ONE_EMAIL,
            "discard",
            OF_ONE_EMAIL,
            "resend",
            List.of("id"),
            "requeue-all",
            List.of("recipient", "reference", "kind", "since", "before", "reason", "matched"),
            "discard-queued",
            List.of("filter", "upTo", "matched"),
            "lift-suppression",
            List.of("address"),
            "erase",
            List.of("address"),
            "pause",
            List.of(),
            "resume",
            List.of());

    private ActionFields() {}

    static boolean isBulk(String action) {
        return action.equals("requeue-all") || action.equals("discard-queued");
    }

    /** Takes the request's conditions by name, and throws {@link IllegalArgumentException} if it must be refused. */
    static void check(String action, Map<String, ?> conditions, boolean isDryRun) {
        List<String> applied = APPLIED.get(action);
        if (applied == null) {
            throw new IllegalArgumentException("The action must be one of " + new TreeSet<>(APPLIED.keySet()));
        }
        Assert.isTrue(!isDryRun || isBulk(action), "Only requeue-all and discard-queued have a dry run");
        conditions.forEach((name, value) -> {
            boolean repeatsAddress = name.equals("recipient") && value.equals(conditions.get("address"));
            Assert.isTrue(
                    applied.contains(name) || repeatsAddress,
                    () -> action + " cannot be limited by " + name + ". It takes "
                            + (applied.isEmpty() ? "no conditions" : String.join(", ", applied)));
        });
    }
}
