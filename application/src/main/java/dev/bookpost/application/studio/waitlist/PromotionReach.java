package dev.bookpost.application.studio.waitlist;

import dev.bookpost.application.studio.classmove.WaitlistTimes;
import dev.bookpost.application.studio.lifecycle.BookingLocks;
import dev.bookpost.application.studio.lifecycle.WideLockNeeded;
import dev.bookpost.domain.studio.booking.SharedSchedule;
import dev.bookpost.domain.studio.time.Slot;
import dev.bookpost.domain.studio.waitlist.WaitlistEntry;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.stream.Collectors;
import org.jspecify.annotations.NullMarked;

/**
 * Checks that hour locks are enough to give a freed time to the members who are waiting for it.
 *
 * <p>Say that a seat in Kim's class at 18:00 is freed. Its own waitlist is covered, and the waitlist of Lee's class in another room at
 * 18:00 is not affected. But a lesson with Kim at 18:30 belongs to a resource that is not locked.
 *
 * @param period when teachers and rooms are locked
 */
@NullMarked
record PromotionReach(BookingLocks locks, Slot period) {

    /** Throws {@link WideLockNeeded} unless the locks cover every one of the entries that could be promoted. */
    void check(List<WaitlistEntry> entries, List<UUID> memberIds) {
        Map<Boolean, List<Waiting>> byLock = Waiting.of(locks, entries).stream()
                .map(Waiting::current)
                .collect(Collectors.partitioningBy(waiting ->
                        locks.resourceIds().contains(waiting.resource().id())));
        if (byLock.getOrDefault(true, List.of()).stream().anyMatch(this::reachesBeyond)
                || anyCouldGain(byLock.getOrDefault(false, List.of()), memberIds)) {
            throw new WideLockNeeded();
        }
    }

    /** The waitlist of a called-off time may be about to move to other hours. */
    private boolean reachesBeyond(Waiting waiting) {
        return waiting.resource().isCalledOff(waiting.slot())
                || waiting.period().start().isBefore(period.start())
                || waiting.period().end().isAfter(period.end());
    }

    /** The time is also freed for the booking's own member, who may have been skipped on another waitlist because of it. */
    private boolean anyCouldGain(List<Waiting> others, List<UUID> memberIds) {
        if (others.isEmpty()) {
            return false;
        }
        Slot span = WaitlistTimes.spanning(others.stream().map(Waiting::period).toList());
        SharedSchedule schedule = new SharedSchedule(
                List.of(), Map.of(), locks.tx().substitutions().during(span));
        return others.stream()
                .anyMatch(other -> memberIds.contains(other.entry().memberId())
                        || locks.resourceIds().stream()
                                .anyMatch(
                                        id -> schedule.compete(locks.resource(id), other.resource(), other.period())));
    }
}
