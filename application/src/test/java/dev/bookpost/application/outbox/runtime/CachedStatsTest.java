package dev.bookpost.application.outbox.runtime;

import static org.assertj.core.api.Assertions.assertThat;

import dev.bookpost.domain.outbox.Stats;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class CachedStatsTest {

    private final AtomicInteger reads = new AtomicInteger();
    private long now;

    @Test
    void many_callers_cost_one_read_even_if_it_fails() {
        CachedStats<Stats> stats = new CachedStats<>(
                () -> {
                    reads.incrementAndGet();
                    throw new IllegalStateException("The database is unavailable");
                },
                () -> now);

        assertThat(IntStream.range(0, 100).parallel().mapToObj(i -> stats.get().isPresent()))
                .containsOnly(false);
        assertThat(reads).hasValue(1);
        now += Duration.ofSeconds(3).toNanos();
        assertThat(stats.get()).isEmpty();
        assertThat(reads).hasValue(2);
    }
}
