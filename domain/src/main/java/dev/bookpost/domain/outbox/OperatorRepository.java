package dev.bookpost.domain.outbox;

import dev.bookpost.domain.Page;
import dev.bookpost.domain.outbox.internal.Internal;
import dev.bookpost.domain.outbox.internal.desk.InternalDesk;
import dev.bookpost.domain.outbox.internal.desk.StandInDesk;
import dev.bookpost.domain.outbox.internal.replies.SuppressedAddress;
import dev.bookpost.domain.outbox.internal.restore.RestoreFilter;
import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;

/** The outbox as operators see it, inside an open transaction. In filters, null means any. */
public interface OperatorRepository {

    /** @param recipients addresses, beginnings of some with an asterisk behind, or domains with an at sign in front */
    record Filter(String kind, List<String> recipients, UUID reference, Instant since) {

        /** Matches every email. */
        public static final Filter ANY = new Filter(null, null, null, null);
    }

    /** Newest first, finished ones too. */
    Page<TrackedMail> list(Set<MailState> states, Filter filter, Page.Request page);

    /** @return not more than the limit, for nobody reads larger numbers */
    int count(Set<MailState> states, Filter filter, int limit);

    /** Like {@link #list}, with more conditions. By default it checks those in memory, which is slow in a large outbox. */
    default Page<TrackedMail> search(EmailQuery query, Page.Request page) {
        return query.scan(this, page);
    }

    /** Counts what {@link #search} finds, up to the limit. */
    default int count(EmailQuery query, int limit) {
        return query.equals(EmailQuery.of(query.filter()).in(query.states()))
                ? count(query.states(), query.filter(), limit)
                : search(query, new Page.Request(null, limit)).items().size();
    }

    Optional<TrackedMail> find(UUID id);

    /** With its contents, which finished mails no longer have. */
    Optional<Mail> findUnfinished(UUID id);

    /**
     * @param reason who asks for {@code NO_SUCH_ADDRESS} believes that the addresses exist
     * @param deadBefore those that die later are not meant
     */
    record DeadFilter(Filter mails, Collection<UUID> ids, Reason reason, Instant deadBefore) {}

    /** Why a dead mail cannot be requeued. Superseded: a later mail of its group exists, finished or not, or a later copy has replaced it. */
    enum Objection { EXPIRED, SUPERSEDED, SUPPRESSED }

    record DeadMail(UUID id, long seq, Optional<Objection> objection) {}

    /** The clock by which mails die. */
    Instant now();

    /** In the order of enqueueing. */
    List<DeadMail> findDead(DeadFilter filter, long afterSeq, int limit);

    /** Exact numbers of dead emails: all that match, and those of them that cannot be requeued. */
    record DeadCount(int total, Map<Objection, Integer> byObjection) {

        public int requeueable() {
            return total - byObjection.values().stream().mapToInt(Integer::intValue).sum();
        }
    }

    /** Counts without a limit, reading one batch at a time. */
    default DeadCount countDead(DeadFilter filter) {
        Map<Objection, Integer> byObjection = new EnumMap<>(Objection.class);
        int total = 0;
        List<DeadMail> batch = findDead(filter, 0, MOST_COUNTED);
        while (!batch.isEmpty()) {
            total += batch.size();
            batch.forEach(mail -> mail.objection().ifPresent(why -> byObjection.merge(why, 1, Integer::sum)));
            batch = findDead(filter, batch.getLast().seq(), MOST_COUNTED);
        }
        return new DeadCount(total, byObjection);
    }

    /**
     * Makes dead mails as good as new, and due now. Their addresses are no longer suppressed.
     *
     * @param act the same if an operator does this to many mails, a few at a time
     * @return how many of them were still dead
     */
    int requeue(Collection<UUID> ids, UUID act, EmailAddress operator);

    /** @return how many there were that no process had in hand */
    int discard(Collection<UUID> ids, UUID act, EmailAddress operator);

    /** @return how many of them were still dead */
    int discardDead(Collection<UUID> ids, UUID act, EmailAddress operator);

    /**
     * What an operator did.
     *
     * @param mails how many it concerned; 0: it was about the outbox
     */
    record Act(Instant at, String operator, Kind kind, int mails) {

        public enum Kind { REQUEUED, DISCARDED, PAUSED, RESUMED, RETRIED }
    }

    /** The latest first. */
    List<Act> acts(int limit);

    /** An entry of the action log. Its kind is the name of an {@link Act.Kind}, or one that was given to {@link #logChange}. */
    record Change(Instant at, String operator, String kind, int mails) {
        public static Change of(Act act) {
            return new Change(act.at(), act.operator(), act.kind().name(), act.mails());
        }
    }

    /** Records a change that is no {@link Act}, such as a lifted suppression. By default it is not recorded. */
    default void logChange(String operator, String kind) {}

    /** Returns the latest acts and other changes, newest first. */
    default List<Change> changes(int limit) {
        return acts(limit).stream().map(Change::of).toList();
    }

    /** Returns the subjects that were kept with these emails, as they were stored, unless the recipient was erased. */
    default Map<UUID, String> subjects(Collection<UUID> ids) {
        return Map.of();
    }

    /** The latest that concerned this mail. */
    Optional<Act> latestAct(UUID mailId);

