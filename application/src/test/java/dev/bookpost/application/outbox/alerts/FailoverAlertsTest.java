package dev.bookpost.application.outbox.alerts;

import static org.assertj.core.api.Assertions.assertThat;

import dev.bookpost.domain.outbox.ProviderStatus;
import dev.bookpost.domain.outbox.RelayState;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;

class FailoverAlertsTest {
    private final FailoverAlerts alerts = new FailoverAlerts();

    private List<String> check(int second, RelayState primary, RelayState fallback, boolean isSending) {
        boolean failedOver = !primary.isUp() && fallback.isUp();
        List<ProviderStatus> providers = List.of(
                new ProviderStatus("ses", false, primary, !failedOver, Instant.EPOCH, null),
                new ProviderStatus("smtp", true, fallback, failedOver, Instant.EPOCH, null));
        return alerts.check(providers, isSending, Instant.ofEpochSecond(second)).stream()
                .map(alert -> alert.kind() + " " + alert.active() + ": " + alert.message())
                .toList();
    }

    @Test
    void both_directions_are_announced_once_they_have_lasted() {
        assertThat(check(0, RelayState.QUOTA_EXCEEDED, RelayState.REACHABLE, true))
                .isEmpty();
        assertThat(check(10, RelayState.QUOTA_EXCEEDED, RelayState.REACHABLE, true))
                .contains("failover true: Emails are being sent through the fallback provider (smtp), because the"
                        + " primary (ses) has no quota left.");
        assertThat(check(15, RelayState.REACHABLE, RelayState.REACHABLE, true))
                .noneMatch(alert -> alert.startsWith("failover"));
        assertThat(check(25, RelayState.REACHABLE, RelayState.REACHABLE, true))
                .contains("failover false: Emails are being sent through the primary provider (ses) again.");
    }

    @Test
    void a_switch_is_not_announced_before_the_fallback_has_been_given_an_email() {
        List<ProviderStatus> providers = List.of(
                new ProviderStatus("ses", false, RelayState.UNREACHABLE, false, Instant.EPOCH, null),
                new ProviderStatus("smtp", true, RelayState.UNKNOWN, true, Instant.EPOCH, null));
        alerts.check(providers, true, Instant.EPOCH);
        assertThat(alerts.check(providers, true, Instant.ofEpochSecond(60))).noneMatch(FailoverAlerts.Alert::active);
    }

    @Test
    void a_restart_that_has_sent_nothing_is_no_recovery() {
        check(0, RelayState.REACHABLE, RelayState.UNKNOWN, false);
        assertThat(check(60, RelayState.REACHABLE, RelayState.UNKNOWN, false))
                .noneMatch(alert -> alert.startsWith("failover"));
    }

    @Test
    void a_failing_fallback_has_its_own_alert() {
        check(0, RelayState.UNREACHABLE, RelayState.PASSWORD_REFUSED, false);
        assertThat(check(10, RelayState.UNREACHABLE, RelayState.PASSWORD_REFUSED, false))
                .containsExactly("fallback true: The fallback provider (smtp) rejects the credentials.");

        check(900, RelayState.REACHABLE, RelayState.UNKNOWN, true);
        assertThat(check(910, RelayState.REACHABLE, RelayState.UNKNOWN, true))
                .anyMatch(
                        alert -> alert.startsWith("fallback false: The fallback provider (smtp) is no longer needed"));
    }
}
