package dev.bookpost.application.outbox.dispatch;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Checks the three promises against generated failures. {@code -Dsimulation.seed=N} repeats one run.
 *
 * <p>{@code Scenario} generates the traffic, the set-up and the failures from a seed, with real reply lines that go
 * through the SMTP adapter's parser. {@code Promises} checks the result, using only the injected failure, the settings
 * and the documented limits.
 */
@Tag("slow")
class GeneratedFailuresTest {

    @Test
    void the_promises_hold_for_fixed_seeds() {
        String seeds = System.getProperty("simulation.seed");
        check(
                seeds == null
                        ? LongStream.range(0, Long.getLong("simulation.runs", 70))
                        : Stream.of(seeds.split(",")).mapToLong(Long::parseLong));
    }

    /**
     * A refusing fallback kept emails from a recovered primary, another process's acceptances woke nobody, and one sender's quota
     * paused the others for two minutes. A retry waited behind 3,000 emails under "Sending normally".
     */
    @Test
    void the_promises_hold_for_seeds_that_found_bugs() {
        check(LongStream.of(2_788, 2_012, 3_352, 5_043, 1_702, 61_847, 901_093));
    }

    /** An email that expires after ten minutes loses three replies in an outage of 45, and is dead instead of expired. */
    @Test
    void the_last_attempt_before_an_expiry_may_lose_its_reply_too() {
        check(LongStream.of(903_025));
    }

    /** A rate limit woke the whole backlog every second, and emails were woken faster than they were claimed, or without end. */
    @Test
    void the_promises_hold_for_seeds_that_caused_too_many_writes() {
        check(LongStream.of(21_951, 3_830, 6_596, 50_473, 864, 6_855));
    }

    @Test
    @Tag("full")
    @Tag("simulation")
    void the_promises_hold_in_a_long_run() {
        check(LongStream.range(0, Long.getLong("simulation.runs", 1_000)));
    }

    @Test
    void a_seed_always_gives_the_same_run() {
        LongStream.range(0, 20)
                .forEach(seed -> assertThat(run(seed).simulation.emails.toString())
                        .isEqualTo(run(seed).simulation.emails.toString()));
    }

    /** Odd seeds run with {@code retry-for}. */
    private static Scenario run(long seed) {
        Scenario scenario = new Scenario(seed, seed % 2 == 0 ? null : Duration.ofDays(3));
        scenario.simulation.run(Duration.ofDays(30));
        return scenario;
    }

    private static void check(LongStream seeds) {
        List<String> violations = seeds.parallel()
                .mapToObj(seed -> new Promises(run(seed)).firstViolation())
                .flatMap(Optional::stream)
                .limit(Long.getLong("simulation.show", 3))
                .toList();

        assertThat(violations)
                .withFailMessage(() -> String.join("\n", violations))
                .isEmpty();
    }
}
