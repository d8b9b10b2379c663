package dev.bookpost.domain.studio.changepolicy;

import java.util.Set;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * What has happened to a booking that affects what a change costs, or how it is explained.
 *
 * @param freeCancelHours the most lenient deadline that the booking has had, or null if that is the current one
 * @param movedAfterSeq the position of the last of its emails that had ended when it was last moved, or 0
 */
@NullMarked
public record BookingTerms(@Nullable Integer freeCancelHours, Set<Mark> marks, long movedAfterSeq) {
    public static final BookingTerms NONE = new BookingTerms(null, Set.of(), 0);

    /** Something that the booking's state does not show. */
    public enum Mark {
        /** Staff chose its current time. */
        MOVED_BY_STUDIO,
        /** Staff cancelled it at the member's request. */
        CANCELLED_BY_DESK,
        /** Staff asked for it, so it waits only for approval although its member's address is unconfirmed. */
        ADDRESS_VOUCHED,
        /** A newcomer holds it, and confirming her address also books the rest of its course. */
        HOLDS_COURSE,
        /** It was a waitlist offer that the member did not accept in time. */
        OFFER_EXPIRED,
        /** It was a waitlist offer that the member declined. */
        OFFER_DECLINED,
        /** It is a date of a series that has had an email of its own, so summaries no longer cover it. */
        EMAILED_SEPARATELY,
        /** An operator discarded the reminder of its current time. */
        REMINDER_DISCARDED,
        /** It took over the visit of a late cancellation of the same seat, so giving it up again is also late. */
        RETAKEN,
        /** It was cancelled late, and its visit has paid for taking the same seat again. */
        VISIT_REUSED
    }

    public boolean has(Mark mark) {
        return marks.contains(mark);
    }
}
