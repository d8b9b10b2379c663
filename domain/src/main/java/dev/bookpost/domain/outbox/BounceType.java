package dev.bookpost.domain.outbox;

import java.util.Locale;
import org.jspecify.annotations.NullMarked;

/** What a report from a mail server or provider says about a recipient, from least to most serious. */
@NullMarked
public enum BounceType {
    /** Nothing failed: a delay notice, a delivery receipt, an auto-reply or an unrelated message. */
    NONE,
    /** Delivery failed, but the address may exist, as with a full mailbox. The address is not suppressed. */
    SOFT,
    /** The email arrived, and the recipient reported it as spam. The address is not suppressed. */
    COMPLAINT,
    /** The address does not exist, or is on the provider's suppression list. Later emails to it are discarded. */
    HARD;

    /** Returns the name used in JSON and in metrics. */
    public String label() {
        return name().toLowerCase(Locale.ROOT);
    }
}
