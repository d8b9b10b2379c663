package dev.bookpost.domain.outbox;

import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.UUID;

/**
 * Where a mail is.
 *
 * @param reason null: it is neither dead nor discarded
 * @param nextAttemptAt null: it does not wait for one
 * @param finishedAt null: it is still in the outbox
 * @param bounce the most serious report that came back; null if there is none
 * @param referenceText the reference as an application gave it; null for the emails of the booking service
 */
public record TrackedMail(
        UUID id, long seq, String kind, UUID reference, String group, String recipient, Locale locale,
        MailState state, Reason reason, int attempts, boolean uncertain,
        Instant enqueuedAt, Instant nextAttemptAt, Instant finishedAt, List<Attempt> log, Bounce bounce, Instant dueAt, String referenceText) {

    /** Whether the mail server accepted the email but could not deliver it. A complaint means that it arrived. */
    public boolean bounced() {
        return bounce != null && bounce.type() != BounceType.COMPLAINT;
    }
}
