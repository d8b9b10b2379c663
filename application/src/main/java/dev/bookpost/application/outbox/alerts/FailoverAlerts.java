package dev.bookpost.application.outbox.alerts;

import dev.bookpost.domain.outbox.ProviderStatus;
import dev.bookpost.domain.outbox.RelayState;
import dev.bookpost.domain.outbox.health.ProviderStatuses;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.NullMarked;

/** Decides what the operator should know about the fallback provider. */
@NullMarked
final class FailoverAlerts {
    /** A dropped connection causes a switch for a second or two, which alerts nobody. */
    private static final Duration STABLE_AFTER = Duration.ofSeconds(10);

    /** An alert that is active or over. The operator hears of it only if that is news. */
    record Alert(String kind, boolean active, String message) {}

    private final Map<String, Instant> changedAt = new HashMap<>();
    private final Map<String, Boolean> wasActive = new HashMap<>();
    private boolean isConfirmingChange;

    /** Takes the {@link ProviderStatuses#combine combined} reports, and whether an email was sent lately. */
    List<Alert> check(List<ProviderStatus> providers, boolean isSending, Instant now) {
        isConfirmingChange = false;
        if (providers.size() < 2) {
            return List.of();
        }
        ProviderStatus primary = providers.getFirst();
        ProviderStatus fallback = providers.getLast();
        List<Alert> alerts = new ArrayList<>();
        boolean isUnused = fallback.state() == RelayState.UNKNOWN;
        if (fallback.active() && !isUnused) {
            alerts.add(new Alert(
                    "failover",
                    true,
                    "Emails are being sent through the fallback provider (%s), because the primary (%s) %s."
                            .formatted(fallback.name(), primary.name(), problemOf(primary))));
        } else if (!fallback.active()
                && primary.state().isUp()
                && isSending) { // a process that has just started has not tried it yet
            alerts.add(new Alert(
                    "failover",
                    false,
                    "Emails are being sent through the primary provider (%s) again.".formatted(primary.name())));
        }
        boolean fails = !isUnused && !fallback.state().isUp();
        String over = isUnused ? "is no longer needed, and has not been tried again" : "works again";
        alerts.add(new Alert(
                "fallback",
                fails,
                "The fallback provider (%s) %s.".formatted(fallback.name(), fails ? problemOf(fallback) : over)));
        List<Alert> stable =
                alerts.stream().filter(alert -> isStable(alert, now)).toList();
        isConfirmingChange = stable.size() < alerts.size();
        return stable;
    }

    /** Whether the last check held back an alert, to see whether its change lasts. */
    boolean isConfirmingChange() {
        return isConfirmingChange;
    }

    private boolean isStable(Alert alert, Instant now) {
        if (!Objects.equals(wasActive.put(alert.kind(), alert.active()), alert.active())) {
            changedAt.put(alert.kind(), now);
        }
        return !now.isBefore(changedAt.getOrDefault(alert.kind(), now).plus(STABLE_AFTER));
    }

    private static String problemOf(ProviderStatus provider) {
        return switch (provider.state()) {
            case NOT_ENCRYPTED -> "cannot be reached over an encrypted connection";
            case PASSWORD_REFUSED -> "rejects the credentials";
            case SENDER_REFUSED -> "rejects the sender address";
            case QUOTA_EXCEEDED -> "has no quota left";
            case REJECTING -> "rejects every email";
            default -> "is unreachable";
        };
    }
}
