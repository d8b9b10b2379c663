package dev.bookpost.application.studio.classmove;

import dev.bookpost.application.studio.bookingfacts.OwnOverlaps;
import dev.bookpost.application.studio.classmove.ClassMoves.Obstacle;
import dev.bookpost.application.studio.classmove.ClassMoves.Result;
import dev.bookpost.application.studio.heldseats.ChangedSessions;
import dev.bookpost.application.studio.lifecycle.BookingLocks;
import dev.bookpost.domain.studio.booking.Booking;
import dev.bookpost.domain.studio.booking.Resource;
import dev.bookpost.domain.studio.heldseats.MoveDecision;
import dev.bookpost.domain.studio.hours.TimeRules;
import dev.bookpost.domain.studio.time.Slot;
import dev.bookpost.domain.studio.timetable.ScheduleRepository.Successor;
import dev.bookpost.domain.studio.waitlist.WaitlistEntry;
import dev.bookpost.domain.studio.waitlist.WaitlistRepository;
import java.time.Instant;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Collectors;
import org.jspecify.annotations.NullMarked;

/** One move of a class, under the locks of its resource and members. */
@NullMarked
record ClassMove(BookingLocks locks, Resource resource, MoveDecision decision, Instant now) {

    Result run(List<Booking> found) {
        List<Booking> remaining = new ArrayList<>(found.stream()
                .map(locks::lock)
                .filter(booking -> booking.state().isLive())
                .toList());
        Map<UUID, ClassMoveEmail> emails = new LinkedHashMap<>();
        ChangedSessions.moveSubstitutes(locks.tx(), resource, now, this::newTimeOfSubstitute);
        List<WaitlistEntry> entries = takeOffWaitlists();
        store(decision.whileMoving(
                remaining.stream().map(booking -> booking.slot().start()).collect(Collectors.toSet())));
        Set<Instant> vacated = new HashSet<>();
        int total = remaining.size();
        int before;
        // A session can be in the way of the previous one until it has moved itself.
        do {
            before = remaining.size();
            for (Booking booking : List.copyOf(remaining)) {
                move(booking, found).ifPresent(moved -> {
                    remaining.remove(booking);
                    vacated.add(booking.slot().start());
                    emails.computeIfAbsent(booking.memberId(), id -> new ClassMoveEmail())
                            .add(booking.slot(), moved);
                });
            }
        } while (remaining.size() < before);
        store(decision.afterMoving(remaining, vacated));
        int members = emails.size();
        Map<Obstacle, Integer> stayed = new EnumMap<>(Obstacle.class);
        for (Booking booking : remaining) {
            Obstacle why = obstacle(booking, found).orElse(Obstacle.FULL);
            stayed.merge(why, 1, Integer::sum);
            if (!locks.isErased(booking.memberId())) {
                emails.computeIfAbsent(booking.memberId(), id -> new ClassMoveEmail())
                        .addStayed(resource, booking, why);
            }
        }
        for (WaitlistEntry entry : entries) {
            Slot slot = vacated.contains(entry.slot().start())
                    ? target(entry.slot()).orElseThrow()
                    : entry.slot();
            waitlists().add(resource.id(), entry.memberId(), slot, entry.note());
            if (!slot.equals(entry.slot())) {
                emails.computeIfAbsent(entry.memberId(), id -> new ClassMoveEmail())
                        .addWaiting(entry, slot);
            }
        }
        locks.tx()
                .waitlistRequests()
                .move(resource.id(), old -> target(old).filter(slot -> vacated.contains(old.start())));
        emails.forEach((id, email) -> email.send(locks, resource, locks.member(id), now));
        return new Result(total - remaining.size(), members, stayed);
    }

    /** A substitute who is already set for the new session stays there. */
    private Optional<Slot> newTimeOfSubstitute(Slot old) {
        return target(old)
                .filter(slot -> old.start().isAfter(now)
                        && !resource.rules().withBreak(slot).equals(old));
    }

    private Optional<Booking> move(Booking booking, List<Booking> beforeMove) {
        // Making room for another booking may have given this one a different unit.
        return target(booking.slot())
                .filter(slot -> obstacle(booking, beforeMove).isEmpty())
                .flatMap(slot -> locks.seats().moveQuietly(locks.lock(booking), slot));
    }

    /** Returns what keeps a booking from moving even if there is a seat. */
    private Optional<Obstacle> obstacle(Booking booking, List<Booking> beforeMove) {
        if (booking.details().offered()) {
            return Optional.of(Obstacle.OFFER);
        }
        if (booking.details().attendance() != null) {
            return Optional.of(Obstacle.ATTENDANCE);
        }
        Slot slot = decision.target(booking.slot().start()).orElseThrow();
        if (!resource.rules().isWithinDays(slot.start())) {
            return Optional.of(Obstacle.OUTSIDE_DAYS);
        }
        if (target(booking.slot()).isEmpty()) {
            return Optional.of(slot.start().isAfter(now) ? Obstacle.CLOSED : Obstacle.STARTED);
        }
        return isBusy(booking, slot, beforeMove) ? Optional.of(Obstacle.CLASH) : Optional.empty();
    }

    /**
     * Whether the member has another booking at the new time. Those that they already had at the old time do not count:
     * a second seat in the same session, or another resource.
     */
    private boolean isBusy(Booking booking, Slot slot, List<Booking> beforeMove) {
        List<Booking> ahead = locks.tx().bookings().findAhead(booking.memberId(), now);
        // This class's own bookings count although they are at a dropped time, because they have yet to move.
        boolean hasOtherSession = ahead.stream()
                .filter(other ->
                        other.resourceId().equals(resource.id()) && other.slot().overlaps(slot))
                .anyMatch(other -> beforeMove.stream()
                        .noneMatch(
                                old -> old.id().equals(other.id()) && old.slot().equals(booking.slot())));
        List<Booking> elsewhere = ahead.stream()
                .filter(other -> !other.resourceId().equals(resource.id())
                        && !other.slot().overlaps(booking.slot()))
                .toList();
        return hasOtherSession
                || new OwnOverlaps(locks.tx(), elsewhere, now)
                        .overlapping(booking.memberId(), slot)
                        .findAny()
                        .isPresent();
    }

    /** Returns the new time for an old one, unless it is closed or has started. */
    private Optional<Slot> target(Slot old) {
        TimeRules rules = resource.rules();
        return decision.target(old.start())
                .filter(slot -> slot.start().isAfter(now) && rules.isScheduled(slot) && !rules.isClosed(slot));
    }

    /**
     * Otherwise a waitlist would close when its last booking leaves, or be given the seats that the bookings are moving
     * to. The entries are in order of joining, so those who waited at the old time stay ahead.
     */
    private List<WaitlistEntry> takeOffWaitlists() {
        List<WaitlistEntry> entries = waitlists().ofResources(List.of(resource.id())).stream()
                .filter(entry -> target(entry.slot()).isPresent()
                        || (resource.rules().isScheduled(entry.slot()) && decision.affects(entry.slot())))
                .filter(entry -> !locks.isErased(entry.memberId()))
                .toList();
        entries.forEach(entry -> waitlists().remove(entry.id()));
        return entries;
    }

    private void store(List<Successor> successors) {
        locks.tx().schedules().replaceSuccessors(resource.id(), successors);
    }

    private WaitlistRepository waitlists() {
        return locks.tx().waitlists();
    }
}
