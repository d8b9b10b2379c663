package dev.bookpost.tests.junit;

import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.SplittableRandom;

/**
 * Chooses the delays of one test. A delay depends on the seed, the test, the step and how often that step has been taken. So the same
 * seed delays the same claim again, even if the test runs alone or its threads take turns differently.
 */
final class DelayPlan {

    static final Duration LONGEST = Duration.ofMillis(400);
    static final Duration MOST_IN_ALL = Duration.ofSeconds(2);

    /** The test's own thread takes most steps, but it rarely matters when. The usual race is with a dispatcher that is late. */
    private static final double CHANCE_ON_TEST_THREAD = 0.01;

    private static final double CHANCE_ON_OTHER_THREADS = 0.1;

    private final Thread testThread = Thread.currentThread();
    private final long seed;
    private final String test;
    private final Map<String, Integer> timesTaken = new HashMap<>();
    private Duration total = Duration.ZERO;

    DelayPlan(long seed, String test) {
        this.seed = seed;
        this.test = test;
    }

    /** Returns the delay for this step, which is usually zero. Delays of 1 to 20 ms are as likely as those of 20 to 400 ms. */
    synchronized Duration next(String step) {
        int times = timesTaken.merge(step, 1, Integer::sum);
        var random = new SplittableRandom(new SplittableRandom(seed).nextLong() + Objects.hash(test, step, times));
        double chance = Thread.currentThread().equals(testThread) ? CHANCE_ON_TEST_THREAD : CHANCE_ON_OTHER_THREADS;
        // A repeated step gets a smaller chance each time, or a loop would use up the delays of the whole test.
        if (random.nextDouble() >= chance / Math.sqrt(times) || total.compareTo(MOST_IN_ALL) >= 0) {
            return Duration.ZERO;
        }
        Duration delay = Duration.ofMillis((long) Math.pow((double) LONGEST.toMillis(), random.nextDouble()));
        total = total.plus(delay);
        return delay;
    }
}
