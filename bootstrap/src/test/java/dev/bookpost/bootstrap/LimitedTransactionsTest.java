package dev.bookpost.bootstrap;

import static org.assertj.core.api.Assertions.assertThat;

import dev.bookpost.domain.studio.Transaction;
import dev.bookpost.domain.studio.Transactions;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.FutureTask;
import java.util.function.Function;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class LimitedTransactionsTest {
    private static final Transactions DIRECT = new Transactions() {
        @Override
        public <R> R call(Function<Transaction, R> work) {
            return work.apply(null);
        }
    };

    @ParameterizedTest
    @ValueSource(ints = {1, 2, 3, 4})
    void a_small_pool_serves_writers_and_readers(int poolSize) {
        Transactions limited = new LimitedTransactions(DIRECT, poolSize);
        assertThat(limited.<String>callAsWriter(tx -> "written")).isEqualTo("written");
        assertThat(limited.<String>call(tx -> "read")).isEqualTo("read");
    }

    @ParameterizedTest
    @CsvSource({"4, 2", "5, 2", "7, 4", "8, 4", "10, 6"})
    void readers_get_at_most_a_third_of_the_connections_to_themselves(int poolSize, int writers) {
        Transactions limited = new LimitedTransactions(DIRECT, poolSize);
        CompletableFuture<Boolean> released = new CompletableFuture<>();
        try {
            // Only a writer that has its permits waits without a time limit.
            assertThat(Stream.generate(() -> startWriter(limited, released)).limit(poolSize))
                    .filteredOn(Thread.State.WAITING::equals)
                    .hasSize(writers);
        } finally {
            released.complete(true);
        }
    }

    @Test
    void a_full_queue_of_writers_refuses_writers_but_not_readers() {
        Transactions limited = new LimitedTransactions(DIRECT, 10);
        CompletableFuture<Boolean> released = new CompletableFuture<>();
        try {
            for (int i = 0; i < 206; i++) {
                startWriter(limited, released);
            }
            assertThat(startWriter(limited, released)).isEqualTo(Thread.State.TERMINATED);
            assertThat(limited.<String>call(tx -> "read")).isEqualTo("read");
        } finally {
            released.complete(true);
        }
    }

    /** Returns the writer's state once it is waiting or has been refused. */
    private static Thread.State startWriter(Transactions limited, CompletableFuture<Boolean> released) {
        Thread thread =
                Thread.ofPlatform().start(new FutureTask<Boolean>(() -> limited.callAsWriter(tx -> released.join())));
        while (Set.of(Thread.State.RUNNABLE, Thread.State.BLOCKED).contains(thread.getState())) {
            Thread.onSpinWait();
        }
        return thread.getState();
    }
}