    /** While paused, nothing is claimed. Either way, dispatchers try an unreachable relay again at their next poll. */
    void setPaused(boolean paused, EmailAddress operator);

    /** Acts for an operator whose name need not be an address. By default it must be one. */
    default int requeue(Collection<UUID> ids, UUID act, String operator) {
        return requeue(ids, act, new EmailAddress(operator));
    }

    /** Acts for an operator whose name need not be an address. By default it must be one. */
    default int discard(Collection<UUID> ids, UUID act, String operator) {
        return discard(ids, act, new EmailAddress(operator));
    }

    /** Acts for an operator whose name need not be an address. By default it must be one. */
    default int discardDead(Collection<UUID> ids, UUID act, String operator) {
        return discardDead(ids, act, new EmailAddress(operator));
    }

    /** Acts for an operator whose name need not be an address. By default it must be one. */
    default void setPaused(boolean paused, String operator) {
        setPaused(paused, new EmailAddress(operator));
    }

    Stats stats();

    /** @param waiting mails that were due in this minute and have not left */
    record Minute(Instant at, int sent, int waiting) {}

    /** @param reply the most frequent answer of a relay */
    record DeadGroup(Reason reason, int mails, Instant latest, String reply) {}

    /**
     * Everything at a glance. Numbers end at {@link #MOST_COUNTED}.
     *
     * @param lateSeconds for how long a mail has been waiting that could leave
     * @param publishedForSeconds for how long a mail has been waiting in Kafka
     * @param waiting those whose time has come, in hand or not
     * @param oldestSeconds for how long the first of them has been waiting
     * @param retrying those that wait after a rejection
     * @param slowestSeconds from when a mail was due until it was sent
     * @param lastHour without minutes in which nothing happened
     */
    record Overview(
            Stats stats, int lateSeconds, int publishedForSeconds, int waiting, int oldestSeconds, int retrying,
            int sent, int slowestSeconds, List<Minute> lastHour, List<DeadGroup> dead, DeliveryFigures delivery) {

        public Overview(
                Stats stats, int lateSeconds, int publishedForSeconds, int waiting, int oldestSeconds, int retrying,
                int sent, int slowestSeconds, List<Minute> lastHour, List<DeadGroup> dead) {
            this(stats, lateSeconds, publishedForSeconds, waiting, oldestSeconds, retrying, sent, slowestSeconds,
                    lastHour, dead, new DeliveryFigures(0, 0, List.of()));
        }
    }

    int MOST_COUNTED = 10_001;

    /** @param since from when on sent mails count */
    Overview overview(Instant since);

    /** The current failure of the bounce mailbox. Empty if it works, if nobody reads it, or if no status is stored. */
    default Optional<MailboxStatus.Failure> mailboxFailure() {
        return Optional.empty();
    }

    /**
     * Returns the addresses to which more than this many emails became due in the period up to now, and were not cancelled.
     * Only the newest {@link #MOST_COUNTED} emails are read. By default there are none.
     */
    default List<BusyRecipient> busyRecipients(int emails, Duration period) {
        return List.of();
    }

    /** Returns the emails that a failure is delaying. A store without a {@link WaitRepository} knows of none. */
    default DelayedEmails delayed() {
        return DelayedEmails.NONE;
    }

    /** Returns the recent problems in this transaction, if the store can find them. */
    default Optional<ProblemRepository> problems() {
        return Optional.empty();
    }

    /** Returns the providers' records in this transaction, if the store keeps any. */
    default Optional<DeliveryRepository> deliveries() {
        return Optional.empty();
    }

    /** Returns the captured emails in this transaction, if the store keeps any. */
    default Optional<CaptureRepository> captures() {
        return Optional.empty();
    }

    Page<Suppression> suppressions(Page.Request page);

    /**
     * Returns the suppressed addresses that contain this text in lower case, in alphabetical order. By default it filters one page.
     *
     * @hidden
     */
    @Internal
    default Page<SuppressedAddress> searchSuppressed(String text, Page.Request page) {
        Page<Suppression> all = suppressions(page);
        return new Page<>(
                all.items().stream()
                        .filter(row -> row.address().contains(text))
                        .map(row -> new SuppressedAddress(row, SuppressedAddress.Source.BOUNCED, false, false))
                        .toList(),
                all.next());
    }

    boolean liftSuppression(EmailAddress address);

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
     * @return about how many; at the limit there may be more
     */
    int forget(Instant before, int limit);

    /**
     * Searches among the emails that a restore has set aside, or among the others. By default none is set aside.
     *
     * @hidden
     */
    @Internal
    default Page<TrackedMail> search(EmailQuery query, RestoreFilter restored, Page.Request page) {
        return restored.matches(false) ? search(query, page) : new Page<>(List.of(), null);
    }

    /**
     * Counts in the same way.
     *
     * @hidden
     */
    @Internal
    default int count(EmailQuery query, RestoreFilter restored, int limit) {
        return restored.matches(false) ? count(query, limit) : 0;
    }

    /**
     * Returns the queries that are not API, in this transaction.
     *
     * @hidden
     */
    @Internal
    default InternalDesk internal() {
        return new StandInDesk(this);
    }
}
