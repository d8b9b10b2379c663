package dev.bookpost.domain.studio.timetable;

import dev.bookpost.domain.studio.time.Slot;
import java.time.Instant;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.jspecify.annotations.NullMarked;

/** Stores what edits to a resource have left for staff to decide. Write only while the resource is locked. */
@NullMarked
public interface ScheduleRepository {

    /**
     * A session that a dropped one may have become. The two starts are equal while there is none.
     *
     * @param cancelled whether it inherits a cancellation; otherwise it holds seats for the old session's members
     */
    record Successor(Instant oldStart, Instant newStart, boolean cancelled) {}

    List<Successor> successors(UUID resourceId);

    void replaceSuccessors(UUID resourceId, Collection<Successor> successors);

    /** Releases the seats of old sessions that have started, and forgets cancellations of past days. Needs no lock. */
    void expireSuccessors(Instant now);

    /** Counts a change to what calendars say about a resource. */
    void revise(UUID resourceId);

    /** Returns the revisions of the resources that have had one. */
    Map<UUID, Integer> revisions();

    /** Changes the time that someone waits for. The line stays in order of joining. */
    void moveWaitlistEntry(UUID entryId, Slot slot);
}
