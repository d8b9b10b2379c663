package dev.bookpost.application.outbox;

import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.NullMarked;

/** Counts the events of the last minute, in tenths of a second. It is not thread-safe. */
@NullMarked
final class RateMeter {

    private static final int TICKS_PER_SECOND = 10;
    private static final long TICK_NANOS = TimeUnit.SECONDS.toNanos(1) / TICKS_PER_SECOND;
    private static final int WINDOW_TICKS = 60 * TICKS_PER_SECOND;

    private final NavigableMap<Long, Integer> countByTick = new TreeMap<>();

    void add(long now) {
        long tick = now / TICK_NANOS;
        if (countByTick.merge(tick, 1, Integer::sum) == 1) {
            countByTick.headMap(tick - WINDOW_TICKS).clear();
        }
    }

    int countInLastSecond(long now) {
        return countSince(now / TICK_NANOS - TICKS_PER_SECOND);
    }

    /** Returns the average since the first event of the last minute. */
    double perSecond(long now) {
        long tick = now / TICK_NANOS;
        Long first = countByTick.ceilingKey(tick - WINDOW_TICKS);
        if (first == null) {
            return 0;
        }
        return (double) countSince(first) * TICKS_PER_SECOND / Math.max(TICKS_PER_SECOND, tick - first);
    }

    private int countSince(long tick) {
        return countByTick.tailMap(tick).values().stream()
                .mapToInt(Integer::intValue)
                .sum();
    }
}
