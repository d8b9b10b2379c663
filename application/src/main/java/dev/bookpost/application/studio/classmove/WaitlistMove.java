package dev.bookpost.application.studio.classmove;

import dev.bookpost.application.studio.lifecycle.BookingLocks;
import dev.bookpost.domain.studio.booking.BookingRepository.Filter;
import dev.bookpost.domain.studio.booking.Resource;
import dev.bookpost.domain.studio.time.Slot;
import dev.bookpost.domain.studio.waitlist.WaitlistEntry;
import dev.bookpost.domain.studio.waitlist.WaitlistRepository;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;

/**
 * Moves a waitlist to its class's new time once no booking is left at the old one. For example, Ann takes her held seat and Bo cancels.
 * Staff then have no bookings to move, so no {@link ClassMove} would take the waitlist along.
 */
@NullMarked
public record WaitlistMove(BookingLocks locks, WaitlistTimes times, Instant now) {

    /** Moves those of the entries that have a new time, and tells their members. Returns whether any moved. */
    public boolean run(List<WaitlistEntry> entries) {
        boolean moved = false;
        for (WaitlistEntry entry : entries) {
            Resource resource = locks.resource(entry.resourceId());
            if (entry.slot().start().isAfter(now)
                    && !locks.isErased(entry.memberId())
                    && times.isCalledOff(resource, entry.slot())) {
                Optional<Slot> session = times.newTime(resource, entry.slot());
                session.ifPresent(slot -> move(entry, resource, slot));
                moved |= session.isPresent();
            }
        }
        return moved;
    }

    /** A member who has also joined the new session's waitlist keeps only her place from the old one. */
    private void move(WaitlistEntry entry, Resource resource, Slot session) {
        WaitlistRepository waitlists = locks.tx().waitlists();
        waitlists.list(new Filter(null, resource.id(), entry.memberId(), session.start(), session.end())).stream()
                .filter(other -> other.slot().start().equals(session.start()))
                .forEach(other -> waitlists.remove(other.id()));
        locks.tx().schedules().moveWaitlistEntry(entry.id(), session);
        ClassMoveEmail email = new ClassMoveEmail();
        email.addWaiting(entry, session);
        email.send(locks, resource, locks.member(entry.memberId()), now);
    }
}
