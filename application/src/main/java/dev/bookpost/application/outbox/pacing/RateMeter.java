package dev.bookpost.application.outbox.pacing;

import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.NullMarked;

/**
 * Counts the emails that were accepted in the last minute, in ticks of a tenth of a second. Its times are a monotonic
 * clock's nanoseconds. Not thread-safe.
 */
@NullMarked
final class RateMeter {

    private static final int TICKS_PER_SECOND = 10;
    private static final long TICK_NANOS = TimeUnit.SECONDS.toNanos(1) / TICKS_PER_SECOND;
    private static final int WINDOW_TICKS = 60 * TICKS_PER_SECOND;

    private final NavigableMap<Long, Integer> countByTick = new TreeMap<>();
    private int total;

    void add(long now) {
        long tick = now / TICK_NANOS;
        total++;
        if (countByTick.merge(tick, 1, Integer::sum) == 1) {
            forgetBefore(tick - WINDOW_TICKS);
        }
    }

    int countInLastSecond(long now) {
        return countByTick.tailMap(now / TICK_NANOS - TICKS_PER_SECOND).values().stream()
                .mapToInt(Integer::intValue)
                .sum();
    }

    /**
     * Returns the average rate since the first email of the last minute. For example, 50 emails in the last five
     * seconds, after an idle hour, are ten a second.
     */
    double perSecond(long now) {
        long tick = now / TICK_NANOS;
        forgetBefore(tick - WINDOW_TICKS);
        if (countByTick.isEmpty()) {
            return 0;
        }
        return (double) total * TICKS_PER_SECOND / Math.max(TICKS_PER_SECOND, tick - countByTick.firstKey());
    }

    private void forgetBefore(long tick) {
        while (!countByTick.isEmpty() && countByTick.firstKey() < tick) {
            total -= countByTick.pollFirstEntry().getValue();
        }
    }
}
