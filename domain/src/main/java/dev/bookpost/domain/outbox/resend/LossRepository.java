package dev.bookpost.domain.outbox.resend;

import dev.bookpost.domain.outbox.Reason;
import dev.bookpost.domain.outbox.health.UndeliveredEmail;
import dev.bookpost.domain.outbox.health.UndeliveredList;
import dev.bookpost.domain.outbox.search.EmailQuery;
import java.time.Instant;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** Finds and dismisses undelivered emails, inside an open transaction. It needs neither kept contents nor a right to their tables. */
@NullMarked
public interface LossRepository {

    /** An email that may be an open loss: it bounced or was skipped, and is not marked as closed. Its status decides. */
    record Candidate(UUID id, long seq) {}

    /** An email with its status. */
    record OutlineWithStatus(EmailOutline email, LossStatus status) {}

    /** The order of enqueueing, or its reverse. */
    enum Order {
        OLDEST_FIRST,
        NEWEST_FIRST
    }

    /** What decides how long a dead email can be requeued. */
    record DeadEmail(
            UUID id,
            Reason reason,
            boolean isSetAside,
            Instant diedAt,
            @Nullable Instant expiresAt) {}

    /** Returns the status of those of the emails that exist. */
    Map<UUID, LossStatus> statusOf(Collection<UUID> ids);

    /** Like {@link #statusOf}, with the outline of each email. */
    Map<UUID, OutlineWithStatus> outlinesOf(Collection<UUID> ids);

    /** Returns those of the emails that are {@linkplain LossStatus#isRepaired repaired}. It is cheap while there are no copies. */
    Set<UUID> repairedAmong(List<UUID> ids);

    /** Returns the open losses that were recorded after this time: up to the limit of bounced emails, and as many skipped ones. */
    UndeliveredList openAfter(Instant time, int limit);

    /**
     * Returns the plain losses among so many of the latest bounces after this time. Such an email was sent once and bounced once, has no
     * copy and is none, and is neither dismissed nor erased, so it is open. Most losses of an incident are plain, and reading them here
     * costs less than reading their status. An email that is left out may still be an open loss.
     */
    Map<UUID, UndeliveredEmail> latestPlainLosses(Instant after, int limit);

    /** Returns the first candidates that match a search. If that names its emails, all of them count as candidates. */
    List<Candidate> candidates(EmailQuery query, Order order, int limit);

    /** Returns the candidates among so many of the latest bounces, and as many skipped emails. An id is repeated for each bounce. */
    List<UUID> latestCandidates(int limit);

    /** Notes that these emails are {@linkplain LossStatus#isClosed closed}, if the database user may. */
    void markClosed(Collection<UUID> ids);

    /** Whether any bounce or complaint is stored. */
    boolean hasBounces();

    /** Returns the emails that died last. */
    List<DeadEmail> latestDead(int limit);

    /**
     * Returns those of the emails whose recipient has a later one with the same reference, such as a cancellation after a confirmation.
     * It leaves out later emails that are in the same group, are copies, are not due yet, or were withdrawn.
     */
    Set<UUID> withLaterOfSameReference(List<EmailOutline> emails);

    /** Marks finished emails as dismissed, and so as closed. The caller has {@linkplain ResendRepository#lock locked} them. */
    void dismiss(Collection<UUID> ids);
}
