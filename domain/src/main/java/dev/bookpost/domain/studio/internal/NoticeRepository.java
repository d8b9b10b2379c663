package dev.bookpost.domain.studio.internal;

import dev.bookpost.domain.Transaction;
import dev.bookpost.domain.booking.Booking;
import dev.bookpost.domain.booking.BookingRepository.Filter;
import dev.bookpost.domain.booking.Slot;
import dev.bookpost.domain.studio.StudioRepositories;
import dev.bookpost.domain.studio.internal.CallRepository.Topic;
import java.time.Instant;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** Stores what members know about the sessions that they have booked. Write only while the resource is locked. */
@NullMarked
public interface NoticeRepository {
    /** Implemented by the {@link StudioRepositories} of a store that has this repository. */
    interface Provider {
        NoticeRepository notices();
    }

    /** A store that was written for an earlier release has none. */
    static Optional<NoticeRepository> of(Transaction tx) {
        return StudioRepositories.of(tx) instanceof Provider provider
                ? Optional.of(provider.notices())
                : Optional.empty();
    }

    /**
     * What was last announced about a booking, by email or through the call list.
     *
     * @param changed the details that have changed since
     * @param noticedAt since when staff have had time to decide about a later change
     */
    record Known(
            boolean calledOff,
            Instant end,
            Set<Topic> changed,
            @Nullable Instant noticedAt) {
        public Known withNoticedAt(@Nullable Instant moment) {
            return new Known(calledOff, end, changed, moment);
        }
    }

    /** A time with live bookings. Unless it has records, all their members expect it to take place as they booked it. */
    record BookedTime(UUID resourceId, Slot slot, boolean hasRecords) {}

    /** Returns the times that match a filter, by start. */
    List<BookedTime> times(Filter filter);

    /** Returns what is known about each live booking at a time, by booking id. */
    Map<UUID, Known> known(BookedTime time);

    /** Whether staff are still the only ones who know that a booking was called off: there was no email, and no call yet. */
    boolean awaitsCall(UUID bookingId);

    void save(Booking booking, Known known);

    /** Records that a detail has changed for the live bookings with these starts. */
    void markChanged(UUID resourceId, Collection<Instant> starts, Topic detail);
}
