package dev.bookpost.persistence.outbox.sql;

import static java.util.Objects.requireNonNull;

import dev.bookpost.domain.Page;
import dev.bookpost.domain.outbox.Attempt;
import dev.bookpost.domain.outbox.BounceType;
import dev.bookpost.domain.outbox.Mail;
import dev.bookpost.domain.outbox.MailState;
import dev.bookpost.domain.outbox.Reason;
import dev.bookpost.domain.outbox.Suppression;
import dev.bookpost.domain.outbox.bounces.BounceDetails;
import dev.bookpost.domain.outbox.bounces.KnownEmail;
import dev.bookpost.domain.outbox.bounces.NewBounce;
import dev.bookpost.domain.outbox.bounces.SuppressedAddress;
import dev.bookpost.domain.outbox.bounces.SuppressedAddress.Source;
import dev.bookpost.domain.outbox.bounces.SuppressionRepository;
import dev.bookpost.domain.outbox.capture.Captures;
import dev.bookpost.domain.outbox.store.OutboxRepository;
import dev.bookpost.domain.outbox.store.Portions;
import java.time.Instant;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.UUID;
import org.jooq.Condition;
import org.jooq.DSLContext;
import org.jooq.Field;
import org.jooq.Records;
import org.jooq.Table;
import org.jooq.TableField;
import org.jooq.impl.DSL;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** The queries for suppressed addresses that are the same on every database. Each store adds the writes that lock in its own way. */
@NullMarked
public abstract class SqlSuppressions implements SuppressionRepository {
    private static final String DOES_NOT_EXIST = "Bounced: the address does not exist";

    /** The columns of a store's suppressions, and the other tables that explain them. */
    public record Columns(
            TableField<?, String> recipient,
            Field<String> reply,
            Field<Instant> suppressedAt,
            Field<UUID> emailId,
            Field<Boolean> onlyRefused,
            Field<Boolean> listed,
            ResendTables others,
            SqlDeliveries.Columns deliveries) {}

    protected final DSLContext db;
    private final Columns columns;
    private final Table<?> table;

    protected SqlSuppressions(DSLContext db, Columns columns) {
        this.db = db;
        this.columns = columns;
        table = requireNonNull(columns.recipient().getTable());
    }

    /** A suppression to store. */
    protected record Entry(String recipient, UUID emailId, String reply, boolean isRefusal, boolean isListed) {}

    /** Leaves the addresses that are already suppressed as they are. Takes up to 100 different ones. */
    protected abstract void insertIfAbsent(List<Entry> entries);

    /** Overwrites the suppression of this address, if that is only a refusal. */
    protected abstract void replaceRefusal(Entry entry);

    /** Keeps the first reason, except that a bounce or a provider's list replaces a refusal. Sorting keeps two writers from deadlocking. */
    private void add(List<Entry> entries) {
        Map<String, Entry> byRecipient = new TreeMap<>();
        entries.forEach(entry -> byRecipient.putIfAbsent(entry.recipient(), entry));
        Portions.ofSize(List.copyOf(byRecipient.values()), 100).forEach(this::insertIfAbsent);
        byRecipient.values().removeIf(Entry::isRefusal);
        if (!byRecipient.isEmpty()) {
            db.select(columns.recipient())
                    .from(table)
                    .where(
                            columns.recipient().in(byRecipient.keySet()),
                            columns.onlyRefused().isTrue())
                    .fetch(columns.recipient())
                    .forEach(recipient -> replaceRefusal(requireNonNull(byRecipient.get(recipient))));
        }
    }

    /** Suppresses the recipients of emails that had a hard bounce. */
    void addBounced(List<NewBounce> bounces, Map<UUID, KnownEmail> emails) {
        add(bounces.stream()
                .map(bounce -> new Entry(
                        requireNonNull(emails.get(bounce.emailId())).recipient().value(),
                        bounce.emailId(),
                        replyOf(bounce.status(), bounce.details()),
                        false,
                        bounce.details().isListed()))
                .toList());
    }

    private static String replyOf(@Nullable String status, BounceDetails details) {
        return details.saysOnlyListed(status)
                ? "The address is on the provider's suppression list"
                : DOES_NOT_EXIST + (status == null ? "" : " (" + status + ")");
    }

    /** Takes an email that has just been saved. It suppresses an address that does not exist, and unblocks one that took the email. */
    public void updateAfter(Mail mail) {
        if (mail.progress().reason() == Reason.NO_SUCH_ADDRESS) {
            // A mail server says that at RCPT, with a 5xx.
            // A provider answers from its list, with an HTTP 4xx or an event.
            Attempt last = mail.log().getLast();
            boolean isRefusal = last.code() >= 500;
            add(List.of(new Entry(mail.recipient(), mail.id(), last.text(), isRefusal, !isRefusal)));
        } else if (mail.progress().state() == MailState.SENT && mail.suppressed() && !Captures.wasCaptured(mail)) {
            db.deleteFrom(table).where(isRefusalOf(mail.recipient())).execute();
        }
    }

