package dev.bookpost.domain.outbox.store;

import dev.bookpost.domain.outbox.DelayedEmails;
import dev.bookpost.domain.outbox.EmailAddress;
import dev.bookpost.domain.outbox.ProviderStatus;
import dev.bookpost.domain.outbox.Stats;
import dev.bookpost.domain.outbox.TrackedMail;
import dev.bookpost.domain.outbox.bounces.BounceRepository;
import dev.bookpost.domain.outbox.bounces.MailboxStatus;
import dev.bookpost.domain.outbox.capture.CaptureRepository;
import dev.bookpost.domain.outbox.contents.AddedEmail;
import dev.bookpost.domain.outbox.contents.SiblingEmails;
import dev.bookpost.domain.outbox.health.AlertRepository;
import dev.bookpost.domain.outbox.health.OutboxActivity;
import dev.bookpost.domain.outbox.health.ProblemRepository;
import dev.bookpost.domain.outbox.health.ProviderStatuses;
import dev.bookpost.domain.outbox.origins.QueueByOrigin;
import dev.bookpost.domain.outbox.resend.DeadRetention;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Function;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * All the storage of an outbox. {@link #call} provides the transactions for claiming and settling, and {@link #manage}
 * those for operators. A method that takes a connection uses the application's transaction, and every other method runs in
 * a transaction of its own. Implementations must be thread-safe.
 */
@NullMarked
public interface OutboxStore extends OutboxTransactions, OperatorTransactions {

    /**
     * Stores the siblings of one message in the connection's transaction. If the first is a duplicate, it adds none: the
     * keys of the others contain their addresses, so erasure removes them. If it throws, it has stored none, and the
     * transaction can go on unless the database has ended it.
     *
     * @return the first one's id, or that of the first email with the same deduplication key
     * @throws IllegalArgumentException if the database cannot hold them; the transaction must stay usable
     */
    UUID add(Connection connection, SiblingEmails siblings) throws SQLException;

    /**
     * Like {@link #add}, and also returns the code in the first one's Message-ID.
     *
     * <p>A store must not read a new email back to answer. In the application's transaction, that needs another privilege, causes
     * conflicts under SERIALIZABLE, and starts MySQL's snapshot.
     *
     * @param sharedId the id of all siblings if they will be combined, and otherwise null
     */
    AddedEmail addReturningCode(Connection connection, SiblingEmails siblings, @Nullable UUID sharedId)
            throws SQLException;

    /** Does {@link ProvisionalRepository#makeDue} in the connection's transaction, which has stored these emails. */
    void postpone(Connection connection, List<UUID> ids, Duration delay, @Nullable Instant notBefore)
            throws SQLException;

    /** Withdraws the email in the connection's transaction, unless it is in flight or finished. */
    boolean withdraw(Connection connection, UUID id) throws SQLException;

    /** Returns the email, whether or not it is finished. */
    default Optional<TrackedMail> find(UUID id) {
        return manage(repository -> repository.find(id));
    }

    /** Returns all emails with this reference, oldest first. */
    List<TrackedMail> findByReference(UUID reference);

    /** Deletes the queued emails to this address, and removes the address from everything else, in many short transactions. */
    void erase(EmailAddress address);

    /** Returns the size of the queue and the worst state that any dispatcher reports. */
    default Stats stats() {
        return manage(OperatorRepository::stats);
    }

    /** Returns the figures for alerts. Emails count as sent from the given time on. */
    default OutboxActivity activitySince(Instant since) {
        return OutboxActivity.of(manage(repository -> repository.overview(since)));
    }

    /**
     * Deletes history that is older than the retention period, and discards emails that have been dead for longer.
     *
     * @return about how many emails that concerned; if it is the limit, there may be more
     */
    default int applyRetention(Duration retention, int limit) {
        return manage(repository -> repository.forget(repository.now().minus(retention), true, limit));
    }

    /** Like {@link #applyRetention}, but spares the dead emails that {@link DeadRetention} keeps by default. */
    default int applyDefaultRetention(Duration retention, int limit) {
        return manage(repository -> repository.forget(repository.now().minus(retention), false, limit));
    }

    /**
     * Moves emails that wait behind a long group out of the way of claims, if they slow claims down in this store. A process that claims calls it every
     * few seconds, on a thread of its own.
     *
     * @return whether there may be more to do at once
     */
    boolean parkLongGroups();

    /**
     * Returns true only if no email is due, parked or has an expired lease. While it does, polls skip their transaction, so it
     * should be much cheaper than a claim. False is always safe.
     */
    default boolean isIdle() {
        return idleness().isIdle();
    }

    /** Answers {@link #isIdle}, and looks for free events in the same statement. */
    Idleness idleness();

    /** Returns as soon as the database has answered, and throws if it is unavailable. It is used at shutdown. */
    default void ping() {
        isIdle();
    }

    /** Returns the state of the primary provider and then of the fallback, as running dispatchers report them. */
    default List<ProviderStatus> providers() {
        return ProviderStatuses.combine(call(outbox -> outbox.deliveries().reports()));
    }

    /** Returns the emails that a failure is delaying. */
    default DelayedEmails delayed() {
        return manage(OperatorRepository::delayed);
    }

    /** Returns which emails wait for another origin. */
    default QueueByOrigin queueByOrigin() {
        return manage(repository -> new QueueByOrigin(repository.origins()));
    }

    /** Reads recent problems in one transaction. */
    default <R> R readProblems(Function<ProblemRepository, R> work) {
        return manage(repository -> work.apply(repository.problems()));
    }

    /** Returns the storage for captured emails. */
    CaptureRepository captures();

    /** Returns the storage for bounces and complaints. */
    BounceRepository bounces();

    /** Returns where a failing bounce mailbox is recorded. */
    MailboxStatus mailboxStatus();

    /** Returns the storage for the state of alerts. */
    AlertRepository alerts();
}
