package dev.bookpost.domain.booking;

import dev.bookpost.domain.Page;
import dev.bookpost.domain.booking.BookingState.Status;
import dev.bookpost.domain.member.Member;
import dev.bookpost.domain.outbox.internal.Internal;
import java.time.Instant;
import java.util.Collection;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Collectors;

public interface BookingRepository {

    void add(Booking booking, Resource resource);

    /** Writes the state of a booking that was locked. */
    void save(Booking booking);

    /** Writes the time of a booking that was locked. */
    void move(Booking booking, Resource resource);

    Optional<Booking> find(UUID id);

    /** Until the transaction ends nobody else changes this booking. */
    Optional<Booking> lock(UUID id);

    /** Locks those that were not approved in time, but for those that somebody else is changing. */
    List<Booking> lockOverdue(Instant now, int limit);

    /** Enough to tell what is free in this span of time. */
    Occupancy occupancy(Resource resource, Slot span);

    /** Locks the bookings of a member that have not ended and take their place, the next ones first. */
    List<Booking> lockAhead(Member member, Instant now);

    /** Of all bookings that the member ever made. */
    List<UUID> idsOf(Member member);

    /** Removes the texts that the member wrote. */
    void eraseNotes(Member member);

    /** @param from bookings that end later; like the others, null: any */
    record Filter(Status status, UUID resourceId, UUID memberId, Instant from, Instant to) {}

    /** By their start. */
    Page<Booking> list(Filter filter, Page.Request request);

    /** How many match that take their place. */
    int countLive(Filter filter);

    /** All that match, by their start and the names of their members. */
    Map<Booking, Member> withMembers(Filter filter);

    /** Like {@link #lockAhead}, but takes no lock. */
    default List<Booking> findAhead(UUID memberId, Instant now) {
        return withMembers(new Filter(null, null, memberId, now, null)).keySet().stream()
                .filter(booking -> booking.state().isLive())
                .toList();
    }

    /**
     * Finds requests that were not confirmed in time, without locking them.
     *
     * @param resourceId null for all resources
     */
    default List<Booking> findOverdue(UUID resourceId, Instant now, int limit) {
        return withMembers(new Filter(Status.PENDING, resourceId, null, null, null)).keySet().stream()
                .filter(booking -> booking.isOverdue(now))
                .limit(limit)
                .toList();
    }

    /** Without a queue, reminders are rewritten in the transaction that makes them out of date. */
    default Optional<ReminderRefreshQueue> reminderRefreshQueue() {
        return Optional.empty();
    }

    /** Returns a member's bookings that have ended or no longer hold a seat, latest first. */
    default List<Booking> findPast(UUID memberId, Instant now, int limit) {
        return List.copyOf(withMembers(new Filter(null, null, memberId, null, null)).keySet()).reversed().stream()
                .filter(booking -> !booking.isAhead(now))
                .limit(limit)
                .toList();
    }

    /** Counts the bookings of {@link #findPast}. */
    default int countPast(UUID memberId, Instant now) {
        return findPast(memberId, now, Integer.MAX_VALUE).size();
    }

    /** Returns the {@link #occupancy} of several resources, in the same order. */
    default List<Occupancy> occupancies(List<Resource> resources, Slot span) {
        return resources.stream().map(resource -> occupancy(resource, span)).toList();
    }

    /** Returns when teachers and rooms are in use during a period. */
    default SharedSchedule sharedSchedule(Slot period) {
        return SharedSchedule.EMPTY;
    }

    /** Counts the live bookings that match, for each time that has any. */
    default Map<Slot, Integer> countLiveByTime(Filter filter) {
        return withMembers(filter).keySet().stream()
                .filter(booking -> booking.state().isLive())
                .collect(Collectors.toMap(Booking::slot, booking -> 1, Integer::sum));
    }

    /** Returns a resource's live bookings that have exactly this start and end, with their members. */
    default Map<Booking, Member> liveAt(UUID resourceId, Slot slot) {
        Map<Booking, Member> found =
                new LinkedHashMap<>(withMembers(new Filter(null, resourceId, null, slot.start(), slot.end())));
        found.keySet().removeIf(booking -> !booking.state().isLive() || !booking.slot().equals(slot));
        return found;
    }

    /** Like {@link #liveAt}, for several times of several resources. The bookings are in order of start. */
    @Internal
    default Map<Booking, Member> liveAtAny(Map<UUID, List<Slot>> timesByResource) {
        Map<Booking, Member> found = new LinkedHashMap<>();
        timesByResource.entrySet().stream()
                .flatMap(own -> own.getValue().stream().map(slot -> Map.entry(own.getKey(), slot)))
                .sorted(Comparator.comparing(time -> time.getValue().start()))
                .forEachOrdered(time -> found.putAll(liveAt(time.getKey(), time.getValue())));
        return found;
    }

    /** Gives the upcoming live bookings of a locked resource a new revision. By default they keep theirs. */
    default void revise(UUID resourceId, Instant now) {}

    /** Like {@link #occupancy}, but its schedule may leave out the resources that cannot block a booking of this one. */
    @Internal
    default Occupancy occupancyToBook(Resource resource, Slot span) {
        return occupancy(resource, span);
    }

    /**
     * Locks the id of a booking that may not exist yet, from the transaction's next statement until its end. Returns false
     * if this store cannot.
     */
    @Internal
    default boolean lockIdIfSupported(UUID id) {
        return false;
    }

    /** Returns a member's bookings with exactly this start, whatever their status. */
    @Internal
    default List<Booking> findStartingAt(UUID memberId, Instant start) {
        return withMembers(new Filter(null, null, memberId, start, start.plusSeconds(1))).keySet().stream()
                .filter(booking -> booking.slot().start().equals(start))
                .toList();
    }

    /** Returns the bookings of several members that end after a moment, whatever their status. */
    @Internal
    default List<Booking> findEndingAfter(Collection<UUID> memberIds, Instant moment) {
        return memberIds.stream()
                .flatMap(id -> withMembers(new Filter(null, null, id, moment, null)).keySet().stream())
                .toList();
    }

    /** Like {@link #countLiveByTime}, for each resource that has matching live bookings. */
    @Internal
    default Map<UUID, Map<Slot, Integer>> countLiveByResource(Filter filter) {
        return withMembers(filter).keySet().stream()
                .filter(booking -> booking.state().isLive())
                .collect(Collectors.groupingBy(
                        Booking::resourceId, Collectors.toMap(Booking::slot, booking -> 1, Integer::sum)));
    }

    /** Like {@link #countLiveByResource}, for some resources and a period. */
    @Internal
    default Map<UUID, Map<Slot, Integer>> countLiveOf(Set<UUID> resourceIds, Slot period) {
        return resourceIds.stream().collect(Collectors.toMap(
                id -> id, id -> countLiveByTime(new Filter(null, id, null, period.start(), period.end()))));
    }

    /** Like {@link #list}, for a period, but it may leave out the bookings of all other resources than these. */
    @Internal
    default Page<Booking> listIncluding(Set<UUID> resourceIds, Slot period, Page.Request request) {
        return list(new Filter(null, null, null, period.start(), period.end()), request);
    }
}
