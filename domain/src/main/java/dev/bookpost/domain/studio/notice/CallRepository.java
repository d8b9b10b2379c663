package dev.bookpost.domain.studio.notice;

import dev.bookpost.domain.outbox.EmailAddress;
import dev.bookpost.domain.studio.booking.Booking;
import dev.bookpost.domain.studio.booking.BookingRepository.Filter;
import dev.bookpost.domain.studio.booking.BookingState;
import dev.bookpost.domain.studio.member.Member;
import dev.bookpost.domain.studio.time.Slot;
import java.time.Instant;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.function.BiPredicate;
import java.util.function.Predicate;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** Follows the emails about the studio's changes, so that staff can call the members whom they did not reach. */
@NullMarked
public interface CallRepository {

    /** What happened to a member's time. */
    enum Topic {
        CANCELLED,
        MOVED,
        /** The booking is still at a time that is closed, or at which its class no longer meets. */
        CALLED_OFF,
        APPROVED,
        DECLINED,
        PROMOTED,
        WAITLIST_MOVED,
        WAITLIST_ENDED,
        TEACHER,
        /** A new place or teacher, in a row that release 0.5 stored. It does not say which. */
        DETAILS,
        /** The session takes place although the member was told that it would not. */
        RESTORED,
        LENGTH,
        ZONE,
        PLACE,
        REGULAR_TEACHER
    }

    /**
     * Says when an email that is still unsent needs a call.
     *
     * @param ifDelayed for a session that starts by then, once the email has failed an attempt or waited for a minute
     * @param always for a session that starts by then, at once
     */
    record Urgency(Instant now, Instant ifDelayed, Instant always) {}

    /** One thing to tell a member, about a booking or else a place on a waitlist. */
    record Change(
            Topic topic,
            UUID resourceId,
            @Nullable UUID bookingId,
            Slot slot,
            @Nullable Instant movedFrom) {
        public static Change of(Topic topic, Booking booking) {
            return new Change(topic, booking.resourceId(), booking.id(), booking.slot(), null);
        }

        public static Change ofMove(Slot before, Booking moved) {
            return new Change(Topic.MOVED, moved.resourceId(), moved.id(), moved.slot(), before.start());
        }

        /** Returns nothing unless the studio cancelled or rejected the booking. */
        public static Optional<Change> ofEnded(Booking booking) {
            if (booking.state().cancelledBy() == BookingState.Actor.OPERATOR) {
                return Optional.of(of(Topic.CANCELLED, booking));
            }
            return booking.state().failure() == BookingState.Failure.REJECTED
                    ? Optional.of(of(Topic.DECLINED, booking))
                    : Optional.empty();
        }
    }

    /** Why an email has not told a member. */
    enum EmailState {
        FAILED,
        QUEUED,
        NOT_WRITTEN
    }

    /**
     * A member and the changes that did not reach them and still apply, by time.
     *
     * @param ids for {@link #close}
     * @param bookingsToEmail the bookings that have not ended, and about which an email has failed
     */
    record Call(
            Member member, List<Change> changes, List<Long> ids, Set<EmailState> emails, List<UUID> bookingsToEmail) {}

    /**
     * Follows the email with this reference that was just queued for the member. Without an address or a reference, the
     * member is listed at once.
     */
    default void follow(Member member, @Nullable UUID reference, List<Change> changes) {
        if (!changes.isEmpty()) {
            add(member, reference, changes);
        }
    }

    void add(Member member, @Nullable UUID reference, List<Change> changes);

    /**
     * Returns the first members who missed a change that matches the filter, with the next session first. Each comes with
     * the 60 most urgent of all the changes that they missed.
     *
     * @param isCalledOff whether a time of a resource is called off now
     */
    List<Call> open(Filter filter, Urgency urgency, BiPredicate<UUID, Slot> isCalledOff, int limit);

    /** Whether an email about a session that starts by this moment is delayed. */
    boolean isAnyDelayed(Instant startsBy);

    /** Ticks off what a call showed. Other changes, and those whose email has been sent, are still followed. */
    void close(UUID memberId, List<Long> ids);

    /** Makes the entries about this booking that no email has delivered follow the one that was just queued about it. */
    void followLatestEmail(UUID memberId, UUID bookingId);

    /** Makes the entries that followed one of these emails follow its copy. */
    void followCopy(UUID memberId, Collection<UUID> emailIds, UUID copyId);

    /** Keeps each email's result beyond its history, and deletes the changes to times that ended before a moment. */
    void cleanUp(Instant endedBefore);

    /** Returns who is booked or waiting at the wanted times, and has no address or a suppressed one. */
    List<Member> withoutWorkingAddress(Filter filter, Predicate<Slot> wanted);

    /** Records, by member id, the address of the relative through whom each of these members can be reached. */
    void addFamilyContacts(Map<UUID, EmailAddress> addresses);

    /** Returns the relatives of those of these members who have one. */
    Map<UUID, Member> familyContacts(Collection<UUID> memberIds);
}
