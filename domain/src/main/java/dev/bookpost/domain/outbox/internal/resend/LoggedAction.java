package dev.bookpost.domain.outbox.internal.resend;

import org.jspecify.annotations.NullMarked;

/** The entries that copies and dismissals make in the action log. None names an address, so that erasure need not find them. */
@NullMarked
public enum LoggedAction {
    COPIED(true),
    /** A copy to the recipient's correct address. */
    COPIED_ELSEWHERE(true),
    /** A copy to any other address, which repairs nothing. */
    SIDE_COPY(false),
    DISMISSED(false);

    private final boolean countsAsResent;

    LoggedAction(boolean countsAsResent) {
        this.countsAsResent = countsAsResent;
    }

    /** Whether reports say that its emails were resent. */
    public boolean countsAsResent() {
        return countsAsResent;
    }
}
