package dev.bookpost.domain.outbox;

import org.jspecify.annotations.NullMarked;

/** Why an email was rejected. Every cause except {@link #OTHER} says nothing about the email itself. */
@NullMarked
public enum RejectionCause {
    /** The reply was not recognised, so the attempt counts. */
    OTHER,
    /** Our account is sending too fast. */
    RATE_LIMIT,
    /** Our account has too many open connections. */
    CONNECTION_LIMIT,
    /** Our account has used up its quota. */
    QUOTA,
    /** The server does not accept our sender address. */
    SENDER,
    /** The server requires authentication, or another kind of it. */
    AUTHENTICATION,
    /** The server is greylisting, or one of its own lookups failed. */
    GREYLISTING,
    /** This process lacks what the email needs: the key that it was encrypted with, or a compatible mail library. */
    MISSING_KEY
}
