package dev.bookpost.application.outbox.blame;

import static org.assertj.core.api.Assertions.assertThat;

import dev.bookpost.application.outbox.blame.Breaker.State;
import dev.bookpost.domain.outbox.Reply;
import dev.bookpost.domain.outbox.SendOutcome;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class BreakerTest {
    private static final Failure FAILURE = Failure.of(new SendOutcome.Unreachable(new Reply(0, "Refused")));

    private long seconds = -100; // System.nanoTime can be negative
    private final Breaker breaker = new Breaker(() -> TimeUnit.SECONDS.toNanos(seconds));

    /** Fails, and returns how many seconds pass until the next probe. */
    private long waitAfterFailure() {
        breaker.open(FAILURE, Backoff.PAUSES);
        long start = seconds;
        while (breaker.state() == State.OPEN) {
            seconds++;
        }
        return seconds - start;
    }

    @Test
    void it_opens_at_a_failure_lets_one_probe_through_and_closes() {
        assertThat(breaker.state()).isEqualTo(State.CLOSED);
        waitAfterFailure();
        assertThat(breaker.state()).isEqualTo(State.HALF_OPEN);
        assertThat(breaker.cause()).isEqualTo(FAILURE);

        breaker.startInterval();
        assertThat(breaker.state()).isEqualTo(State.OPEN);

        breaker.close();
        assertThat(breaker.state()).isEqualTo(State.CLOSED);
        assertThat(breaker.cause()).isNull();
    }

    @Test
    void the_interval_doubles_and_starts_again_after_it_has_closed() {
        assertThat(Stream.generate(this::waitAfterFailure).limit(8))
                .containsExactly(1L, 2L, 4L, 8L, 16L, 32L, 60L, 60L);

        breaker.close();

        assertThat(waitAfterFailure()).isOne();
    }

    @Test
    void workers_that_meet_the_same_failure_do_not_put_off_the_probe() {
        breaker.open(FAILURE, Backoff.LOST_REPLY_PROBES);
        seconds += 10;
        breaker.open(FAILURE, Backoff.LOST_REPLY_PROBES);

        assertThat(breaker.timeToProbe()).hasSeconds(5);
    }

    @Test
    void resuming_allows_a_probe_at_once_and_the_next_interval_is_short() {
        Stream.generate(this::waitAfterFailure)
                .limit(6)
                .forEach(wait -> assertThat(wait).isPositive());
        breaker.startInterval();

        breaker.makeProbeDue();

        assertThat(breaker.state()).isEqualTo(State.HALF_OPEN);
        assertThat(waitAfterFailure()).isOne();
    }

    @Test
    void a_failure_with_other_intervals_starts_at_their_first() {
        Stream.generate(this::waitAfterFailure)
                .limit(8)
                .forEach(wait -> assertThat(wait).isPositive());

        breaker.open(FAILURE, Backoff.LOST_REPLY_PROBES);

        assertThat(breaker.timeToProbe()).hasSeconds(15);
    }
}
