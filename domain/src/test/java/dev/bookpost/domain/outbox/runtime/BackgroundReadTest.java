package dev.bookpost.domain.outbox.runtime;

import static org.assertj.core.api.Assertions.assertThat;

import dev.bookpost.domain.outbox.runtime.BackgroundRead.Current;
import dev.bookpost.domain.outbox.runtime.BackgroundRead.Slow;
import dev.bookpost.domain.outbox.runtime.BackgroundRead.Unavailable;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Optional;
import java.util.Queue;
import java.util.function.Supplier;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

class BackgroundReadTest {
    private final Queue<Runnable> started = new ArrayDeque<>();
    private Supplier<Integer> database = () -> 1;
    private long now;
    private final BackgroundRead<Integer> count =
            new BackgroundRead<>(() -> database.get(), Duration.ZERO, started::add, () -> now);

    private void pass(int seconds) {
        now += Duration.ofSeconds(seconds).toNanos();
    }

    private void read(Supplier<Integer> result) {
        pass(3);
        count.get();
        database = result;
        started.remove().run();
    }

    @Test
    void nothing_is_read_until_somebody_asks_and_then_only_once() {
        assertThat(started).isEmpty();

        assertThat(count.get()).isEqualTo(new Slow<>(Optional.empty()));
        pass(600);
        count.get();
        started.remove().run();
        pass(2);

        assertThat(count.get()).isEqualTo(new Current<>(Optional.of(1)));
        assertThat(started).isEmpty();
    }

    @Test
    void the_last_value_stands_in_until_a_read_has_hung_for_a_minute() {
        read(() -> 7);
        pass(3);

        assertThat(count.get()).isEqualTo(new Slow<>(Optional.of(7)));
        pass(59);
        assertThat(count.get()).isEqualTo(new Slow<>(Optional.of(7)));
        pass(1);
        assertThat(count.get()).isEqualTo(new Unavailable<>());
        database = () -> 8;
        started.remove().run();
        assertThat(count.get().value()).contains(8);
    }

    @Test
    void a_failure_lasts_until_a_read_succeeds() {
        read(() -> 7);
        read(() -> {
            throw new IllegalStateException("The database is unavailable");
        });

        assertThat(count.get()).isEqualTo(new Unavailable<>());
        pass(3);
        assertThat(count.get()).isEqualTo(new Unavailable<>());
        read(() -> 9);
        assertThat(count.get().value()).contains(9);
    }

    @Test
    @Timeout(50)
    void the_wait_counts_from_the_start_of_the_read_and_not_from_each_call() {
        BackgroundRead<Integer> patient = new BackgroundRead<>(database, Duration.ofHours(1), started::add, () -> now);
        Thread.currentThread().interrupt();
        patient.get();
        assertThat(Thread.interrupted()).isTrue();
        pass(3_600);

        assertThat(patient.get().value()).isEmpty();
    }

    @Test
    void a_caller_gets_the_result_of_a_read_that_ends_in_time_on_another_thread() {
        BackgroundRead<Thread> reader = new BackgroundRead<>(Thread::currentThread, Duration.ofHours(1));

        assertThat(reader.get().value().orElseThrow()).isNotSameAs(Thread.currentThread());
    }
}
