package dev.bookpost.application.outbox.pacing;

import static org.assertj.core.api.Assertions.assertThat;

import dev.bookpost.domain.outbox.Reason;
import dev.bookpost.domain.outbox.RejectionCause;
import dev.bookpost.domain.outbox.Reply;
import dev.bookpost.domain.outbox.SendOutcome.Delivered;
import dev.bookpost.domain.outbox.SendOutcome.Rejected;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/** Runs against simulated providers on a simulated clock. */
class PacerTest {

    private static final long SECOND = 1_000_000_000;
    private static final Reply REPLY = new Reply(454, "");

    private long now;
    private final List<Long> accepted = new ArrayList<>();

    private double secondsToSend(int emails, double configuredLimit, BooleanSupplier providerAccepts) {
        Pacer pacer = new Pacer(configuredLimit, () -> now);
        while (accepted.size() < emails) {
            long wait = pacer.tryAcquire();
            now += Math.max(wait, SECOND / 1_000);
            if (wait == 0) {
                pacer.onStart();
                boolean accepts = providerAccepts.getAsBoolean();
                if (accepts) {
                    accepted.add(now);
                }
                pacer.onFinish(
                        accepts ? new Delivered(REPLY, false) : Rejected.because(RejectionCause.RATE_LIMIT, REPLY));
            }
        }
        return (double) now / SECOND;
    }

    @ParameterizedTest
    @CsvSource({"14, 1, 200", "1, 1, 40", "5, 1, 100", "200, 1, 4000", "30, 60, 200"})
    void it_finds_the_limit_of_a_sliding_window(int limit, int seconds, int emails) {
        double taken = secondsToSend(
                emails,
                Double.POSITIVE_INFINITY,
                () -> accepted.size() < limit || now - accepted.get(accepted.size() - limit) >= seconds * SECOND);
        assertThat(taken / (Math.floorDiv(emails - 1, limit) * seconds)).isBetween(1.0, 1.2);
    }

    @ParameterizedTest
    @CsvSource({"14, 14", "14, 100", "14, 2", "2, 2"})
    void it_finds_the_limit_of_a_token_bucket(int perSecond, int size) {
        AtomicLong emptyAt = new AtomicLong(-100 * SECOND);
        long interval = SECOND / perSecond;
        double taken = secondsToSend(300, Double.POSITIVE_INFINITY, () -> {
            long next = Math.max(emptyAt.get(), now - size * interval) + interval;
            if (next <= now) {
                emptyAt.set(next);
            }
            return next <= now;
        });
        assertThat(taken * perSecond / (300 - size)).isBetween(0.99, 1.3);
    }

    @Test
    void a_limit_of_one_per_second_is_used_in_full() {
        BooleanSupplier accepts = () -> accepted.isEmpty() || now - accepted.getLast() >= SECOND;
        assertThat(secondsToSend(41, Double.POSITIVE_INFINITY, accepts)).isBetween(40.0, 42.0);
    }

    @Test
    void a_configured_limit_is_never_exceeded() {
        assertThat(secondsToSend(101, 10, () -> true)).isBetween(10.0, 10.1);
    }

    @ParameterizedTest
    @EnumSource
    void a_reply_to_rcpt_slows_nobody_else(RejectionCause cause) {
        Rejected rejected = new Rejected(REPLY, null, false, false, cause, true);
        Pacer pacer = new Pacer(Double.POSITIVE_INFINITY, () -> now);

        pacer.onStart();
        pacer.onFinish(rejected);

        assertThat(pacer.rate()).isInfinite();
        assertThat(pacer.connectionLimit()).isEqualTo(Integer.MAX_VALUE);
    }

    @Test
    void bad_addresses_after_a_rate_limit_do_not_slow_the_sender_further() {
        Pacer pacer = new Pacer(Double.POSITIVE_INFINITY, () -> now);
        pacer.onStart();
        pacer.onFinish(Rejected.because(RejectionCause.RATE_LIMIT, REPLY));

        for (int i = 0; i < 1_000; i++) {
            for (long wait = pacer.tryAcquire(); wait > 0; wait = pacer.tryAcquire()) {
                now += wait;
            }
            pacer.onStart();
            pacer.onFinish(new Rejected(REPLY, Reason.NO_SUCH_ADDRESS, true, false, RejectionCause.OTHER, true));
        }

        assertThat(now / SECOND).as("the limit is forgotten after 30 seconds").isLessThanOrEqualTo(30);
    }

    @Test
    void retry_after_delays_the_next_turn_by_at_most_a_quarter_of_an_hour() {
        Pacer pacer = new Pacer(Double.POSITIVE_INFINITY, () -> now);
        pacer.obeyRetryAfter(Duration.ofSeconds(2));
        pacer.obeyRetryAfter(Duration.ofSeconds(1));
        assertThat(pacer.tryAcquire()).isEqualTo(2 * SECOND);
        assertThat(pacer.isInLongRetryAfter()).isFalse();

        pacer.obeyRetryAfter(Duration.ofSeconds(Long.MAX_VALUE));
        assertThat(pacer.tryAcquire()).isEqualTo(900 * SECOND);
        assertThat(pacer.isInLongRetryAfter()).isTrue();
        now += 900 * SECOND;
        assertThat(pacer.tryAcquire()).isZero();
    }
}
