package dev.bookpost.application.studio.classmove;

import dev.bookpost.application.studio.heldseats.HeldSeatReader;
import dev.bookpost.domain.studio.Transaction;
import dev.bookpost.domain.studio.booking.BookingRepository.Filter;
import dev.bookpost.domain.studio.booking.Resource;
import dev.bookpost.domain.studio.changepolicy.ChangePolicy;
import dev.bookpost.domain.studio.heldseats.HeldSeats;
import dev.bookpost.domain.studio.hours.BookingWindow;
import dev.bookpost.domain.studio.time.Slot;
import dev.bookpost.domain.studio.waitlist.WaitlistEntry;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** Decides what a resource's current rules mean for the time of a waitlist. */
@NullMarked
public final class WaitlistTimes {
    private final Transaction tx;
    private final Instant now;
    private final List<WaitlistEntry> entries;
    private final HeldSeatReader held;
    private @Nullable Map<UUID, Map<Slot, Integer>> booked;

    /** Takes the entries that it will be asked about. It needs at most one query for all of them, and one for each postponed class. */
    public WaitlistTimes(Transaction tx, List<WaitlistEntry> entries, Instant now) {
        this.tx = tx;
        this.entries = entries;
        this.now = now;
        this.held = new HeldSeatReader(tx, now);
    }

    /** Judges a resource's waitlists by the successors of an edit that has not been saved. */
    public void assume(HeldSeats planned) {
        held.assume(planned);
    }

    /** Whether the waitlist must end or go to its {@link #newTime}, because its time is no longer offered. */
    public boolean isCalledOff(Resource resource, Slot slot) {
        return resource.archived()
                || (resource.rules()
                                .objectionTo(ChangePolicy.currentTime(resource, slot), now, BookingWindow.OVERRIDDEN)
                                .isPresent()
                        && !awaitsMove(resource, slot));
    }

    /** After a class's time has changed, its waitlist stays as long as there are bookings that it could move with. */
    private boolean awaitsMove(Resource resource, Slot slot) {
        if (!resource.isClass()
                || resource.rules().isClosed(slot)
                || (!resource.ownRules().isWithinDays(slot.start())
                        && !held.of(resource).canMove(slot.start()))) {
            return false;
        }
        if (booked == null) {
            Slot span = spanning(entries.stream().map(WaitlistEntry::slot).toList());
            booked = tx.bookings().countLiveByResource(new Filter(null, null, null, span.start(), span.end()));
        }
        return booked.getOrDefault(resource.id(), Map.of()).keySet().stream()
                .anyMatch(time -> time.start().equals(slot.start()));
    }

    /** Returns the session that takes over the waitlist of a called-off time, if exactly one replaces it and is open. */
    public Optional<Slot> newTime(Resource resource, Slot slot) {
        return HeldSeats.isDropped(resource, slot) ? held.of(resource).newTimeOfWaitlist(slot, now) : Optional.empty();
    }

    /** Returns the period from the first start to the last end of one or more times. */
    public static Slot spanning(List<Slot> times) {
        return new Slot(
                Collections.min(times.stream().map(Slot::start).toList()),
                Collections.max(times.stream().map(Slot::end).toList()));
    }
}
