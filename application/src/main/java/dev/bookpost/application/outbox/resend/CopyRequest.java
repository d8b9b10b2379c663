package dev.bookpost.application.outbox.resend;

import dev.bookpost.domain.outbox.EmailAddress;
import dev.bookpost.domain.outbox.TrackedMail;
import dev.bookpost.domain.outbox.actionlog.LoggedAction;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * An operator's request for one copy.
 *
 * @param address null for the email's own recipient. Another address requires the right to read contents, because it reveals them
 * @param isCorrection whether another address is the recipient's correct one. Otherwise, the copy repairs nothing
 * @param knownCopies how many copies the operator has seen. It is refused if it repeats a newer one, so that a double click queues one
 * @param wasOpen whether the operator saw an open loss. If someone has closed that since, a repair is refused
 */
@NullMarked
public record CopyRequest(@Nullable EmailAddress address, boolean isCorrection, int knownCopies, boolean wasOpen) {

    /** Asks for a copy in any case. Takes null, or the recipient's correct address. */
    public static CopyRequest to(@Nullable EmailAddress address) {
        return new CopyRequest(address, true, Integer.MAX_VALUE, false);
    }

    LoggedAction actionFor(TrackedMail original) {
        if (address == null || address.value().equals(original.recipient())) {
            return LoggedAction.COPIED;
        }
        return isCorrection ? LoggedAction.COPIED_ELSEWHERE : LoggedAction.SIDE_COPY;
    }
}
