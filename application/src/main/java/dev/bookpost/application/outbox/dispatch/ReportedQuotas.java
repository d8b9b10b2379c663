package dev.bookpost.application.outbox.dispatch;

import dev.bookpost.domain.outbox.RelayState;
import dev.bookpost.domain.outbox.Reply;
import dev.bookpost.domain.outbox.providers.DeliveryRepository.ExhaustedQuota;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Pauses a provider whose event said that it has no quota left. Such a provider accepts emails and then drops them, so
 * it cannot be probed. The pause lasts until midnight UTC, when Resend's daily quota resets.
 */
@NullMarked
final class ReportedQuotas {
    private static final Reply REPLY = new Reply(
            0,
            "The provider reported that it did not send an email because the quota is used up. It is tried again at"
                    + " midnight UTC. If you raise the quota, resume sending to try it now.");

    private ReportedQuotas() {}

    /** Ignores events from before an operator last resumed sending. Calling it again changes nothing. */
    static void apply(List<ExhaustedQuota> quotas, @Nullable Instant resumedAt, ProviderLanes lanes) {
        for (ExhaustedQuota quota : quotas) {
            Instant reset = quota.at().truncatedTo(ChronoUnit.DAYS).plus(Duration.ofDays(1));
            Duration left = Duration.between(quota.readAt(), reset);
            if (left.isPositive() && (resumedAt == null || resumedAt.isBefore(quota.at()))) {
                lanes.all().stream()
                        .filter(lane -> lane.name().equals(quota.provider()))
                        .forEach(lane -> lane.send().policy().pauseFor(left, RelayState.QUOTA_EXCEEDED, REPLY));
            }
        }
    }
}
