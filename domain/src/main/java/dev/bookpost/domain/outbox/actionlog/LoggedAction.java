package dev.bookpost.domain.outbox.actionlog;

import org.jspecify.annotations.NullMarked;

/** What an operator did, as the action log stores it. No entry names a recipient, so that erasure need not find them. */
@NullMarked
public enum LoggedAction {
    REQUEUED,
    DISCARDED,
    PAUSED,
    RESUMED,
    RETRIED,
    COPIED,
    /** A copy to the recipient's correct address. */
    COPIED_ELSEWHERE,
    /** A copy to any other address, which repairs nothing. */
    SIDE_COPY,
    DISMISSED,
    LIFTED,
    BULK_LIFTED,
    TESTED,
    ALERT_TESTED,
    CLEARED,
    /** Emails were given to a sender of another origin. */
    HANDED_OVER,
    ERASED;

    /**
     * Returns the action that this one counts as, which is stored beside it. Reports count a copy as a requeue, for example.
     * An action that neither resends nor discards counts as {@link #RETRIED}, which claims no change to any email.
     */
    public LoggedAction category() {
        return switch (this) {
            case REQUEUED, DISCARDED, PAUSED, RESUMED, RETRIED -> this;
            case COPIED, COPIED_ELSEWHERE -> REQUEUED;
            case SIDE_COPY, DISMISSED, LIFTED, BULK_LIFTED, TESTED, ALERT_TESTED, CLEARED, HANDED_OVER, ERASED ->
                RETRIED;
        };
    }
}
