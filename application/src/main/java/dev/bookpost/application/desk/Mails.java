package dev.bookpost.application.desk;

import dev.bookpost.application.member.Access;
import dev.bookpost.domain.Faults;
import dev.bookpost.domain.Page;
import dev.bookpost.domain.Refusal;
import dev.bookpost.domain.Refusal.Code;
import dev.bookpost.domain.Transaction;
import dev.bookpost.domain.Transactions;
import dev.bookpost.domain.member.Member;
import dev.bookpost.domain.member.MemberQuery;
import dev.bookpost.domain.member.Role;
import dev.bookpost.domain.outbox.EmailAddress;
import dev.bookpost.domain.outbox.Mail;
import dev.bookpost.domain.outbox.MailDesk;
import dev.bookpost.domain.outbox.MailDesk.Act;
import dev.bookpost.domain.outbox.MailDesk.DeadFilter;
import dev.bookpost.domain.outbox.MailDesk.DeadMail;
import dev.bookpost.domain.outbox.MailDesk.Filter;
import dev.bookpost.domain.outbox.MailDesk.Objection;
import dev.bookpost.domain.outbox.MailPreview;
import dev.bookpost.domain.outbox.MailState;
import dev.bookpost.domain.outbox.MailboxStatus;
import dev.bookpost.domain.outbox.MessageContent;
import dev.bookpost.domain.outbox.ProviderCheck;
import dev.bookpost.domain.outbox.RelayCheck;
import dev.bookpost.domain.outbox.TrackedMail;
import java.time.Instant;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Stream;

/** What operators see of all mails, and do with them. */
public record Mails(Transactions transactions, MailPreview preview, RelayCheck relayCheck) {

    private static final int BATCH = 500;
    private static final int MOST_MEMBERS = 500;
    private static final int MOST_SHOWN = 20;

    /** @param states null: any */
    public Page<TrackedMail> list(Member reader, Set<MailState> states, Filter filter, Page.Request page) {
        Access.toRead(reader);
        return transactions.call(tx -> tx.mailDesk().list(states, filter, page));
    }

    /**
     * For filters.
     *
     * @param text a part of a member's name, address or telephone number, or the beginning of any address; null: any
     */
    public List<String> recipients(Member reader, String text) {
        Access.toRead(reader);
        if (text != null && EmailAddress.parse(text).isPresent()) {
            return exactRecipients(reader, text);
        }
        return text == null ? null : transactions.call(tx -> Stream.concat(
                        Stream.of(text.toLowerCase(Locale.ROOT) + "*"),
                        tx.members().search(text, new Page.Request(null, MOST_MEMBERS)).items().stream()
                                .map(member -> member.email().value()))
                .toList());
    }

    /**
     * Resolves a search for a bulk action, which must not act on near matches.
     *
     * @throws Refusal unless the text is a whole address, or the whole name or phone number of a member
     */
    public List<String> exactRecipients(Member reader, String text) {
        Access.toRead(reader);
        Optional<EmailAddress> address = EmailAddress.parse(text);
        if (address.isPresent()) {
            return List.of(address.get().value());
        }
        List<String> exact = transactions.call(tx -> tx.members().search(text, new Page.Request(null, MOST_MEMBERS)))
                .items().stream()
                .filter(new MemberQuery(text)::matchesExactly)
                .map(member -> member.email().value())
                .toList();
        new Faults().unless(!exact.isEmpty(), "q", "fault.search.inexact").refuse();
        return exact;
    }

    /** As operators tell mails apart. */
    public enum Group {
        ALL(null), WAITING(EnumSet.of(MailState.PENDING, MailState.SENDING, MailState.PUBLISHED)),
        SENT(EnumSet.of(MailState.SENT)), DEAD(EnumSet.of(MailState.DEAD));

        private final Set<MailState> states;

        Group(Set<MailState> states) {
            this.states = states;
        }
    }

    /**
     * @param names of the members among the recipients, by address
     * @param counts end at {@link MailDesk#MOST_COUNTED}
     */
    public record Found(Page<TrackedMail> mails, Map<String, String> names, Map<Group, Integer> counts) {}

    public Found find(Member reader, Filter filter, Group group, Page.Request page) {
        Access.toRead(reader);
        return transactions.call(tx -> {
            Page<TrackedMail> mails = tx.mailDesk().list(group.states, filter, page);
            Map<Group, Integer> counts = new EnumMap<>(Group.class);
            for (Group any : Group.values()) {
                counts.put(any, tx.mailDesk().count(any.states, filter, MailDesk.MOST_COUNTED));
            }
            return new Found(mails, names(tx, mails.items()), counts);
        });
    }

