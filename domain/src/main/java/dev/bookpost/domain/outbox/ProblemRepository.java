package dev.bookpost.domain.outbox;

import java.time.Instant;
import java.util.List;
import java.util.UUID;
import org.jspecify.annotations.NullMarked;

/**
 * Finds the emails that have died, expired or become delayed since a given time, inside an open transaction. Reports and the
 * console both read it. Each list ends at {@link MailDesk#MOST_COUNTED} emails.
 */
@NullMarked
public interface ProblemRepository {
    /** How many of the most recently finished emails a store searches for those that expired or were sent late. */
    int MOST_SEARCHED = 100_000;

    /** An email that is still dead. */
    record Death(UUID id, Reason reason, Instant at) {}

    /** Returns the time by the clock that dates these events. */
    Instant now();

    /** Returns the emails that died after this time, and have been neither resent nor discarded. */
    List<Death> deadAfter(Instant time);

    /** Returns when each email was ended as expired, if that was after this time. */
    List<Instant> expiredAfter(Instant time);

    /** Counts the emails that expired after this time, but are still {@link WaitRepository#lockExpired queued}. */
    int countQueuedButExpiredAfter(Instant time);

    /** Counts the emails that operators have resent, or discarded, after this time. */
    int countResentOrDiscardedAfter(Instant time, MailDesk.Act.Kind kind);

    /** Returns the emails that were due after one time, and were sent after another, more than {@link DelayedEmails#AFTER} late. */
    List<UUID> sentLate(Instant dueAfter, Instant sentAfter);

    /** Returns those of the {@link WaitRepository#delayed delayed} emails that were not delayed yet at this time. */
    DelayedEmails delayedAfter(Instant time);

    /** Returns the logs of these emails, finished or not, in any order. */
    List<List<Attempt>> logsOf(List<UUID> ids);
}
