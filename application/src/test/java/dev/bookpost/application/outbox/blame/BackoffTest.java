package dev.bookpost.application.outbox.blame;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class BackoffTest {

    /** Returns the first delays in seconds, if every try comes on time and fails at once. */
    private static List<Long> delays(Backoff backoff, int count) {
        return Stream.iterate(Duration.ZERO, failingFor -> failingFor.plus(backoff.after(failingFor)))
                .limit(count)
                .map(failingFor -> backoff.after(failingFor).toSeconds())
                .toList();
    }

    @Test
    void pauses_double_up_to_a_minute() {
        assertThat(delays(Backoff.PAUSES, 8)).containsExactly(1L, 2L, 4L, 8L, 16L, 32L, 60L, 60L);
        assertThat(Backoff.PAUSES.after(Duration.ofDays(30))).hasMinutes(1);
    }

    @Test
    void an_accounts_pauses_double_up_to_15_seconds() {
        assertThat(delays(Backoff.ACCOUNT_PAUSES, 6)).containsExactly(1L, 2L, 4L, 8L, 15L, 15L);
    }

    @Test
    void probes_slow_down_further_after_ten_minutes() {
        assertThat(delays(Backoff.PROBES, 8)).isEqualTo(delays(Backoff.PAUSES, 8));
        assertThat(Backoff.PROBES.after(Duration.ofMinutes(10))).hasMinutes(1);
        assertThat(Backoff.PROBES.after(Duration.ofMinutes(20))).hasMinutes(2);
        assertThat(Backoff.PROBES.after(Duration.ofDays(30))).hasMinutes(5);
    }

    @Test
    void probes_that_can_cause_a_duplicate_double_from_15_seconds_to_20_minutes() {
        assertThat(delays(Backoff.LOST_REPLY_PROBES, 8)).containsExactly(15L, 30L, 60L, 120L, 240L, 480L, 960L, 1_200L);
    }

    @Test
    void a_first_delay_above_the_longest_is_cut() {
        assertThat(delays(Backoff.doubling(Duration.ofHours(2), Backoff.HOUR), 2))
                .containsOnly(3_600L);
    }
}
