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

    private static final Duration LONGEST = Duration.ofSeconds(15);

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

    public static void within(Duration longest, BooleanSupplier condition) {
        long end = System.nanoTime() + longest.toNanos();
        while (!condition.getAsBoolean()) {
            if (System.nanoTime() - end > 0) {
                throw new AssertionError("Did not happen within " + longest.toSeconds() + " s");
            }
            LockSupport.parkNanos(Duration.ofMillis(5).toNanos());
        }
    }
}