    /** Implements {@link OutboxRepository#isOnlyRefused}. */
    public boolean isOnlyRefused(String recipient) {
        return db.fetchExists(table, isRefusalOf(recipient));
    }

    protected Condition isRefusalOf(String recipient) {
        return columns.recipient().eq(recipient).and(columns.onlyRefused().isTrue());
    }

    @Override
    public boolean liftOne(String address) {
        return db.deleteFrom(table).where(columns.recipient().eq(address)).execute() > 0;
    }

    @Override
    public List<String> unblockable(Instant since, Instant upTo, String afterAddress, int limit) {
        Condition hasBounced = hasRowIn(columns.others().bounces().emailId(), DSL.noCondition());
        return db.select(columns.recipient())
                .from(table)
                .where(
                        columns.recipient().gt(afterAddress),
                        columns.suppressedAt().between(since, upTo))
                .and(columns.onlyRefused().isTrue().or(hasBounced.andNot(wasNotSent())))
                .andNot(hasComplained())
                .orderBy(columns.recipient())
                .limit(limit)
                .fetch(columns.recipient());
    }

    @Override
    public Page<Suppression> list(Page.Request page) {
        List<Suppression> rows = db.select(
                        columns.recipient(), columns.reply(), columns.suppressedAt(), columns.emailId())
                .from(table)
                .where(isOn(page))
                .orderBy(columns.recipient())
                .limit(page.limit() + 1)
                .fetch(row -> new Suppression(row.value1(), row.value2(), row.value3(), row.value4()));
        return Page.of(rows, page, Suppression::address);
    }

    @Override
    public Page<SuppressedAddress> search(String text, Page.Request page) {
        Condition matches =
                text.isEmpty() ? DSL.noCondition() : columns.recipient().contains(text);
        return Page.of(find(isOn(page).and(matches), page.limit() + 1), page, SuppressedAddress::address);
    }

    private Condition isOn(Page.Request page) {
        return page.after() == null ? DSL.noCondition() : columns.recipient().gt(page.after());
    }

    @Override
    public List<SuppressedAddress> among(Collection<String> addresses) {
        return find(columns.recipient().in(addresses), addresses.size());
    }

    private List<SuppressedAddress> find(Condition which, int limit) {
        return db.select(
                        columns.recipient(),
                        columns.reply(),
                        columns.suppressedAt(),
                        columns.emailId(),
                        columns.onlyRefused(),
                        columns.listed(),
                        DSL.field(wasNotSent()),
                        DSL.field(hasComplained()))
                .from(table)
                .where(which)
                .orderBy(columns.recipient())
                .limit(limit)
                .fetch(Records.mapping(
                        (address, reply, at, emailId, isOnlyRefused, isListed, wasNotSent, hasComplained) ->
                                new SuppressedAddress(
                                        new Suppression(address, reply, at, emailId),
                                        sourceOf(reply, isOnlyRefused, isListed, wasNotSent),
                                        isListed || wasNotSent,
                                        hasComplained)));
    }

    /** Returns why an address is suppressed. A provider also lists the addresses that do not exist, and then that is the reason. */
    private static Source sourceOf(String reply, boolean isOnlyRefused, boolean isListed, boolean wasNotSent) {
        if (wasNotSent || (isListed && !reply.startsWith(DOES_NOT_EXIST))) {
            return Source.LISTED;
        }
        return isOnlyRefused ? Source.REFUSED : Source.BOUNCED;
    }

    /** Releases before 0.10 left only this sign that the provider has the address on its own list. */
    private Condition wasNotSent() {
        return hasRowIn(
                columns.deliveries().emailId(), columns.deliveries().failure().isNotNull());
    }

    /** Whether the email that caused the suppression has such a row in another table. */
    private Condition hasRowIn(TableField<?, UUID> emailId, Condition condition) {
        return hasAny(
                ResendTables.tableOf(emailId), emailId.eq(columns.emailId()).and(condition));
    }

    private Condition hasComplained() {
        ResendTables.Emails emails = columns.others().emails();
        ResendTables.Bounces bounces = columns.others().bounces();
        Condition isComplaint =
                bounces.emailId().eq(emails.id()).and(bounces.type().eq(BounceType.COMPLAINT.name()));
        return hasAny(
                ResendTables.tableOf(emails.id()),
                emails.recipient()
                        .eq(columns.recipient())
                        .and(hasAny(ResendTables.tableOf(bounces.emailId()), isComplaint)));
    }

    /** Counts, because PostgreSQL may answer EXISTS by hashing the whole table, even for one page of addresses. */
    private static Condition hasAny(Table<?> other, Condition condition) {
        return DSL.field(DSL.selectCount().from(other).where(condition)).gt(DSL.inline(0));
    }
}
