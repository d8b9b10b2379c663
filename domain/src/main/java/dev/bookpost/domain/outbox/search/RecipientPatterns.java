package dev.bookpost.domain.outbox.search;

import org.jspecify.annotations.NullMarked;

/** Interprets the recipients in an operator's filter. */
@NullMarked
public final class RecipientPatterns {
    private RecipientPatterns() {}

    /** Whether a recipient in a filter stands for a whole domain, which no index finds. */
    public static boolean isDomain(String recipient) {
        return recipient.startsWith("@") && !recipient.endsWith("*");
    }
}
