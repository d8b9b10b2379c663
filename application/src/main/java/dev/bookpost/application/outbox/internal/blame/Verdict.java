package dev.bookpost.application.outbox.internal.blame;

import org.jspecify.annotations.NullMarked;

/** Whose fault an outcome is. */
@NullMarked
sealed interface Verdict {

    /** It is a success, or the outcome itself says whose fault it is. */
    record AsReported() implements Verdict {}

    /** The email's. This refusal counts, and so do its earlier ones with the same reply. */
    record Email(int earlierRefusals) implements Verdict {}

    /** Probably a rate limit. Nothing counts, and the email is retried soon. */
    record RateLimit(boolean slowDown) implements Verdict {}

    /** Its sender's, while the provider accepts other senders. Nothing counts. */
    record Sender() implements Verdict {}

    /** The provider's, or that of the only sender that has been tried. Nothing counts. */
    record Provider() implements Verdict {}
}
