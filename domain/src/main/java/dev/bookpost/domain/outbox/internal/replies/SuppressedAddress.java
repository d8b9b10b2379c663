package dev.bookpost.domain.outbox.internal.replies;

import dev.bookpost.domain.outbox.MailDesk;
import org.jspecify.annotations.NullMarked;

/**
 * An address that gets no email, and what an operator should know before unblocking it.
 *
 * @param hasComplained whether its owner has reported one of the emails in the history as spam
 */
@NullMarked
public record SuppressedAddress(MailDesk.Suppression row, Source source, boolean hasComplained) {

    /** Why an address is suppressed. */
    public enum Source {
        /** Our mail server refused it during sending. */
        REFUSED,
        /** A bounce said that it does not exist. */
        BOUNCED,
        /** The provider has it on its own list, for whatever reason. Unblocking it here does not change that. */
        LISTED
    }

    /** Takes what a store has recorded. */
    public static SuppressedAddress of(
            MailDesk.Suppression row, boolean isOnlyRefused, boolean isListed, boolean hasComplained) {
        Source unlisted = isOnlyRefused ? Source.REFUSED : Source.BOUNCED;
        return new SuppressedAddress(row, isListed ? Source.LISTED : unlisted, hasComplained);
    }

    public String address() {
        return row.address();
    }

    public boolean isListed() {
        return source == Source.LISTED;
    }

    /** Returns it without the links in its reply. */
    public SuppressedAddress masked() {
        return new SuppressedAddress(QuotedLinks.mask(row), source, hasComplained);
    }
}
