package dev.bookpost.domain.studio.changepolicy;

import dev.bookpost.domain.studio.changepolicy.BookingTerms.Mark;
import java.time.Instant;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import org.jspecify.annotations.NullMarked;

/**
 * Stores {@link BookingTerms}, when resources were archived and when closures were checked. Write only while the
 * resource is locked. For {@link Mark#REMINDER_DISCARDED}, the booking's lock is enough.
 */
@NullMarked
public interface TermsRepository {

    default BookingTerms find(UUID bookingId) {
        return findAll(List.of(bookingId)).getOrDefault(bookingId, BookingTerms.NONE);
    }

    /** Leaves out the bookings for which nothing is recorded. */
    Map<UUID, BookingTerms> findAll(Collection<UUID> bookingIds);

    /** Returns those of the bookings that have the mark. */
    Set<UUID> marked(Collection<UUID> bookingIds, Mark mark);

    void mark(UUID bookingId, Mark mark);

    void unmark(UUID bookingId, Mark mark);

    /** Returns the upcoming bookings that have a discarded reminder in the email history, but not {@link Mark#REMINDER_DISCARDED}. */
    List<UUID> withUnmarkedDiscard(Instant now);

    /** Sets {@link BookingTerms#movedAfterSeq}. Call it after the old reminder has been withdrawn. */
    void recordMove(UUID bookingId);

    /** Records the confirmed time that a member gave up by asking to move the booking. */
    void recordReleased(UUID bookingId, Instant start);

    /** Leaves out the bookings that have released no time. */
    Map<UUID, Instant> releasedStarts(Collection<UUID> bookingIds);

    /** Records a deadline for the resource's upcoming bookings, except those that have a more lenient one. */
    void keepDeadline(UUID resourceId, int freeCancelHours, Instant now);

    void recordArchived(UUID resourceId, Instant now);

    /** Returns when each resource was last archived, where that is known. */
    Map<UUID, Instant> archiveDates();

    /** Returns when the visits of closed times were last returned, if they ever were. */
    Optional<Instant> lastClosureCheck();

    /** Needs no lock. */
    void recordClosureCheck(Instant now);
}