    private static Map<String, String> names(Transaction tx, List<TrackedMail> mails) {
        return tx.members().names(mails.stream().map(TrackedMail::recipient).toList());
    }

    /**
     * @param at until when they had died
     * @param dead not more than {@link MailDesk#MOST_COUNTED}
     * @param first of them
     */
    public record Preview(Instant at, List<DeadMail> dead, List<TrackedMail> first, Map<String, String> names) {}

    /** Counts the matching dead emails exactly, however many there are. */
    public MailDesk.DeadCount countDead(Member reader, DeadFilter filter) {
        Access.toRead(reader);
        return transactions.call(tx -> tx.mailDesk().countDead(filter));
    }

    public Preview preview(Member reader, DeadFilter filter) {
        Access.toRead(reader);
        return transactions.call(tx -> {
            List<DeadMail> dead = tx.mailDesk().findDead(filter, 0, MailDesk.MOST_COUNTED);
            List<TrackedMail> first = dead.stream().limit(MOST_SHOWN).map(mail -> get(tx, mail.id())).toList();
            return new Preview(tx.mailDesk().now(), dead, first, names(tx, first));
        });
    }

    /** @param latestAct null: no operator has done anything with it */
    public record Story(TrackedMail mail, String name, Act latestAct) {}

    public Story story(Member reader, UUID id) {
        Access.toRead(reader);
        return transactions.call(tx -> {
            TrackedMail mail = get(tx, id);
            String name = names(tx, List.of(mail)).get(mail.recipient());
            return new Story(mail, name, tx.mailDesk().latestAct(id).orElse(null));
        });
    }

    public MailDesk.Overview overview(Member reader, Instant since) {
        Access.toRead(reader);
        return transactions.call(tx -> tx.mailDesk().overview(since));
    }

    public Optional<MailboxStatus.Failure> mailboxFailure(Member reader) {
        Access.toRead(reader);
        return transactions.call(tx -> tx.mailDesk().mailboxFailure());
    }

    public List<Act> acts(Member reader) {
        Access.toRead(reader);
        return transactions.call(tx -> tx.mailDesk().acts(MOST_SHOWN));
    }

    private static TrackedMail get(Transaction tx, UUID id) {
        return tx.mailDesk().find(id).orElseThrow(Refusal::notFound);
    }

    /** Returns the JSON contents of an unfinished email, with its tokens masked, unless they are hidden from the reader. */
    public Optional<String> payload(Member reader, UUID id) {
        return unfinished(reader, id).filter(mail -> mayRead(reader, mail)).map(mail -> mail.masked().contents());
    }

    /** Whether the email still has contents, but this reader may not see them. */
    public boolean hidesContents(Member reader, UUID id) {
        return reader.role() != Role.OPERATOR && unfinished(reader, id).filter(mail -> !mayRead(reader, mail)).isPresent();
    }

    private Optional<Mail> unfinished(Member reader, UUID id) {
        Access.toRead(reader);
        return transactions.call(tx -> tx.mailDesk().findUnfinished(id));
    }

    /** The secrets in an application's email can have any form, so they cannot be masked. */
    private static boolean mayRead(Member reader, Mail mail) {
        return reader.role() == Role.OPERATOR || !MessageContent.isPayloadOf(mail);
    }

    public String preview(Member reader, UUID id, MailPreview.Part part) {
        Mail mail = unfinished(reader, id).orElseThrow(Refusal::notFound);
        if (!mayRead(reader, mail)) {
            throw new Refusal(Code.FORBIDDEN);
        }
        return preview.show(mail.masked(), part).orElseThrow(Refusal::notFound);
    }

    /**
     * Sends a dead mail again. A mail that joins its group at the same moment may overtake it.
     *
     * @param lift its address exists, whatever a relay has said
     */
    public TrackedMail requeue(Member actor, UUID id, boolean lift) {
        Access.toChange(actor);
        DeadFilter only = new DeadFilter(new Filter(null, null, null, null), List.of(id), null, null);
        return transactions.call(tx -> {
            List<DeadMail> dead = tx.mailDesk().findDead(only, 0, 1);
            Optional<Objection> objection = dead.stream().flatMap(mail -> mail.objection().stream()).findFirst();
            boolean suppressed = objection.equals(Optional.of(Objection.SUPPRESSED));
            if (objection.isPresent() && !(suppressed && lift)) {
                throw new Refusal(
                        suppressed ? Code.SUPPRESSED : Code.WRONG_STATE,
                        Map.of("mail", "objection." + objection.get() + ".one"), List.of());
            }
            return done(tx, id, tx.mailDesk().requeue(List.of(id), UUID.randomUUID(), actor.email()));
        });
    }

