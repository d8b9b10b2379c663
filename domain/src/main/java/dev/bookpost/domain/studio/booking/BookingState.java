package dev.bookpost.domain.studio.booking;

import java.time.Instant;

/**
 * @param failure null: it has not failed
 * @param cancelledBy null: it was not cancelled
 * @param reason why it failed or was cancelled; null: nobody said
 * @param holdUntil when a pending booking fails unless it is approved; null: it is not pending
 * @param fixedAt mails name it, for they can overtake each other
 */
public record BookingState(
        Status status, Failure failure, Actor cancelledBy, String reason, Instant holdUntil, Instant fixedAt) {

    public enum Status { PENDING, CONFIRMED, FAILED, CANCELLED }

    public enum Failure { REJECTED, HOLD_EXPIRED }

    public enum Actor { MEMBER, OPERATOR }

    public static BookingState pending(Instant holdUntil, Instant now) {
        return new BookingState(Status.PENDING, null, null, null, holdUntil, now);
    }

    public static BookingState confirmed(Instant now) {
        return new BookingState(Status.CONFIRMED, null, null, null, null, now);
    }

    public static BookingState failed(Failure failure, String reason, Instant now) {
        return new BookingState(Status.FAILED, failure, null, reason, null, now);
    }

    public static BookingState cancelled(Actor by, String reason, Instant now) {
        return new BookingState(Status.CANCELLED, null, by, reason, null, now);
    }

    /** Whether the booking takes its place. */
    public boolean isLive() {
        return status == Status.PENDING || status == Status.CONFIRMED;
    }
}
