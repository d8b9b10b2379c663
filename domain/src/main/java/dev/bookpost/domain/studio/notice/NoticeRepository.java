package dev.bookpost.domain.studio.notice;

import dev.bookpost.domain.studio.booking.Booking;
import dev.bookpost.domain.studio.booking.BookingRepository.Filter;
import dev.bookpost.domain.studio.booking.Resource;
import dev.bookpost.domain.studio.member.Member;
import dev.bookpost.domain.studio.notice.CallRepository.Topic;
import dev.bookpost.domain.studio.time.Slot;
import java.time.Instant;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** Stores what members know about the sessions that they have booked. Write only while the resource is locked. */
@NullMarked
public interface NoticeRepository {

    /**
     * What was last announced about a booking, by email or through the call list.
     *
     * @param changed the details that have changed since
     * @param noticedAt since when staff have had time to decide about a later change
     * @param noticedNews identifies that change
     */
    record Known(
            boolean calledOff,
            Instant end,
            Set<Topic> changed,
            @Nullable Instant noticedAt,
            long noticedNews) {
        public Known noticed(@Nullable Instant moment, long news) {
            return new Known(calledOff, end, changed, moment, news);
        }
    }

    /** A time with live bookings. Unless it has records, all their members expect it to take place as they booked it. */
    record BookedTime(UUID resourceId, Slot slot, boolean hasRecords) {}

    /** Returns the times that match a filter, by start. */
    List<BookedTime> times(Filter filter);

    /** Returns what is known about each of these bookings, by id. */
    Map<UUID, Known> known(List<Booking> bookings);

    /** Returns those of these bookings that only staff know were called off: there was no email, and no call yet. */
    Set<UUID> awaitingCall(List<UUID> bookingIds);

    /** Whether a booking has changed details, or its resource has a substitute at a start. It is one query, because every move asks. */
    boolean hasChangesOrSubstitute(Booking booking, Instant start);

    /** Saves everything except the changed details. */
    void save(Booking booking, Known known);

    /** An edit to a resource's place, regular teacher or time zone. */
    record Edit(Resource resource, Topic detail, String before, String after, Instant at) {}

    /**
     * Records an edit for the live bookings with these starts. An edit that restores the value which a member knows leaves
     * nothing to tell, unless a reminder or an email about the booking has named another value in between.
     */
    void markChanged(Edit edit, Collection<Instant> starts);

    /** Returns the details that have changed for any live booking at these times. */
    List<Topic> changedDetails(List<BookedTime> times);

    /** Returns the members who have changed details at these times, with the earliest booking first. */
    List<UUID> membersToTell(List<BookedTime> times);

    /** Returns those of {@link #membersToTell} who have no address or a suppressed one, by name. */
    List<Member> unreachableMembers(List<BookedTime> times);

    void clearChanges(Booking booking);

    void clearChanges(List<BookedTime> times);
}
