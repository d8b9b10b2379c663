package dev.bookpost.domain.outbox;

import org.jspecify.annotations.NullMarked;

/** Whether an email was requeued, discarded or dismissed, and if not, why. */
@NullMarked
public enum ActionResult {
    /** The email was requeued, discarded or dismissed. */
    DONE,
    /** No email has this id, or its history has been deleted. */
    NOT_FOUND,
    /** Only a dead email can be requeued, one that is in flight or finished cannot be discarded, and only an open loss can be dismissed. */
    WRONG_STATE,
    /** The time after which the email must not be sent has passed. */
    EXPIRED,
    /** Its group has a later email, which it must not follow, or a later copy has replaced it. */
    SUPERSEDED,
    /** Its address is suppressed. Lift the suppression first. */
    SUPPRESSED
}
