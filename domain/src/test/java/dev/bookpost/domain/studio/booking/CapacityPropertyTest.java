package dev.bookpost.domain.studio.booking;

import static org.assertj.core.api.Assertions.assertThat;

import dev.bookpost.domain.studio.booking.Occupancy.Taken;
import dev.bookpost.domain.studio.hours.DayRange;
import dev.bookpost.domain.studio.hours.OpeningHours;
import dev.bookpost.domain.studio.hours.TimeRules;
import dev.bookpost.domain.studio.time.Slot;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.UUID;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class CapacityPropertyTest {
    private static final LocalDate DAY = LocalDate.EPOCH;

    @Test
    void capacity_agrees_with_a_brute_force_count_and_no_unit_is_shared() {
        int reassignments = 0;
        for (int seed = 0; seed < 200; seed++) {
            Random random = new Random(seed);
            int capacity = 1 + random.nextInt(5);
            int breakHours = random.nextInt(2);
            List<Taken> taken = new ArrayList<>();
            for (int step = 0; step < 40; step++) {
                int from = random.nextInt(24);
                int length = 1 + random.nextInt(5);
                Slot slot = hours(from, length);
                long peak = IntStream.range(from, from + length + breakHours)
                        .mapToLong(hour -> taken.stream()
                                .map(Taken::during)
                                .filter(hours(hour, 1)::overlaps)
                                .count())
                        .max()
                        .orElseThrow();
                Occupancy occupancy = new Occupancy(resource(capacity, breakHours), taken);
                int offered = occupancy.freeOn(DAY, DAY.plusDays(1), length * 60, Instant.EPOCH).stream()
                        .filter(free -> free.slot().equals(slot))
                        .mapToInt(Occupancy.FreeSlot::places)
                        .sum();
                assertThat(offered).as("seed %d", seed).isEqualTo(capacity - peak);
                assertThat(occupancy.fits(slot)).as("seed %d", seed).isEqualTo(peak < capacity);
                if (peak < capacity) {
                    reassignments += add(taken, hours(from, length + breakHours));
                    assertThat(taken)
                            .as("seed %d", seed)
                            .allMatch(one -> one.unit() <= capacity && !sharesUnit(one, taken));
                }
            }
        }
        assertThat(reassignments).isPositive();
    }

    private static int add(List<Taken> taken, Slot needed) {
        UnitAssignment assignment = UnitAssignment.makeRoom(needed, taken);
        taken.replaceAll(old -> new Taken(
                old.bookingId(), assignment.reassigned().getOrDefault(old.bookingId(), old.unit()), old.during()));
        taken.add(new Taken(new UUID(0, taken.size()), assignment.unit(), needed));
        return assignment.reassigned().size();
    }

    private static boolean sharesUnit(Taken one, List<Taken> all) {
        return all.stream()
                .anyMatch(other -> !other.equals(one)
                        && other.unit() == one.unit()
                        && other.during().overlaps(one.during()));
    }

    private static Slot hours(int from, int length) {
        return Slot.of(Instant.EPOCH.plus(Duration.ofHours(from)), Duration.ofHours(length));
    }

    private static Resource resource(int capacity, int breakHours) {
        TimeRules rules = new TimeRules(
                ZoneOffset.UTC,
                new OpeningHours(Map.of()),
                DayRange.UNLIMITED,
                List.of(),
                List.of(),
                60,
                breakHours * 60,
                0,
                30,
                false);
        return TestResources.of(capacity, rules);
    }
}
