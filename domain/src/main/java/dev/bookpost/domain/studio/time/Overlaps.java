package dev.bookpost.domain.studio.time;

import static java.util.Objects.requireNonNullElse;

import java.time.Instant;
import java.util.Collection;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import org.jspecify.annotations.NullMarked;

/** Counts how many of a set of time slots overlap at any moment. */
@NullMarked
public final class Overlaps {
    private final NavigableMap<Instant, Integer> countFrom = new TreeMap<>();

    public Overlaps(Collection<Slot> slots) {
        for (Slot slot : slots) {
            countFrom.merge(slot.start(), 1, Integer::sum);
            countFrom.merge(slot.end(), -1, Integer::sum);
        }
        int count = 0;
        for (Map.Entry<Instant, Integer> change : countFrom.entrySet()) {
            count += change.getValue();
            change.setValue(count);
        }
    }

    /** Returns the highest number of slots that overlap at one moment of the period. */
    public int peak(Slot period) {
        Instant from = requireNonNullElse(countFrom.floorKey(period.start()), period.start());
        return countFrom.subMap(from, period.end()).values().stream().reduce(0, Math::max);
    }
}
