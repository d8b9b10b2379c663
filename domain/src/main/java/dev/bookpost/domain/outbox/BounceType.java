package dev.bookpost.domain.outbox;

import java.util.Locale;
import org.jspecify.annotations.NullMarked;

/** What a message in the bounce mailbox says about a recipient, from least to most serious. */
@NullMarked
public enum BounceType {
    /** Nothing failed: a delay notice, a delivery receipt, an auto-reply or an unrelated message. */
    NONE,
    /** Delivery failed, but the address may exist. */
    SOFT,
    /** The recipient reported the email as spam. */
    COMPLAINT,
    /** The address does not exist. */
    HARD;

    /** Returns the name used in JSON and in metrics. */
    public String label() {
        return name().toLowerCase(Locale.ROOT);
    }
}
