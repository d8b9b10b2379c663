package dev.bookpost.application.outbox.dispatch;

import static org.assertj.core.api.Assertions.assertThat;

import dev.bookpost.domain.outbox.RelayState;
import java.time.Duration;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** The primary accepts every email throughout. The simulation starts at midnight UTC. */
class ReportedQuotasTest {
    private static final Duration NOON = Duration.ofHours(12);
    private static final Duration MIDNIGHT = Duration.ofDays(1);

    private final Simulation simulation = new Simulation(1);

    private void reportQuotaAtNoon() {
        simulation.at(NOON, () -> simulation.store.reportExhaustedQuota("primary", simulation.store.now()));
    }

    @Test
    void every_process_uses_the_fallback_within_seconds_and_until_midnight() {
        simulation.hasFallback = true;
        simulation.processes = 2;
        reportQuotaAtNoon();
        List<SimulatedEmail> burst = IntStream.range(-100, 600)
                .mapToObj(i -> simulation.enqueueAt(NOON.plusMillis(100L * i)))
                .toList();
        simulation.crashAt(NOON.plusHours(1));
        simulation.crashAt(NOON.plusHours(2));
        List<SimulatedEmail> later = IntStream.range(3, 12)
                .mapToObj(hours -> simulation.enqueueAt(NOON.plusHours(hours)))
                .toList();
        SimulatedEmail nextDay = simulation.enqueueAt(MIDNIGHT.plusMinutes(1));

        simulation.run(Duration.ofDays(2));

        assertThat(simulation.emails).allMatch(email -> email.copiesDelivered() == 1);
        assertThat(burst.subList(0, 90)).allMatch(email -> email.reached("primary"));
        assertThat(burst.subList(130, 700)).allMatch(email -> email.reached("fallback"));
        assertThat(later).allMatch(email -> email.reached("fallback"));
        assertThat(nextDay.reached("primary")).isTrue();
    }

    @Test
    void without_a_fallback_emails_wait_until_midnight_also_after_a_restart() {
        reportQuotaAtNoon();
        SimulatedEmail email = simulation.enqueueAt(NOON.plusMinutes(1));
        simulation.crashAt(NOON.plusHours(1));

        simulation.run(Duration.ofDays(2));

        assertThat(email.tries).hasSize(1);
        assertThat(email.endedAt).isBetween(MIDNIGHT, MIDNIGHT.plusMinutes(1));
        assertThat(simulation.store.states).contains(RelayState.QUOTA_EXCEEDED);
    }

    @Test
    void an_operator_can_end_the_pause_for_good() {
        reportQuotaAtNoon();
        SimulatedEmail waiting = simulation.enqueueAt(NOON.plusMinutes(1));
        simulation.askToRetryAt(NOON.plusHours(1));
        simulation.crashAt(NOON.plusHours(2));
        SimulatedEmail later = simulation.enqueueAt(NOON.plusHours(3));

        simulation.run(Duration.ofDays(2));

        assertThat(waiting.endedAt).isBetween(NOON.plusHours(1), NOON.plusMinutes(61));
        assertThat(later.endedAt).isLessThan(NOON.plusMinutes(181));
    }

    @Test
    void the_pause_also_applies_when_all_failures_count() {
        simulation.countAllFailures(3);
        reportQuotaAtNoon();
        SimulatedEmail email = simulation.enqueueAt(NOON.plusMinutes(1));

        simulation.run(Duration.ofDays(2));

        assertThat(email.endedAt).isBetween(MIDNIGHT, MIDNIGHT.plusMinutes(1));
    }
}
