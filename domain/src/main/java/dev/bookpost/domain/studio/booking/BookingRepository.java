package dev.bookpost.domain.studio.booking;

import dev.bookpost.domain.Page;
import dev.bookpost.domain.studio.booking.BookingState.Status;
import dev.bookpost.domain.studio.member.Member;
import dev.bookpost.domain.studio.time.Slot;
import java.time.Instant;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;

public interface BookingRepository {

    void add(Booking booking, Resource resource);

    /** Writes the state of a booking that was locked. */
    void save(Booking booking);

    /** Writes the time of a booking that was locked. */
    void move(Booking booking, Resource resource);

    Optional<Booking> find(UUID id);

    /** Until the transaction ends nobody else changes this booking. */
    Optional<Booking> lock(UUID id);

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
    List<Booking> findAhead(UUID memberId, Instant now);

    /**
     * Finds requests that were not confirmed in time, without locking them.
     *
     * @param resourceId null for all resources
     */
    List<Booking> findOverdue(UUID resourceId, Instant now, int limit);

    ReminderRefreshQueue reminderRefreshQueue();

    /** Returns a member's bookings that have ended or no longer hold a seat, latest first. */
    List<Booking> findPast(UUID memberId, Instant now, int limit);

    /** Counts the bookings of {@link #findPast}. */
    int countPast(UUID memberId, Instant now);

    /** Returns the {@link #occupancy} of several resources, in the same order. */
    List<Occupancy> occupancies(List<Resource> resources, Slot span);

    /** Returns when teachers and rooms are in use during a period. */
    SharedSchedule sharedSchedule(Slot period);

    /** Counts the live bookings that match, for each time that has any. */
    Map<Slot, Integer> countLiveByTime(Filter filter);

    /** Returns a resource's live bookings that have exactly this start and end, with their members. */
    Map<Booking, Member> liveAt(UUID resourceId, Slot slot);

    /** Like {@link #liveAt}, for several times of several resources. The bookings are in order of start. */
    Map<Booking, Member> liveAtAny(Map<UUID, List<Slot>> timesByResource);

    /** Gives the upcoming live bookings of a locked resource a new revision. */
    void revise(UUID resourceId, Instant now);

    /** Like {@link #occupancy}, but its schedule may leave out the resources that cannot block a booking of this one. */
    Occupancy occupancyToBook(Resource resource, Slot span);

    /** Locks the id of a booking that may not exist yet, from the transaction's next statement until its end. */
    void lockId(UUID id);

    /** Returns a member's bookings with exactly this start, whatever their status. */
    List<Booking> findStartingAt(UUID memberId, Instant start);

    /** Returns the bookings of several members that end after a moment, whatever their status. */
    List<Booking> findEndingAfter(Collection<UUID> memberIds, Instant moment);

    /** Like {@link #countLiveByTime}, for each resource that has matching live bookings. */
    Map<UUID, Map<Slot, Integer>> countLiveByResource(Filter filter);

    /** Like {@link #countLiveByResource}, for some resources and a period. */
    Map<UUID, Map<Slot, Integer>> countLiveOf(Set<UUID> resourceIds, Slot period);

    /** Like {@link #list}, for some resources and a period. */
    Page<Booking> listOf(Set<UUID> resourceIds, Slot period, Page.Request request);
}
