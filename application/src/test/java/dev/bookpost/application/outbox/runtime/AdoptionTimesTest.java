package dev.bookpost.application.outbox.runtime;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.time.Instant;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class AdoptionTimesTest {

    private static long looksInTenMinutes(Duration poll) {
        WorkTracker work = new WorkTracker(null, poll);
        Instant start = Instant.parse("2027-01-01T00:00:00Z");
        return IntStream.range(0, 120)
                .filter(check -> work.isAdoptionDue(start.plusSeconds(5L * check)))
                .count();
    }

    @Test
    void a_process_that_neither_sends_nor_makes_idle_checks_still_looks_for_abandoned_events() {
        assertThat(looksInTenMinutes(Duration.ofSeconds(1))).isBetween(10L, 20L);
    }

    @Test
    void that_does_not_wake_a_database_that_sleeps_between_polls() {
        assertThat(looksInTenMinutes(Duration.ofMinutes(10))).isOne();
    }
}
