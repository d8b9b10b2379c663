package dev.bookpost.domain.studio.booking;

import dev.bookpost.domain.studio.booking.Occupancy.Taken;
import dev.bookpost.domain.studio.time.Slot;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.jspecify.annotations.NullMarked;

/**
 * The unit for a new booking, and the bookings that must change units to free it.
 *
 * @param reassigned the new unit by booking id, in order of start time
 */
@NullMarked
public record UnitAssignment(int unit, Map<UUID, Integer> reassigned) {
    /**
     * Assigns units in order of start time, which never needs more units than the peak overlap. A booking keeps its
     * unit where it can, and always if it starts before the new one.
     *
     * @param taken every booking that ends after the new one starts
     */
    public static UnitAssignment makeRoom(Slot needed, List<Taken> taken) {
        Map<Integer, Instant> busyUntil = new HashMap<>();
        List<Taken> later = new ArrayList<>();
        for (Taken booking : taken.stream().filter(seat -> !seat.isHeld()).toList()) {
            if (booking.during().start().isAfter(needed.start())) {
                later.add(booking);
            } else if (booking.during().overlaps(needed)) {
                busyUntil.put(booking.unit(), booking.during().end());
            }
        }
        int unit = occupy(busyUntil, needed, 1);

        later.sort(Comparator.comparing(booking -> booking.during().start()));
        Map<UUID, Integer> reassigned = new LinkedHashMap<>();
        for (Taken booking : later) {
            int assigned = occupy(busyUntil, booking.during(), booking.unit());
            if (assigned != booking.unit()) {
                reassigned.put(booking.bookingId(), assigned);
            }
        }
        return new UnitAssignment(unit, reassigned);
    }

    private static int occupy(Map<Integer, Instant> busyUntil, Slot slot, int preferred) {
        int unit = preferred;
        for (int next = 1; busyUntil.getOrDefault(unit, Instant.MIN).isAfter(slot.start()); next++) {
            unit = next;
        }
        busyUntil.put(unit, slot.end());
        return unit;
    }
}
