package dev.bookpost.application.studio.heldseats;

import dev.bookpost.domain.studio.Transaction;
import dev.bookpost.domain.studio.booking.BookingRepository.Filter;
import dev.bookpost.domain.studio.booking.Resource;
import dev.bookpost.domain.studio.booking.Substitution;
import dev.bookpost.domain.studio.heldseats.HeldSeats;
import dev.bookpost.domain.studio.time.Slot;
import dev.bookpost.domain.studio.timetable.SubstitutionRepository;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import org.jspecify.annotations.NullMarked;

/** Carries a class's cancelled dates, seats, substitutes and newcomers' waitlist requests to its new hours, in the transaction that saves them. */
@NullMarked
public record ChangedSessions(Transaction tx, Resource before, Resource after, Instant now) {
    /** Whether a class's sessions may differ, in which case bookings may have been called off or restored. */
    public boolean mayDiffer() {
        return HeldSeats.changesSessions(before, after);
    }

    /** Stores the successors and moves the substitutes and requests. Returns the resource to save. */
    public Resource carry() {
        if (!mayDiffer()) {
            return after;
        }
        HeldSeats plan = plan();
        tx.schedules().replaceSuccessors(after.id(), plan.successors());
        moveSubstitutes(tx, after, now, this::newTimeOfSubstitute);
        tx.waitlistRequests().move(after.id(), this::newTimeOfRequest);
        return plan.resource();
    }

    /** Returns what the edit would lead to, without writing anything. */
    public HeldSeats plan() {
        Set<Slot> booked = mayDiffer()
                ? tx.bookings()
                        .countLiveByTime(new Filter(null, after.id(), null, now, null))
                        .keySet()
                : Set.of();
        return new HeldSeatReader(tx, now).of(before).afterEdit(after, booked, now);
    }

    /** A request has no place in line to keep, so it need not wait for the bookings to move. */
    private Optional<Slot> newTimeOfRequest(Slot old) {
        return after.isClass() && after.hasSessionAt(old.start())
                ? Optional.of(after.sessionAt(old.start()))
                : HeldSeats.onlyReplacement(before, after, old.start(), now);
    }

    /** A substitute of a session that has bookings moves when they do. */
    private Optional<Slot> newTimeOfSubstitute(Slot old) {
        return HeldSeats.onlyReplacement(before, after, old.start(), now)
                .filter(session -> tx.bookings()
                        .liveAt(after.id(), before.sessionAt(old.start()))
                        .isEmpty());
    }

    /**
     * Moves substitutes to other sessions of a resource, except to those that already have one.
     *
     * @param target returns the session that replaces an old time, or nothing if its substitute stays
     */
    public static void moveSubstitutes(
            Transaction tx, Resource resource, Instant now, Function<Slot, Optional<Slot>> target) {
        SubstitutionRepository substitutions = tx.substitutions();
        Map<Substitution, Slot> moving = new LinkedHashMap<>();
        for (Substitution change : substitutions.during(Slot.of(now, ChronoUnit.CENTURIES.getDuration()))) {
            if (change.resourceId().equals(resource.id())) {
                target.apply(change.slot()).ifPresent(session -> moving.put(change, session));
            }
        }
        moving.keySet().forEach(change -> substitutions.removeOverlapping(resource.id(), change.slot()));
        moving.forEach((change, session) -> {
            Slot period = resource.rules().withBreak(session);
            if (substitutions.during(period).stream()
                    .noneMatch(other -> other.resourceId().equals(resource.id()))) {
                substitutions.add(new Substitution(resource.id(), period, change.teacher()));
            }
        });
    }
}
