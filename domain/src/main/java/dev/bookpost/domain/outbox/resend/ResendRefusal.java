package dev.bookpost.domain.outbox.resend;

import org.jspecify.annotations.NullMarked;

/** Why an email cannot be sent again. Stores save the names of those that explain why contents were not kept. */
@NullMarked
public enum ResendRefusal {
    NOT_FOUND,
    /** It is waiting or in flight. */
    STILL_QUEUED,
    /** It has got a copy since the caller last looked, as after a double click. */
    ALREADY_COPIED,
    /** It was open when the operator looked, but has been resent, dismissed or erased since. */
    ALREADY_SETTLED,
    /** Its recipient has been erased. */
    ERASED,
    WITHDRAWN_OR_DISCARDED,
    /** Keeping was off, or its period has ended. */
    NOT_KEPT,
    SENSITIVE,
    TOO_LARGE,
    /** It is one of the service's emails that are never kept, such as a reset link. */
    NEVER_KEPT,
    EXPIRED,
    SUPPRESSED,
    /** It was encrypted with a key that this process does not have. */
    KEY_MISSING,
    /** The database user may not use the tables of kept contents and copies. */
    NO_PRIVILEGE,
    /** The database user may not change the queue or the history, or write to the action log. */
    NO_PRIVILEGE_ON_EMAILS,
    /** Its recipient may have it already. This stops only Resend all, unless the operator includes such emails. */
    MAY_HAVE_ARRIVED,
    /** It is a copy that repairs nothing, such as a test. This stops only Resend all. */
    SIDE_COPY,
    /** Its recipient reported it as spam. This stops only Resend all. */
    COMPLAINT,
    /** It would follow a later email of its group, or repeat another copy. This stops only Resend all. */
    SUPERSEDED,
    /** It is one of the service's emails, and what it says is no longer true. */
    OUTDATED,
    /** It is one of the service's emails, and this process cannot tell whether it is still true. */
    UNVERIFIABLE,
    /** It is one of the service's emails, and its member has another address or none. */
    NOT_MEMBERS_ADDRESS;

    /** Returns the key of the text that explains it. */
    public String textKey() {
        return "resend.refusal." + name();
    }

    /** Throws this refusal if the condition holds. */
    public void throwIf(boolean condition) {
        if (condition) {
            throw exception();
        }
    }

    public ResendRefusedException exception() {
        return new ResendRefusedException(this);
    }
}
