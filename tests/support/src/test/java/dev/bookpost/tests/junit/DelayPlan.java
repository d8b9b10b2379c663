package dev.bookpost.tests.junit;

import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.SplittableRandom;

/**
 * Chooses the delays of one test. A delay depends on the seed, the test, the step and how often that step has been taken. So the same
 * seed usually delays the same claim again, even if the test runs alone. Threads that take turns differently can change that.
 */
final class DelayPlan {

    static final Duration LONGEST = Duration.ofMillis(400);
    static final Duration MOST_IN_ALL = Duration.ofSeconds(2);

    /** Delaying the test's own thread rarely exposes a race. The usual race is with a dispatcher that is late. */
    private static final double CHANCE_ON_TEST_THREAD = 0.01;

    private static final double CHANCE_ON_OTHER_THREADS = 0.03;
    private static final double CHANCE_OF_LATE_START = 0.25;
    private static final int LATE_STEPS = 2;

    private final Thread testThread = Thread.currentThread();
    private final long seed;
    private final String test;
    private final Map<String, Integer> timesTaken = new HashMap<>();
    private Duration total = Duration.ZERO;

    DelayPlan(long seed, String test) {
        this.seed = seed;
        this.test = test;
    }

    /** Returns the delay for this step of the calling thread, which is usually zero. */
    synchronized Duration next(String step) {
        if (total.compareTo(MOST_IN_ALL) >= 0) {
            return Duration.ZERO;
        }
        boolean isTestThread = Thread.currentThread().equals(testThread);
        Duration delay = !isTestThread && startsLate() ? LONGEST : delayOf(step, isTestThread);
        total = total.plus(delay);
        return delay;
    }

    /** Counts this thread's step. In some tests, the first two steps of the threads with one name are slow. For example, the dispatcher claims late. */
    private boolean startsLate() {
        String thread = Thread.currentThread().getName().replaceAll("\\d", "");
        return timesTaken.merge(thread, 1, Integer::sum) <= LATE_STEPS
                && randomFor(thread, 0).nextDouble() < CHANCE_OF_LATE_START;
    }

    /** Delays of 1 to 20 ms are as likely as those of 20 to 400 ms. */
    private Duration delayOf(String step, boolean isTestThread) {
        int times = timesTaken.merge(step, 1, Integer::sum);
        SplittableRandom random = randomFor(step, times);
        // A repeated step gets a smaller chance each time, or a loop would use up the delays of the whole test.
        double chance = (isTestThread ? CHANCE_ON_TEST_THREAD : CHANCE_ON_OTHER_THREADS) / Math.sqrt(times);
        return random.nextDouble() < chance
                ? Duration.ofMillis((long) Math.pow((double) LONGEST.toMillis(), random.nextDouble()))
                : Duration.ZERO;
    }

    private SplittableRandom randomFor(String name, int times) {
        return new SplittableRandom(new SplittableRandom(seed).nextLong() + Objects.hash(test, name, times));
    }
}