    public TrackedMail discard(Member actor, UUID id) {
        Access.toChange(actor);
        return transactions.call(tx ->
                done(tx, id, tx.mailDesk().discard(List.of(id), UUID.randomUUID(), actor.email())));
    }

    private static TrackedMail done(Transaction tx, UUID id, int mails) {
        TrackedMail mail = get(tx, id);
        if (mails == 0) {
            throw new Refusal(Code.WRONG_STATE);
        }
        return mail;
    }

    /** @param skipped those that would be refused one by one */
    public record Requeued(int matched, int requeued, int skipped) {}

    public Requeued requeue(Member actor, DeadFilter filter, boolean dryRun) {
        return requeue(actor, filter, dryRun, Integer.MAX_VALUE);
    }

    /** Considers at most {@code limit} emails, oldest first. */
    public Requeued requeue(Member actor, DeadFilter filter, boolean dryRun, int limit) {
        return all(actor, filter, dryRun ? null : Act.Kind.REQUEUED, limit);
    }

    /** @return how many mails are gone */
    public int discard(Member actor, DeadFilter filter) {
        return discard(actor, filter, false, Integer.MAX_VALUE).discarded();
    }

    /** The result of a bulk discard, or what it would be in a dry run. */
    public record Discarded(int matched, int discarded) {}

    /** Discards at most {@code limit} emails, oldest first. */
    public Discarded discard(Member actor, DeadFilter filter, boolean dryRun, int limit) {
        Requeued result = all(actor, filter, dryRun ? null : Act.Kind.DISCARDED, limit);
        return new Discarded(result.matched(), dryRun ? result.matched() : result.requeued());
    }

    /**
     * In short transactions, for a million dead mails must neither be locked for long nor held in memory.
     *
     * @param kind null: only count
     */
    private Requeued all(Member actor, DeadFilter filter, Act.Kind kind, int limit) {
        Access.toChange(actor);
        UUID act = UUID.randomUUID();
        int matched = 0;
        int done = 0;
        List<DeadMail> batch = List.of();
        do {
            long after = batch.isEmpty() ? 0 : batch.getLast().seq();
            int size = Math.min(BATCH, limit - matched);
            batch = transactions.call(tx -> tx.mailDesk().findDead(filter, after, size));
            List<UUID> ids = batch.stream()
                    .filter(mail -> kind == Act.Kind.DISCARDED || mail.objection().isEmpty())
                    .map(DeadMail::id)
                    .toList();
            matched += batch.size();
            done += kind == null ? ids.size() : transactions.call(tx -> kind == Act.Kind.REQUEUED
                    ? tx.mailDesk().requeue(ids, act, actor.email())
                    : tx.mailDesk().discardDead(ids, act, actor.email()));
        } while (batch.size() == BATCH);
        return new Requeued(matched, done, matched - done);
    }

    public Deliveries deliveries() {
        return new Deliveries(transactions);
    }

    /** Sends the operator a test email through each provider. */
    public List<ProviderCheck> checkProviders(Member operator) {
        Access.toChange(operator);
        return relayCheck.runAll(operator.email());
    }

    /** Sends a test mail to the operator. */
    public RelayCheck.Result checkRelay(Member operator) {
        Access.toChange(operator);
        return relayCheck.run(operator.email());
    }

    public MailDesk.Stats stats(Member reader) {
        Access.toRead(reader);
        return transactions.call(tx -> tx.mailDesk().stats());
    }

    public MailDesk.Stats setPaused(Member actor, boolean paused) {
        Access.toChange(actor);
        return transactions.call(tx -> {
            tx.mailDesk().setPaused(paused, actor.email());
            return tx.mailDesk().stats();
        });
    }

    public Page<MailDesk.Suppression> suppressions(Member reader, Page.Request page) {
        Access.toRead(reader);
        return transactions.call(tx -> tx.mailDesk().suppressions(page));
    }

    /** Contents hold names and addresses, so they do not stay for ever. */
    public void forget(Instant before) {
        while (transactions.call(tx -> tx.mailDesk().forget(before, BATCH)) == BATCH) {
            // the next batch
        }
    }

    public void liftSuppression(Member actor, String address) {
        Access.toChange(actor);
        EmailAddress.parseAnyHost(address)
                .filter(parsed -> transactions.call(tx -> tx.mailDesk().liftSuppression(parsed)))
                .orElseThrow(Refusal::notFound);
    }
}
