package dev.bookpost.domain.outbox.store;

import dev.bookpost.domain.Page;
import dev.bookpost.domain.outbox.DelayedEmails;
import dev.bookpost.domain.outbox.EmailAddress;
import dev.bookpost.domain.outbox.Mail;
import dev.bookpost.domain.outbox.Stats;
import dev.bookpost.domain.outbox.TrackedMail;
import dev.bookpost.domain.outbox.actionlog.LogEntry;
import dev.bookpost.domain.outbox.actionlog.LoggedAction;
import dev.bookpost.domain.outbox.bounces.BounceRepository;
import dev.bookpost.domain.outbox.bounces.MailboxStatus;
import dev.bookpost.domain.outbox.bounces.SuppressionRepository;
import dev.bookpost.domain.outbox.capture.CaptureRepository;
import dev.bookpost.domain.outbox.events.EventRepository;
import dev.bookpost.domain.outbox.health.BusyRecipient;
import dev.bookpost.domain.outbox.health.Overview;
import dev.bookpost.domain.outbox.health.ProblemRepository;
import dev.bookpost.domain.outbox.origins.OriginRepository;
import dev.bookpost.domain.outbox.providers.DeliveryRepository;
import dev.bookpost.domain.outbox.resend.LossRepository;
import dev.bookpost.domain.outbox.resend.ResendRepository;
import dev.bookpost.domain.outbox.restore.RestoreRepository;
import dev.bookpost.domain.outbox.search.EmailQuery;
import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;

/** The outbox as operators see it, inside an open transaction. In filters, null means any. */
public interface OperatorRepository {

    /** Returns the matching emails, finished ones too, newest first. */
    Page<TrackedMail> search(EmailQuery query, Page.Request page);

    /** Counts what {@link #search} finds, up to the limit. */
    int count(EmailQuery query, int limit);

    Optional<TrackedMail> find(UUID id);

    /** With its contents, which finished mails no longer have. */
    Optional<Mail> findUnfinished(UUID id);

    /**
     * @param query its states are ignored. An operator who asks for {@code NO_SUCH_ADDRESS} believes that the addresses exist
     * @param deadBefore those that die later are not meant
     */
    record DeadFilter(EmailQuery query, Instant deadBefore) {}

    /** Why a dead mail cannot be requeued. Superseded: a later mail of its group exists, finished or not, or a later copy has replaced it. */
    enum Objection { EXPIRED, SUPERSEDED, SUPPRESSED }

    record DeadMail(UUID id, long seq, Optional<Objection> objection) {}

    /** The clock by which mails die. */
    Instant now();

    /** In the order of enqueueing. */
    List<DeadMail> findDead(DeadFilter filter, long afterSeq, int limit);

    /**
     * Makes dead mails as good as new, and due now. Their addresses are no longer suppressed.
     *
     * @param act the same if an operator does this to many mails, a few at a time
     * @return how many of them were still dead
     */
    int requeue(Collection<UUID> ids, UUID act, String operator);

    /** @return how many there were that no process had in hand */
    int discard(Collection<UUID> ids, UUID act, String operator);

    /** @return how many of them were still dead */
    int discardDead(Collection<UUID> ids, UUID act, String operator);

    /** Adds an entry to the action log. Requeueing, discarding and pausing add their own. */
    void log(String operator, LoggedAction action);

    /** Returns the latest entries of the action log, newest first. */
    List<LogEntry> latestLogEntries(int limit);

    /** Returns the subjects that were kept with these emails, as they were stored, unless the recipient was erased. */
    Map<UUID, String> subjects(Collection<UUID> ids);

    /** Returns the latest entry about this email. Its kind is the action's {@link LoggedAction#category}. */
    Optional<LogEntry> latestLogEntry(UUID mailId);

    /** Returns how many emails an entry of the action log counts, or zero if that is not known. */
    int emailCountOfLogEntry(UUID entry);

    /** While paused, nothing is claimed. Either way, dispatchers try an unreachable relay again at their next poll. */
    void setPaused(boolean paused, String operator);

    Stats stats();

    /** @param since from when on sent mails count */
    Overview overview(Instant since);

    /** The current failure of the bounce mailbox. Empty if it works, or if nobody reads it. */
    Optional<MailboxStatus.Failure> mailboxFailure();

    /**
     * Returns the addresses to which more than this many emails became due in the period up to now, and were not cancelled.
     * Only the newest {@link Overview#MOST_COUNTED} emails are read.
     */
    List<BusyRecipient> busyRecipients(int emails, Duration period);

    /** Returns the emails that a failure is delaying, up to {@link Overview#MOST_COUNTED}. */
    DelayedEmails delayed();

    /** Returns up to {@link Overview#MOST_COUNTED} emails that are still {@code SENDING} after their lease has ended. */
    List<UUID> findAbandoned();

    /** Splits the ids so that discarding one part deletes a limited number of bytes. */
    List<List<UUID>> inPortions(List<UUID> ids);

    boolean isPaused();

    /** Makes every dispatcher end its waits for a provider, and wake the emails that a failure has put back. A pause stays. */
    void requestRetry();

    // These repositories use this transaction.

    OriginRepository origins();

    EventRepository events();

    BounceRepository bounces();

    ProblemRepository problems();

    DeliveryRepository deliveries();

    CaptureRepository captures();

    SuppressionRepository suppressions();

    LossRepository losses();

    ResendRepository resends();

    RestoreRepository restores();

    /**
     * Deletes the unfinished emails to the address, its suppression and its bounces, and removes it from the history and
     * from the kind, reference, group, deduplication key and replies of any email. This reads every row of the history.
     *
     * <p>An email that is being sent may still arrive. The contents of unfinished emails to other people are unchanged.
     */
    void erase(EmailAddress address);

    /**
     * Deletes the record of mails that finished before the given time, and discards those that have been dead since
     * before it.
     *
     * @param endsAllDead if false, only dead emails that are sensitive, have expired or were rolled back are discarded
     * @return about how many; at the limit there may be more
     */
    int forget(Instant before, boolean endsAllDead, int limit);
}
