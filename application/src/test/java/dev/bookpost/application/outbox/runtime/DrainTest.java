package dev.bookpost.application.outbox.runtime;

import static org.assertj.core.api.Assertions.assertThat;

import dev.bookpost.domain.outbox.Relay;
import dev.bookpost.domain.outbox.RelayState;
import dev.bookpost.domain.outbox.Stats;
import dev.bookpost.domain.outbox.health.OutboxActivity;
import dev.bookpost.domain.outbox.replies.NoServer;
import dev.bookpost.domain.outbox.store.OutboxStore;
import java.lang.reflect.Proxy;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Drains one queued email during a failure that has just begun. A simulated second passes between two looks at the store. */
class DrainTest {
    private static long secondsWaited(int due, RelayState state, String error) {
        Relay relay = new Relay(state, Instant.EPOCH, error);
        Stats stats = new Stats(1, due, 0, 0, 0, 0, false, relay, null);
        AtomicLong second = new AtomicLong(-1);
        OutboxStore store = (OutboxStore) Proxy.newProxyInstance(
                DrainTest.class.getClassLoader(),
                new Class<?>[] {OutboxStore.class},
                (self, method, arguments) -> switch (method.getName()) {
                    case "stats" -> {
                        second.incrementAndGet();
                        yield stats;
                    }
                    case "activitySince" -> new OutboxActivity(stats, 1, 0, 0);
                    case "readProblems" ->
                        FakeProblems.read(arguments[0], Instant.ofEpochSecond(second.get()), List.of());
                    default -> throw new UnsupportedOperationException(method.getName());
                });
        new Drain(store, () -> false, () -> Instant.ofEpochSecond(second.get()))
                .await(Duration.ofMinutes(1), true, () -> {});
        return second.get();
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 0})
    void it_waits_four_seconds_for_an_unreachable_server_even_between_two_retries(int due) {
        assertThat(secondsWaited(due, RelayState.UNREACHABLE, "Cannot connect")).isEqualTo(4);
    }

    @Test
    void it_returns_at_once_without_a_configured_server() {
        assertThat(secondsWaited(1, RelayState.UNREACHABLE, NoServer.REPLY.text()))
                .isZero();
    }

    @Test
    void it_returns_at_once_after_a_refused_login() {
        assertThat(secondsWaited(1, RelayState.PASSWORD_REFUSED, "535 Bad credentials"))
                .isZero();
    }
}
