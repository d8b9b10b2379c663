package dev.bookpost.domain.outbox.resend;

import dev.bookpost.domain.outbox.TrackedMail;
import dev.bookpost.domain.outbox.actionlog.LoggedAction;
import dev.bookpost.domain.outbox.store.OperatorRepository;
import java.time.Instant;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Keeps the contents of finished emails and queues copies of them, inside an open transaction. If the database user has no
 * right to the tables, {@link #isReadable} is false, retention does nothing, and what needs them is refused with {@link
 * ResendRefusal#NO_PRIVILEGE}.
 */
@NullMarked
public interface ResendRepository {

    /**
     * Records that one email is a copy of another. A family consists of a first email and the copies that repair it, or repair each
     * other. A copy that repairs nothing, such as a test, is the first of a family of its own.
     *
     * @param firstId the first email of the copy's family
     * @param firstSeq the sequence number of the email that the application enqueued
     */
    record Link(UUID copyId, UUID originalId, UUID firstId, long firstSeq) {

        /** Whether the copy takes its original's place. */
        public boolean isRepair() {
            return !copyId.equals(firstId);
        }
    }

    /**
     * A copy that is to be queued.
     *
     * @param keptSubject as in {@link OperatorRepository#subjects}
     */
    record NewCopy(
            TrackedMail original,
            StoredContents contents,
            String recipient,
            @Nullable String group,
            @Nullable String keptSubject) {}

    /**
     * What one call of {@link #shorten} has done.
     *
     * @param emails how many emails now lose their contents sooner
     */
    record Shortened(int emails, boolean mayHaveMore) {}

    /** Returns the database's error if this user could not read and delete what it keeps. The transaction stays usable. */
    Optional<String> checkPrivileges();

    /**
     * Keeps the contents of locked emails that are about to be finished, or notes why they are never kept.
     *
     * @return the database's error if nothing was kept. The transaction stays usable
     */
    Optional<String> keep(List<UUID> ids, KeepPolicy policy);

    /** Applies the policy's periods to a limited amount of the contents that were kept for longer. */
    Shortened shorten(KeepPolicy policy, int limit);

    /**
     * Deletes a limited amount of the contents that are past their period, or whose history is erased or gone. It then deletes the
     * links of the copies whose history is gone.
     *
     * @return whether there may be more to do
     */
    boolean deleteEnded(Instant historyStart, int limit);

    boolean isReadable();

    /** Returns the database's clock as it is now, and not as it was when the transaction began. */
    Instant now();

    /** Returns the contents of a dead or finished email, or throws {@link ResendRefusedException} with why there are none. */
    StoredContents contentsOf(TrackedMail email);

    /** Returns when a finished email's contents will be deleted, if any are kept. */
    Optional<Instant> keptUntil(UUID id);

    /** Returns the links of those of these emails that are copies. */
    List<Link> linksOfCopies(Collection<UUID> ids);

    /** Returns the links of the families that start with these emails, oldest first. */
    List<Link> linksFrom(Collection<UUID> firstIds);

    /** Returns the links of the copies that were made of these very emails, oldest first. */
    List<Link> linksOfOriginals(Collection<UUID> ids);

    /** Returns the newest emails of a group from this sequence number on, newest first. A null recipient means any. */
    List<UUID> newestInGroup(String group, @Nullable String recipient, long fromSeq, int limit);

    /** Returns the group's first queued email that is not due yet. */
    Optional<UUID> scheduledIn(String group);

    boolean isSuppressed(String address);

    /** Returns those of the emails that were reported as spam. */
    Set<UUID> withComplaint(Collection<UUID> ids);

    /** Locks those of the emails that are dead or finished, and returns their ids. It waits for other transactions. */
    Set<UUID> lock(Collection<UUID> ids);

    /** Queues a copy of a locked email, and returns its id. */
    UUID addCopy(NewCopy copy);

    /** Discards those of the emails that are queued or dead, without an entry in the action log. */
    void discard(List<UUID> ids);

    void addLinks(List<Link> links);

    /** Adds to the action log. Calls with the same id share one entry. */
    void log(UUID entry, String operator, LoggedAction action, int emails);
}
