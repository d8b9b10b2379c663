package dev.bookpost.outbox;

import dev.bookpost.domain.outbox.resend.ResendRefusal;
import java.util.UUID;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * What {@link JdbcMailOutbox#resend} has done.
 *
 * @param outcome {@link Outcome#QUEUED}, or why nothing was queued
 * @param id the copy's id, or null if nothing was queued
 */
@NullMarked
public record ResendResult(Outcome outcome, @Nullable UUID id) {

    /** Whether a copy was queued, and if not, why. */
    public enum Outcome {
        /** A copy was queued. */
        QUEUED,
        /** No email has this id, or its history has been deleted. */
        NOT_FOUND,
        /** The email is still waiting or in flight. */
        STILL_QUEUED,
        /** Its recipient has been erased. */
        ERASED,
        /** It has no contents: {@link MailOutboxBuilder#keepContents} was off, that period has ended, or it was withdrawn, discarded or captured. */
        NOT_KEPT,
        /** It has no contents, because it is {@linkplain OutgoingEmail#sensitive sensitive}. */
        SENSITIVE,
        /** It has no contents, because they took more than 1 MiB. */
        TOO_LARGE,
        /** The time after which it must not be sent has passed. */
        EXPIRED,
        /** The address is suppressed. {@linkplain JdbcMailOutbox#liftSuppression Lift that} first. */
        SUPPRESSED,
        /** It was encrypted with a secret key that this process does not have. */
        KEY_MISSING,
        /** The database user lacks a privilege on the tables of kept contents and copies. */
        NO_PRIVILEGE,
        /** It belongs to the booking service, which alone can check that it is still true. */
        SERVICE_EMAIL
    }

    static ResendResult refused(ResendRefusal reason) {
        Outcome outcome = switch (reason) {
            case WITHDRAWN_OR_DISCARDED -> Outcome.NOT_KEPT;
            case NO_PRIVILEGE_ON_EMAILS -> Outcome.NO_PRIVILEGE;
            case NEVER_KEPT, OUTDATED, UNVERIFIABLE, NOT_MEMBERS_ADDRESS -> Outcome.SERVICE_EMAIL;
            default -> Outcome.valueOf(reason.name());
        };
        return new ResendResult(outcome, null);
    }

    /** Whether a copy was queued. */
    public boolean isQueued() {
        return outcome == Outcome.QUEUED;
    }
}
