package dev.bookpost.domain.outbox;

import dev.bookpost.domain.Page;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * The conditions of an operator's search. An email must meet all of them, and null means any.
 *
 * @param before matches emails that were enqueued before this time
 * @param afterSeq matches emails with a higher sequence number. Any value but 0 tells a store that the range is short
 * @param upToSeq matches emails with this sequence number or a lower one
 */
@NullMarked
public record EmailQuery(
        OperatorRepository.Filter filter,
        @Nullable Set<MailState> states,
        @Nullable Instant before,
        @Nullable Reason reason,
        @Nullable Collection<UUID> ids,
        long afterSeq,
        long upToSeq) {

    /** The {@code afterSeq} of a short range that starts with the oldest email. */
    public static final long BEFORE_OLDEST = -1;

    /** Returns the query that has no other condition than the filter. */
    public static EmailQuery of(OperatorRepository.Filter filter) {
        return new EmailQuery(filter, null, null, null, null, 0, Long.MAX_VALUE);
    }

    /** Replaces the states. */
    public EmailQuery in(@Nullable Set<MailState> newStates) {
        return new EmailQuery(filter, newStates, before, reason, ids, afterSeq, upToSeq);
    }

    /** Replaces the end of the range of times. */
    public EmailQuery enqueuedBefore(@Nullable Instant time) {
        return new EmailQuery(filter, states, time, reason, ids, afterSeq, upToSeq);
    }

    /** Replaces the reason. */
    public EmailQuery withReason(@Nullable Reason why) {
        return new EmailQuery(filter, states, before, why, ids, afterSeq, upToSeq);
    }

    /** Replaces the ids. */
    public EmailQuery among(@Nullable Collection<UUID> newIds) {
        return new EmailQuery(filter, states, before, reason, newIds, afterSeq, upToSeq);
    }

    /** Replaces the range of sequence numbers. */
    public EmailQuery between(long after, long upTo) {
        return new EmailQuery(filter, states, before, reason, ids, after, upTo);
    }

    /** Runs this query on a desk that knows only states and filters, by reading on until the page is full. */
    Page<TrackedMail> scan(OperatorRepository desk, Page.Request page) {
        List<TrackedMail> found = new ArrayList<>();
        String cursor = page.after();
        do {
            Page<TrackedMail> part = desk.list(
                    states,
                    filter,
                    new Page.Request(cursor, Math.min(page.limit() - found.size(), OperatorRepository.MOST_COUNTED)));
            part.items().stream().filter(this::meetsOtherConditions).forEach(found::add);
            cursor = part.next();
        } while (cursor != null && found.size() < page.limit());
        return new Page<>(found, cursor);
    }

    private boolean meetsOtherConditions(TrackedMail email) {
        return (before == null || email.enqueuedAt().isBefore(before))
                && (reason == null || reason == email.reason())
                && (ids == null || ids.contains(email.id()))
                && email.seq() > afterSeq
                && email.seq() <= upToSeq;
    }
}
