package dev.bookpost.application.studio.waitlist;

import static java.util.Objects.requireNonNull;

import dev.bookpost.application.studio.bookingfacts.BookingFacts;
import dev.bookpost.application.studio.classmove.WaitlistTimes;
import dev.bookpost.application.studio.lifecycle.BookingLifecycle;
import dev.bookpost.application.studio.lifecycle.Eligibility;
import dev.bookpost.domain.studio.booking.Occupancy;
import dev.bookpost.domain.studio.booking.Resource;
import dev.bookpost.domain.studio.hours.TimeRules;
import dev.bookpost.domain.studio.time.Slot;
import java.time.Instant;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Tells which of some waiting people could take their seat now, with a number of queries that does not depend on how many they are.
 * It only reads, so it needs no lock. Any change to a booking makes it out of date.
 */
@NullMarked
final class Prospects {

    private record Seat(UUID resourceId, Slot slot) {

        Seat(Waiting waiting) {
            this(waiting.resource().id(), waiting.slot());
        }
    }

    private final BookingFacts facts;
    private final BookingLifecycle lifecycle;
    private final List<Waiting> entries;
    private final Map<Seat, Occupancy> occupancies = new HashMap<>();
    private @Nullable Set<Seat> free;
    private @Nullable Eligibility eligibility;

    Prospects(BookingFacts facts, BookingLifecycle lifecycle, List<Waiting> entries) {
        this.facts = facts;
        this.lifecycle = lifecycle;
        this.entries = entries;
    }

    /** Whether the seat is free, and the member could book it if nobody else were waiting. */
    boolean canTakeSeat(Waiting waiting) {
        if (!isFree(waiting)) {
            return false;
        }
        if (eligibility == null) {
            eligibility = lifecycle.eligibilityOf(
                    facts.tx(),
                    entries.stream()
                            .filter(this::isFree)
                            .map(other -> other.entry().memberId())
                            .collect(Collectors.toSet()));
        }
        return eligibility
                .objectionTo(waiting.entry().memberId(), waiting.resource(), waiting.slot())
                .isEmpty();
    }

    /** Returns new prospects for the rest of the line. A promotion frees no seat, so those that were taken are not read again. */
    Prospects afterPromotion(List<Waiting> rest) {
        return new Prospects(
                facts, lifecycle, rest.stream().filter(this::isFree).toList());
    }

    /** Returns what is taken at the entry's time, for booking it. */
    Occupancy occupancy(Waiting waiting) {
        return occupancies.computeIfAbsent(
                new Seat(waiting), seat -> facts.occupancy(waiting.resource(), waiting.slot()));
    }

    private boolean isFree(Waiting waiting) {
        if (free == null) {
            free = readFreeSeats();
        }
        return free.contains(new Seat(waiting));
    }

    private Set<Seat> readFreeSeats() {
        Map<Seat, Waiting> seats = new HashMap<>();
        entries.forEach(waiting -> seats.putIfAbsent(new Seat(waiting), waiting));
        List<Waiting> open = seats.values().stream().filter(this::isOpen).toList();
        Function<Waiting, Occupancy> taken = open.size() > 1 ? readTogether(open) : this::occupancy;
        return open.stream()
                .filter(waiting -> taken.apply(waiting).isFree(waiting.slot(), lifecycle.now()))
                .map(Seat::new)
                .collect(Collectors.toSet());
    }

    private boolean isOpen(Waiting waiting) {
        TimeRules rules = waiting.resource().rules();
        // A waitlist that exists need not wait for booking to open, for example after its workshop was postponed.
        Instant from = Collections.max(List.of(lifecycle.now(), rules.opensAt(waiting.slot())));
        return !waiting.resource().archived()
                && rules.objectionTo(waiting.slot(), from).isEmpty();
    }

    private Function<Waiting, Occupancy> readTogether(List<Waiting> seats) {
        Map<UUID, Resource> resources = new HashMap<>();
        seats.forEach(waiting -> resources.put(waiting.resource().id(), waiting.resource()));
        Slot span = WaitlistTimes.spanning(seats.stream().map(Waiting::period).toList());
        Map<UUID, Occupancy> byResource =
                facts.tx().bookings().occupancies(List.copyOf(resources.values()), span).stream()
                        .collect(Collectors.toMap(
                                occupancy -> occupancy.resource().id(), occupancy -> occupancy));
        return waiting -> requireNonNull(byResource.get(waiting.resource().id()));
    }
}
