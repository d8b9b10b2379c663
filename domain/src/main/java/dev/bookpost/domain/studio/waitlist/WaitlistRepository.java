package dev.bookpost.domain.studio.waitlist;

import dev.bookpost.domain.Page;
import dev.bookpost.domain.studio.booking.BookingRepository.Filter;
import dev.bookpost.domain.studio.booking.Resource;
import dev.bookpost.domain.studio.time.Slot;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import org.jspecify.annotations.NullMarked;

/** Stores waitlists. Change one only while its resource is locked. Lists are in order of joining. */
@NullMarked
public interface WaitlistRepository {
    /** Returns the existing entry if the member is already waiting for this start time. */
    WaitlistEntry add(UUID resourceId, UUID memberId, Slot slot, String note);

    Optional<WaitlistEntry> find(UUID id);

    List<WaitlistEntry> ofResources(Collection<UUID> resourceIds);
    /**
     * Returns at least the entries that could compete with a booking for its seat, teacher or room. Every booking asks this.
     *
     * @param period the booking's time, with its break
     */
    List<WaitlistEntry> competingWith(Resource resource, Slot period);

    /**
     * Returns at least the entries that overlap a freed time, with breaks, and could use a seat, teacher or room of these resources.
     */
    List<WaitlistEntry> waitingFor(Freed freed, Collection<UUID> resourceIds);

    /** Returns those of the entries that still exist. */
    List<WaitlistEntry> findAll(Set<UUID> ids);

    /** Returns the entries that match the filter's resource, member and period. */
    List<WaitlistEntry> list(Filter filter);
    /** Like {@link #list}, but returns one page, in order of start and position. */
    Page<WaitlistEntry> page(Filter filter, Page.Request request);

    /** Returns false if the entry no longer exists. */
    boolean remove(UUID id);
}
