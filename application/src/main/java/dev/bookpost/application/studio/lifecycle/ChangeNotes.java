package dev.bookpost.application.studio.lifecycle;

import static java.util.Objects.requireNonNullElse;

import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * The arguments and notes that a change passes to the booking listeners. For example, a request names the pass to pay
 * with: {@code NewBookings} notes it here, and {@code PassCharges} reads it when the booking is written.
 *
 * <p>Nothing here is stored. Each {@code BookingLocks} starts with empty notes, and so does a transaction that is retried.
 */
@NullMarked
public final class ChangeNotes {
    private final Map<UUID, UUID> chosenPasses = new HashMap<>();
    private final Set<UUID> heldForAddress = new HashSet<>();
    private final Set<UUID> heldForCourse = new HashSet<>();
    private final Set<UUID> summarized = new HashSet<>();
    private final Set<UUID> retaken = new HashSet<>();
    private final Set<UUID> admitted = new HashSet<>();
    private @Nullable String closingReason;

    /** Notes the pass that the request for this new booking named. */
    public void choosePass(UUID bookingId, UUID passId) {
        chosenPasses.put(bookingId, passId);
    }

    public Optional<UUID> chosenPass(UUID bookingId) {
        return Optional.ofNullable(chosenPasses.get(bookingId));
    }

    /** Notes that a member with an unconfirmed address is making this booking without the help of staff. */
    public void holdForAddress(UUID bookingId) {
        heldForAddress.add(bookingId);
    }

    public boolean isHeldForAddress(UUID bookingId) {
        return heldForAddress.contains(bookingId);
    }

    /** Notes that confirming the member's address also books the rest of this booking's course. */
    void holdForCourse(UUID bookingId) {
        heldForCourse.add(bookingId);
    }

    boolean isHeldForCourse(UUID bookingId) {
        return heldForCourse.contains(bookingId);
    }

    /** Notes that the caller reports this booking's move in a summary, so listeners must send no email about it. */
    public void summarizeMove(UUID bookingId) {
        summarized.add(bookingId);
    }

    public boolean isMoveSummarized(UUID bookingId) {
        return summarized.contains(bookingId);
    }

    /** Notes that the booking takes over the visit of a late cancellation. */
    public void markRetaken(UUID bookingId) {
        retaken.add(bookingId);
    }

    public boolean isRetaken(UUID bookingId) {
        return retaken.contains(bookingId);
    }

    /** Notes that the member's next booking was found to overtake nobody, and that its waitlist entry has been removed. */
    public void markAdmitted(UUID memberId) {
        admitted.add(memberId);
    }

    /** Whether the member was {@linkplain #markAdmitted admitted}. Each admission counts once. */
    public boolean useAdmission(UUID memberId) {
        return admitted.remove(memberId);
    }

    /** Notes why the change cancels whole sessions, for the emails to their waitlists. */
    public void setClosingReason(String reason) {
        closingReason = reason;
    }

    /** Returns an empty string if no reason was given. */
    public String closingReason() {
        return requireNonNullElse(closingReason, "");
    }

    /** Whether the change cancels whole sessions, with or without a reason. */
    public boolean isClosing() {
        return closingReason != null;
    }
}
