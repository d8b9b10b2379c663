package dev.bookpost.domain.waitlist;

import dev.bookpost.domain.Page;
import dev.bookpost.domain.booking.BookingRepository.Filter;
import dev.bookpost.domain.booking.Resource;
import dev.bookpost.domain.booking.Slot;
import dev.bookpost.domain.outbox.internal.Internal;
import dev.bookpost.domain.waitlist.internal.Freed;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.function.Supplier;
import org.jspecify.annotations.NullMarked;

/** Stores waitlists. Change one only while its resource is locked. Lists are in order of joining. */
@NullMarked
public interface WaitlistRepository {
    /** Returns the existing entry if the member is already waiting for this start time. */
    WaitlistEntry add(UUID resourceId, UUID memberId, Slot slot, String note);

    Optional<WaitlistEntry> find(UUID id);

    /** Whether any of the resources has an entry. */
    default boolean isAnyoneWaiting(Collection<UUID> resourceIds) {
        return !ofResources(resourceIds).isEmpty();
    }

    List<WaitlistEntry> ofResources(Collection<UUID> resourceIds);
    /**
     * Returns at least the entries that could compete with a booking for its seat, teacher or room. Every booking asks this.
     *
     * @param period the booking's time, with its break
     * @param competitorIds reads the ids of all resources that could compete, for a store that cannot find them itself
     */
    @Internal
    default List<WaitlistEntry> competingWith(
            Resource resource, Slot period, Supplier<Collection<UUID>> competitorIds) {
        Collection<UUID> ids = competitorIds.get();
        return isAnyoneWaiting(ids) ? ofResources(ids) : List.of();
    }

    /**
     * Returns at least the entries that overlap a freed time, with breaks, and could use a seat, teacher or room of these resources.
     * The default returns all.
     */
    @Internal
    default List<WaitlistEntry> waitingFor(Freed freed, Collection<UUID> resourceIds) {
        return list(new Filter(null, null, null, null, null));
    }

    /** Returns those of the entries that still exist. */
    @Internal
    default List<WaitlistEntry> findAll(Set<UUID> ids) {
        return list(new Filter(null, null, null, null, null)).stream()
                .filter(entry -> ids.contains(entry.id()))
                .toList();
    }

    /** Returns the entries that match the filter's resource, member and period. */
    List<WaitlistEntry> list(Filter filter);
    /** Like {@link #list}, but returns one page, in order of start and position. The default returns all at once. */
    default Page<WaitlistEntry> page(Filter filter, Page.Request request) {
        return new Page<>(
                list(filter).stream()
                        .sorted(Comparator.comparing(entry -> entry.slot().start()))
                        .toList(),
                null);
    }

    /** Returns false if the entry no longer exists. */
    boolean remove(UUID id);
}
