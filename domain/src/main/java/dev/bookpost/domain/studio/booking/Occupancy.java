package dev.bookpost.domain.studio.booking;

import dev.bookpost.domain.studio.hours.TimeRules;
import dev.bookpost.domain.studio.time.Overlaps;
import dev.bookpost.domain.studio.time.Slot;
import java.time.Instant;
import java.time.LocalDate;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** What of a resource is taken, and so what is free. */
public record Occupancy(Resource resource, List<Taken> taken, SharedSchedule shared) {

    public Occupancy(Resource resource, List<Taken> taken) {
        this(resource, taken, SharedSchedule.EMPTY);
    }

    /** @param during with the break after it */
    public record Taken(UUID bookingId, int unit, Slot during) {

        /** Whether the seat is only held for someone at the class's old time. Its unit is then negative. */
        public boolean isHeld() {
            return unit < 0;
        }
    }

    /** @param places how many can still book this time */
    public record FreeSlot(Slot slot, int places) {}

    /** As if this booking did not exist, for it may move to where it overlaps itself. */
    public Occupancy without(UUID bookingId) {
        return new Occupancy(
                resource, taken.stream().filter(other -> !other.bookingId().equals(bookingId)).toList(), shared);
    }

    /** What can be booked on these days, of which the last is not one. */
    public List<FreeSlot> freeOn(LocalDate from, LocalDate to, int minutes, Instant now) {
        return timesOn(from, to, minutes, now).stream().filter(free -> free.places() > 0).toList();
    }

    /** Like {@link #freeOn}, but includes the times that are full. */
    public List<FreeSlot> timesOn(LocalDate from, LocalDate to, int minutes, Instant now) {
        if (resource.archived()) {
            return List.of();
        }
        TimeRules rules = resource.rules();
        Overlaps overlaps = overlaps();
        return from.datesUntil(to)
                .flatMap(day -> rules.slotsOn(day, minutes, now).stream())
                .filter(slot -> !isBlocked(slot, now))
                .sorted(Comparator.comparing(Slot::start))
                .map(slot -> new FreeSlot(slot, resource.capacity() - overlaps.peak(rules.withBreak(slot))))
                .toList();
    }

    /** Returns the first free time of the shortest length in a period that starts now and whose bookings are known. */
    public Optional<FreeSlot> firstFreeWithin(Slot period) {
        TimeRules rules = resource.rules();
        return LocalDate.ofInstant(period.start(), rules.zone())
                .datesUntil(LocalDate.ofInstant(period.end(), rules.zone()))
                .flatMap(day -> freeOn(day, day.plusDays(1), rules.shortestLength(), period.start()).stream())
                .findFirst()
                .filter(free -> !rules.withBreak(free.slot()).end().isAfter(period.end()));
    }

    /** Whether one more booking stays within the capacity at every moment of the slot and its break. */
    public boolean fits(Slot slot) {
        return overlaps().peak(resource.rules().withBreak(slot)) < resource.capacity();
    }

    private Overlaps overlaps() {
        return new Overlaps(taken.stream().map(Taken::during).toList());
    }

    /** Can be empty although the slot {@link #fits}; see {@link UnitAssignment}. */
    public OptionalInt freeUnit(Slot slot) {
        Slot needed = resource.rules().withBreak(slot);
        Set<Integer> busy = taken.stream()
                .filter(other -> other.during().overlaps(needed))
                .map(Taken::unit)
                .collect(Collectors.toSet());
        return IntStream.rangeClosed(1, resource.capacity())
                .filter(unit -> !busy.contains(unit))
                .limit(Math.max(0, resource.capacity() - busy.size())) // it may have been larger when they were booked
                .findFirst();
    }

    /** Whether another resource has the teacher or room, for a booking that is not called off or for held seats. */
    public boolean isBlocked(Slot slot, Instant now) {
        return shared.blocks(resource, slot, now);
    }

    /** Whether there is a seat, and the teacher and room are available. */
    public boolean isFree(Slot slot, Instant now) {
        return fits(slot) && !isBlocked(slot, now);
    }
}
