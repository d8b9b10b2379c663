package dev.bookpost.domain.outbox.health;

import dev.bookpost.domain.outbox.Attempt;
import dev.bookpost.domain.outbox.DelayedEmails;
import dev.bookpost.domain.outbox.Reason;
import dev.bookpost.domain.outbox.actionlog.LoggedAction;
import dev.bookpost.domain.outbox.resend.LossStatus;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import org.jspecify.annotations.NullMarked;

/**
 * Finds the emails that have died, expired or become delayed since a given time, inside an open transaction. Reports and the
 * console both read it. Each list ends at {@link Overview#MOST_COUNTED} emails.
 */
@NullMarked
public interface ProblemRepository {
    /** How many of the most recently finished emails a store searches for those that expired or were sent late. */
    int MOST_SEARCHED = 100_000;

    /** An email that is still dead. */
    record Death(UUID id, Reason reason, Instant at) {

        /** A rollback is ordinary, so its email is not lost. */
        public boolean isLoss() {
            return reason != Reason.ROLLED_BACK;
        }
    }

    /** Returns the time by the clock that dates these events. */
    Instant now();

    /**
     * Returns the emails that died after this time, and have been neither resent nor discarded. A restore's are not among them.
     * Those that were rolled back have a limit of their own, so that they hide no others.
     */
    List<Death> deadAfter(Instant time);

    /** Returns when each email was ended as expired, if that was after this time. */
    List<Instant> expiredAfter(Instant time);

    /** Counts the emails that expired after this time, but are still queued. */
    int countQueuedButExpiredAfter(Instant time);

    /** Counts the emails that operators have resent, or discarded, after this time. */
    int countResentOrDiscardedAfter(Instant time, LoggedAction kind);

    /** Returns the emails that were due after one time, and were sent after another, more than {@link DelayedEmails#AFTER} late. */
    List<UUID> sentLate(Instant dueAfter, Instant sentAfter);

    /** Returns those of the delayed emails that were not delayed yet at this time. */
    DelayedEmails delayedAfter(Instant time);

    /** Returns the logs of these emails, finished or not, in any order. */
    List<List<Attempt>> logsOf(List<UUID> ids);

    /**
     * Returns the {@linkplain LossStatus#isOpen open} undelivered emails whose loss was recorded after this time. It reads only the
     * newest {@link #MOST_SEARCHED} bounces and complaints that are not marked as closed, and as many finished emails.
     */
    UndeliveredList undeliveredAfter(Instant time);

    /** Returns until when the contents of these finished emails are kept. */
    ResendDeadlines deadlinesOfKept(List<UUID> ids);

    /** Returns the emails that {@link #expiredAfter} and {@link #countQueuedButExpiredAfter} find. */
    List<UUID> idsExpiredAfter(Instant time);

    /** Returns those of the dead emails that may have arrived: the uncertain ones, and those that a restored backup has as dead. */
    Set<UUID> possibleArrivalsAmongDead(List<UUID> ids);

    /** Returns those of the dead emails that had an attempt without a reply. */
    Set<UUID> uncertainAmongDead(List<UUID> ids);

    /** Returns the recipients of these dead emails, so that all losses to one address can be counted as one mailbox. */
    Map<UUID, String> recipientsOfDead(List<UUID> ids);

    /** Counts the emails that were sent in this period and have not bounced, up to the limit. */
    int countDelivered(Instant from, Instant to, int limit);

    /** Returns the latest report of each running dispatcher. */
    List<Heartbeat> heartbeats();

    /** Whether any process is known to have sent an email after this time. */
    boolean hasSentAfter(Instant time);

    /** Returns when each email that waits for a failure first failed, in any order. A store may read only a large sample. */
    List<FailureStart> failureStarts();
}
