package dev.bookpost.domain.outbox.bounces;

import dev.bookpost.domain.outbox.Suppression;
import dev.bookpost.domain.outbox.replies.QuotedLinks;
import org.jspecify.annotations.NullMarked;

/**
 * An address that gets no email, and what an operator should know before unblocking it.
 *
 * @param isListed whether the provider has it on its own list too. Unblocking it here does not change that
 * @param hasComplained whether its owner has reported one of the emails in the history as spam
 */
@NullMarked
public record SuppressedAddress(Suppression row, Source source, boolean isListed, boolean hasComplained) {

    /** Why an address is suppressed. */
    public enum Source {
        /** Our mail server refused it during sending. */
        REFUSED,
        /** A bounce said that it does not exist. */
        BOUNCED,
        /** The provider has it on its own list, and no more is known. */
        LISTED
    }

    public String address() {
        return row.address();
    }

    /** Returns it without the links in its reply. */
    public SuppressedAddress masked() {
        return new SuppressedAddress(QuotedLinks.mask(row), source, isListed, hasComplained);
    }
}
