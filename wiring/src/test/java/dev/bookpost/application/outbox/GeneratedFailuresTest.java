package dev.bookpost.application.outbox;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Checks the three promises against generated failures. {@code -Dsimulation.seed=N} repeats one run. */
class GeneratedFailuresTest {

    @Test
    void the_promises_hold_for_fixed_seeds() {
        String seeds = System.getProperty("simulation.seed");
        check(
                seeds == null
                        ? LongStream.range(0, Long.getLong("simulation.runs", 70))
                        : Stream.of(seeds.split(",")).mapToLong(Long::parseLong));
    }

    /** In these, filtered emails keep failing after an outage has ended, and take every probe. */
    @Test
    void the_promises_hold_when_a_filter_outlasts_an_outage() {
        check(LongStream.of(1_000_256, 1_000_677, 1_001_063));
    }

    @Test
    @Tag("full")
    @Tag("simulation")
    void the_promises_hold_in_a_long_run() {
        check(LongStream.concat(LongStream.range(70, 140), LongStream.range(1_000_000, 1_005_000)));
    }

    @Test
    void a_seed_always_gives_the_same_run() {
        LongStream.range(0, 20)
                .forEach(seed -> assertThat(run(seed).simulation.emails.toString())
                        .isEqualTo(run(seed).simulation.emails.toString()));
    }

    private static Scenario run(long seed) {
        Scenario scenario = new Scenario(seed);
        scenario.simulation.run(Duration.ofDays(10));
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
