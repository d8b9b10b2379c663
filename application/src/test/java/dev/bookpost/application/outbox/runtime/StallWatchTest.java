package dev.bookpost.application.outbox.runtime;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

class StallWatchTest {
    private boolean looksStalled;
    private long second;
    private final StallWatch watch = new StallWatch(() -> looksStalled, () -> TimeUnit.SECONDS.toNanos(second));

    private boolean isStalledAt(long time, boolean looks) {
        second = time;
        looksStalled = looks;
        return watch.isStalled();
    }

    @Test
    void the_moment_between_the_return_of_the_database_and_the_next_round_is_no_stall() {
        assertThat(isStalledAt(100, true)).isFalse();
        assertThat(watch.isWatching()).isTrue();
        assertThat(isStalledAt(105, false)).isFalse();
        assertThat(isStalledAt(500, true)).as("after a second outage").isFalse();
    }

    @Test
    void signs_that_last_for_ten_seconds_are_a_stall() {
        assertThat(isStalledAt(60, true)).isFalse();
        assertThat(isStalledAt(70, true)).isTrue();
        assertThat(isStalledAt(75, false)).isFalse();
    }
}
