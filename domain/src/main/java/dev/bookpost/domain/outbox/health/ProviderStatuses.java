package dev.bookpost.domain.outbox.health;

import dev.bookpost.domain.outbox.ProviderStatus;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/** Combines what the running dispatchers report about the providers. */
@NullMarked
public final class ProviderStatuses {

    private static final Comparator<ProviderStatus> BY_SEVERITY = Comparator.comparingInt(
                    (ProviderStatus status) -> status.state().severity())
            .thenComparing(ProviderStatus::since, Comparator.reverseOrder());

    private ProviderStatuses() {}

    /**
     * Combines the reports of several dispatchers into one for the primary, followed by one for the fallback if there is
     * any. Each has the worst state, and is active if any dispatcher uses it.
     */
    public static List<ProviderStatus> combine(List<ProviderStatus> reports) {
        return Stream.of(false, true)
                .map(role -> reports.stream()
                        .filter(report -> report.fallback() == role)
                        .toList())
                .filter(alike -> !alike.isEmpty())
                .map(alike -> withActive(
                        Collections.max(alike, BY_SEVERITY), alike.stream().anyMatch(ProviderStatus::active)))
                .toList();
    }

    private static ProviderStatus withActive(ProviderStatus status, boolean isActive) {
        return new ProviderStatus(
                status.name(), status.fallback(), status.state(), isActive, status.since(), status.lastError());
    }
}
