package dev.bookpost.domain.outbox.search;

import dev.bookpost.domain.outbox.MailState;
import dev.bookpost.domain.outbox.Reason;
import java.time.Instant;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * The conditions of an operator's search. An email must meet all of them, and null means any. Start with {@link #ANY}.
 *
 * @param recipients whole addresses, prefixes that end with an asterisk, or domains that start with an at sign
 * @param since matches emails that were enqueued at this time or later
 * @param before matches emails that were enqueued before this time
 * @param afterSeq matches emails with a higher sequence number. Any value but 0 tells a store that the range is short
 * @param upToSeq matches emails with this sequence number or a lower one
 */
@NullMarked
public record EmailQuery(
        @Nullable String kind,
        @Nullable List<String> recipients,
        @Nullable UUID reference,
        @Nullable Instant since,
        @Nullable Instant before,
        @Nullable Set<MailState> states,
        @Nullable Reason reason,
        Restored restored,
        @Nullable Collection<UUID> ids,
        long afterSeq,
        long upToSeq) {

    /** Matches every email. */
    public static final EmailQuery ANY =
            new EmailQuery(null, null, null, null, null, null, null, Restored.ANY, null, 0, Long.MAX_VALUE);

    /** The {@code afterSeq} of a short range that starts with the oldest email. */
    public static final long BEFORE_OLDEST = -1;

    /** Chooses among dead emails by whether a restore has set them aside. */
    public enum Restored {
        ANY,
        SET_ASIDE,
        OTHERS;

        /** Whether an email that is set aside, or one that is not, meets this condition. */
        public boolean matches(boolean isSetAside) {
            return this == ANY || isSetAside == (this == SET_ASIDE);
        }
    }

    /** Replaces the kind. */
    public EmailQuery ofKind(@Nullable String newKind) {
        return new EmailQuery(
                newKind, recipients, reference, since, before, states, reason, restored, ids, afterSeq, upToSeq);
    }

    /** Replaces the recipients. */
    public EmailQuery to(@Nullable List<String> newRecipients) {
        return new EmailQuery(
                kind, newRecipients, reference, since, before, states, reason, restored, ids, afterSeq, upToSeq);
    }

    /** Replaces the reference. */
    public EmailQuery withReference(@Nullable UUID newReference) {
        return new EmailQuery(
                kind, recipients, newReference, since, before, states, reason, restored, ids, afterSeq, upToSeq);
    }

    /** Replaces the start of the range of times. */
    public EmailQuery enqueuedSince(@Nullable Instant time) {
        return new EmailQuery(
                kind, recipients, reference, time, before, states, reason, restored, ids, afterSeq, upToSeq);
    }

    /** Replaces the end of the range of times. */
    public EmailQuery enqueuedBefore(@Nullable Instant time) {
        return new EmailQuery(
                kind, recipients, reference, since, time, states, reason, restored, ids, afterSeq, upToSeq);
    }

    /** Replaces the states. */
    public EmailQuery in(@Nullable Set<MailState> newStates) {
        return new EmailQuery(
                kind, recipients, reference, since, before, newStates, reason, restored, ids, afterSeq, upToSeq);
    }

    /** Replaces the reason. */
    public EmailQuery withReason(@Nullable Reason why) {
        return new EmailQuery(
                kind, recipients, reference, since, before, states, why, restored, ids, afterSeq, upToSeq);
    }

    /** Replaces the choice among the emails that a restore has set aside. */
    public EmailQuery withRestored(Restored which) {
        return new EmailQuery(
                kind, recipients, reference, since, before, states, reason, which, ids, afterSeq, upToSeq);
    }

    /** Replaces the ids. */
    public EmailQuery among(@Nullable Collection<UUID> newIds) {
        return new EmailQuery(
                kind, recipients, reference, since, before, states, reason, restored, newIds, afterSeq, upToSeq);
    }

    /** Replaces the range of sequence numbers. */
    public EmailQuery between(long after, long upTo) {
        return new EmailQuery(kind, recipients, reference, since, before, states, reason, restored, ids, after, upTo);
    }
}
