package dev.bookpost.tests;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.function.IntFunction;
import java.util.stream.IntStream;

/** For what happens on other threads. */
public final class Eventually {

    /**
     * Only a hang should reach this. It is under a minute, so that a default lease or retry cannot hide a bug. A test
     * that must not wait for a shorter timer needs its own limit.
     */
    public static final Duration LONGEST = Duration.ofSeconds(50);

    private static final Duration SHORTEST_PAUSE = Duration.ofMillis(5);

    private Eventually() {}

    /** @return what each of so many threads got */
    public static <T> List<T> atOnce(int threads, IntFunction<T> work) throws InterruptedException {
        try (ExecutorService people = Executors.newFixedThreadPool(threads)) {
            List<Callable<T>> tasks =
                    IntStream.range(0, threads).<Callable<T>>mapToObj(i -> () -> work.apply(i)).toList();
            return people.invokeAll(tasks).stream().map(Future::resultNow).toList();
        }
    }

    public static void until(BooleanSupplier condition) {
        within(LONGEST, condition);
    }

    /** Looks less and less often, because a query of a database or a browser takes the processor from the awaited work. */
    public static void within(Duration longest, BooleanSupplier condition) {
        poll(longest, Duration.ofMillis(200), condition);
    }

    /** Repeats a step every few milliseconds until it returns true, to generate load or to catch a brief moment. */
    public static void repeat(Duration longest, BooleanSupplier step) {
        poll(longest, SHORTEST_PAUSE, step);
    }

    private static void poll(Duration longest, Duration longestPause, BooleanSupplier condition) {
        long start = System.nanoTime();
        while (!condition.getAsBoolean()) {
            long waited = System.nanoTime() - start;
            if (waited > longest.toNanos()) {
                throw new AssertionError("Did not happen within " + longest.toSeconds() + " s");
            }
            LockSupport.parkNanos(Math.clamp(waited / 10, SHORTEST_PAUSE.toNanos(), longestPause.toNanos()));
        }
    }
}
