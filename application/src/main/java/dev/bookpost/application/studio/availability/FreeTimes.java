package dev.bookpost.application.studio.availability;

import dev.bookpost.domain.studio.Transaction;
import dev.bookpost.domain.studio.booking.Occupancy;
import dev.bookpost.domain.studio.booking.Occupancy.FreeSlot;
import dev.bookpost.domain.studio.booking.Resource;
import dev.bookpost.domain.studio.hours.TimeRules;
import dev.bookpost.domain.studio.time.Slot;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.stream.Stream;

/** Searches for free times, skipping long closures. It needs no lock. */
public record FreeTimes(Transaction tx, Resource resource, Instant now) {

    private static final int MOST_ALTERNATIVES = 5;

    /** Finds each resource's next time of the shortest length within a month of open days. */
    public static Map<UUID, NextTime> nextOfEach(Transaction tx, List<Resource> resources, Instant now) {
        Map<UUID, NextTime> next = new HashMap<>();
        // Most resources are free soon, which spares reading a month of their bookings.
        Slot soon = Slot.of(now, Duration.ofDays(3));
        for (Occupancy known : tx.bookings().occupancies(resources, soon)) {
            known.firstFreeWithin(soon).ifPresent(free -> next.put(known.resource().id(), new NextTime.Free(free)));
        }
        List<Resource> rest = resources.stream().filter(resource -> !next.containsKey(resource.id())).toList();
        List<Occupancy> month = rest.stream()
                .flatMap(resource -> NextTime.daysToSearch(resource, now).reversed().stream()
                        .limit(1)
                        .map(last -> resource.rules().days(last, last.plusDays(1)).end()))
                .max(Comparator.naturalOrder())
                .map(end -> tx.bookings().occupancies(rest, new Slot(now, end)))
                .orElseGet(() -> rest.stream().map(resource -> new Occupancy(resource, List.of())).toList());
        month.forEach(known -> next.put(known.resource().id(), NextTime.of(known, now)));
        return next;
    }

    /** From the day before to a week after. */
    public List<Slot> nearest(Slot wanted) {
        TimeRules rules = resource.rules();
        Instant near = rules.nearestBookable(wanted.start(), now);
        int minutes = rules.nearestLength(wanted.length());
        List<LocalDate> days = rules.daysToSearch(near.minus(Duration.ofDays(1)), 8, now);
        List<Slot> candidates = new ArrayList<>();
        Iterator<FreeSlot> free = freeOn(days, minutes).iterator();
        int later = 0;
        while (later < MOST_ALTERNATIVES && free.hasNext()) { // times come in order, so the rest cannot be nearer
            Slot slot = free.next().slot();
            candidates.add(slot);
            if (!slot.start().isBefore(near)) {
                later++;
            }
        }
        return candidates.stream()
                .sorted(Comparator.comparing(slot -> Duration.between(near, slot.start()).abs()))
                .limit(MOST_ALTERNATIVES)
                .toList();
    }

    private Stream<FreeSlot> freeOn(List<LocalDate> days, int minutes) {
        if (days.isEmpty()) {
            return Stream.empty();
        }
        Slot period = resource.rules().days(days.getFirst(), days.getLast().plusDays(1));
        Occupancy occupancy = tx.bookings().occupancy(resource, period);
        return days.stream().flatMap(day -> occupancy.freeOn(day, day.plusDays(1), minutes, now).stream());
    }
}
