package dev.bookpost.persistence.outbox.postgres;

import static dev.bookpost.persistence.generated.Tables.EMAIL_CAPTURE;
import static dev.bookpost.persistence.generated.tables.Email.EMAIL;
import static dev.bookpost.persistence.generated.tables.EmailBounce.EMAIL_BOUNCE;
import static dev.bookpost.persistence.generated.tables.EmailDedup.EMAIL_DEDUP;
import static dev.bookpost.persistence.generated.tables.EmailHistory.EMAIL_HISTORY;
import static dev.bookpost.persistence.generated.tables.EmailOutbox.EMAIL_OUTBOX;
import static dev.bookpost.persistence.generated.tables.EmailSuppression.EMAIL_SUPPRESSION;
import static dev.bookpost.persistence.generated.tables.OutboxAct.OUTBOX_ACT;
import static dev.bookpost.persistence.generated.tables.OutboxDispatcher.OUTBOX_DISPATCHER;
import static dev.bookpost.persistence.outbox.sql.AddressMentions.ERASED;
import static dev.bookpost.persistence.outbox.sql.AddressMentions.MAX_LONGER_RECIPIENTS;
import static java.util.Objects.requireNonNull;
import static org.jooq.impl.DSL.any;
import static org.jooq.impl.DSL.coalesce;
import static org.jooq.impl.DSL.field;
import static org.jooq.impl.DSL.function;
import static org.jooq.impl.DSL.inline;
import static org.jooq.impl.DSL.md5;
import static org.jooq.impl.DSL.or;
import static org.jooq.impl.DSL.select;
import static org.jooq.impl.DSL.val;
import static org.jooq.impl.DSL.when;

import dev.bookpost.domain.outbox.EmailAddress;
import dev.bookpost.persistence.outbox.sql.AddressMentions;
import dev.bookpost.persistence.outbox.sql.KeyRanges;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import org.jooq.Condition;
import org.jooq.DSLContext;
import org.jooq.Field;
import org.jooq.JSONB;
import org.jooq.Table;
import org.jooq.TableField;
import org.jooq.impl.DSL;
import org.jooq.impl.SQLDataType;
import org.jspecify.annotations.NullMarked;

/** Removes one address from every table of the outbox, one range of rows at a time. It is safe to repeat. */
@NullMarked
final class AddressErasure {

    private final KeyRanges.Transactions transactions;
    private final String address;

    private final String wholeAddress;

    /** Makes the hash that replaces a group key useless for guessing the address. */
    private final String salt = UUID.randomUUID().toString();

    AddressErasure(KeyRanges.Transactions transactions, EmailAddress address) {
        this.transactions = transactions;
        this.address = address.value();
        wholeAddress = AddressMentions.regex(this.address, longerRecipients());
    }

    /** Only the outbox's own data can tell the address mary-ann@x.org from a reference such as signup-ann@x.org. */
    private List<String> longerRecipients() {
        Set<String> longer = new LinkedHashSet<>();
        for (TableField<?, Long> seq : List.of(EMAIL_OUTBOX.SEQ, EMAIL_HISTORY.SEQ)) {
            Table<?> emails = requireNonNull(seq.getTable());
            Field<String> recipient = column(emails, EMAIL.RECIPIENT);
            KeyRanges.forEach(
                    transactions,
                    seq,
                    (db, range) -> longer.addAll(db.selectDistinct(recipient)
                            .from(emails)
                            .where(range, DSL.right(recipient, address.length()).eq(address), recipient.ne(address))
                            .and(DSL.left(recipient, -address.length()).notLikeRegex("[a-z0-9]$"))
                            .fetch(recipient)));
        }
        return longer.stream().limit(MAX_LONGER_RECIPIENTS).toList();
    }

    /**
     * The order matters. Changing a row waits for a transaction that is settling its email or recording its bounce, and
     * the later statements then see the history and suppression that it wrote.
     */
    void run() {
        KeyRanges.forEach(transactions, EMAIL_OUTBOX.SEQ, this::eraseFromQueue);
        KeyRanges.forEach(transactions, EMAIL_DEDUP.KEY, this::deleteKeys); // while the history has the recipient
        KeyRanges.forEach(transactions, EMAIL_HISTORY.SEQ, this::eraseFromHistory);
        transactions.run(
                db -> { // an operator may have queued a copy after the first step
                    eraseFromQueue(db, EMAIL_OUTBOX.RECIPIENT.eq(address));
                    eraseFromHistory(db, EMAIL_HISTORY.RECIPIENT.eq(address));
                });
        KeyRanges.forEach(transactions, EMAIL_SUPPRESSION.RECIPIENT, this::eraseFromSuppressions);
        KeyRanges.forEach(transactions, EMAIL_BOUNCE.EMAIL_ID, this::eraseFromExplanations);
        transactions.run(this::eraseFromSmallTables);
        transactions.run(
                db -> new JooqEvents(db).erase(address, this::contains, text -> text.replaceAll(wholeAddress, ERASED)));
    }

    private void eraseFromQueue(DSLContext db, Condition range) {
        UUID[] deleted = db.deleteFrom(EMAIL_OUTBOX)
                .where(range, EMAIL_OUTBOX.RECIPIENT.eq(address))
                .returningResult(EMAIL_OUTBOX.ID)
                .fetchArray(EMAIL_OUTBOX.ID);
        db.deleteFrom(EMAIL_DEDUP).where(EMAIL_DEDUP.EMAIL_ID.eq(any(deleted))).execute();
        db.deleteFrom(EMAIL_BOUNCE)
                .where(EMAIL_BOUNCE.EMAIL_ID.eq(any(deleted)))
                .execute();
        new JooqResendRepository(db).erase(List.of(deleted));
        removeMentions(db, EMAIL_OUTBOX, range);
    }

    private void eraseFromHistory(DSLContext db, Condition range) {
        removeMentions(db, EMAIL_HISTORY, range);
        UUID[] finished = db.update(EMAIL_HISTORY)
                .set(EMAIL_HISTORY.RECIPIENT, "")
                .setNull(EMAIL_HISTORY.SUBJECT)
                .set(EMAIL_HISTORY.LOG, JSONB.valueOf("[]"))
                .where(range, EMAIL_HISTORY.RECIPIENT.eq(address))
                .returningResult(EMAIL_HISTORY.ID)
                .fetchArray(EMAIL_HISTORY.ID);
        db.deleteFrom(EMAIL_BOUNCE)
                .where(EMAIL_BOUNCE.EMAIL_ID.eq(any(finished)))
                .execute();
        new JooqResendRepository(db).erase(List.of(finished));
    }

    private void eraseFromSmallTables(DSLContext db) {
        SharedContents.deleteUnused(db);
        JooqOutboxStore.tally(db).erase(address);
        db.deleteFrom(EMAIL_CAPTURE)
                .where(JooqOutboxStore.CAPTURES.names(address))
                .execute();
        db.update(OUTBOX_DISPATCHER) // earlier releases stored replies with the recipient in them
                .setNull(OUTBOX_DISPATCHER.LAST_ERROR)
                .where(contains(OUTBOX_DISPATCHER.LAST_ERROR))
                .execute();
        db.update(OUTBOX_ACT)
                .set(OUTBOX_ACT.OPERATOR, "")
                .where(OUTBOX_ACT.OPERATOR.equalIgnoreCase(address))
                .execute();
    }

    /** Other keys of finished emails stay, so that a retrying application does not write to the address again. */
    private void deleteKeys(DSLContext db, Condition range) {
        Field<String> recipient = field(select(EMAIL.RECIPIENT)
                .from(EMAIL)
                .where(EMAIL.ID.eq(EMAIL_DEDUP.EMAIL_ID))
                .limit(1));
        db.deleteFrom(EMAIL_DEDUP)
                .where(range, mentions(EMAIL_DEDUP.KEY, coalesce(recipient, "")))
                .execute();
    }

    /** Takes the queue or the history, which both have the columns of {@code EMAIL} that are used here. */
    private void removeMentions(DSLContext db, Table<?> emails, Condition range) {
        Field<String> recipient = column(emails, EMAIL.RECIPIENT);
        Field<String> kind = column(emails, EMAIL.KIND);
        Field<String> group = column(emails, EMAIL.GROUP_KEY);
        Field<String> referenceText = column(emails, EMAIL.REFERENCE_TEXT);
        Field<UUID> reference = column(emails, EMAIL.REFERENCE);
        Field<JSONB> log = column(emails, EMAIL.LOG);
        Field<String> logText = log.cast(SQLDataType.VARCHAR);
        Condition inKind = mentions(kind, recipient);
        Condition inGroup = mentions(group, recipient);
        Condition inReference = mentions(referenceText, recipient);
        db.update(emails)
                .set(kind, when(inKind, ERASED).else_(kind))
                .set(group, when(inGroup, md5(group.concat(salt))).else_(group))
                .set(referenceText, when(inReference, ERASED).else_(referenceText))
                .set(reference, when(inReference, column(emails, EMAIL.ID)).else_(reference)) // a hash of the text
                .set(log, without(logText).cast(SQLDataType.JSONB))
                .where(range, or(inKind, inGroup, inReference, mentions(logText, recipient)))
                .execute();
    }

    private void eraseFromSuppressions(DSLContext db, Condition range) {
        db.deleteFrom(EMAIL_SUPPRESSION)
                .where(range, EMAIL_SUPPRESSION.RECIPIENT.eq(address))
                .execute();
        db.update(EMAIL_SUPPRESSION)
                .set(EMAIL_SUPPRESSION.REPLY, without(EMAIL_SUPPRESSION.REPLY))
                .where(range, mentions(EMAIL_SUPPRESSION.REPLY, EMAIL_SUPPRESSION.RECIPIENT))
                .execute();
    }

    private void eraseFromExplanations(DSLContext db, Condition range) {
        db.update(EMAIL_BOUNCE)
                .set(EMAIL_BOUNCE.EXPLANATION, without(EMAIL_BOUNCE.EXPLANATION))
                .where(range, contains(EMAIL_BOUNCE.EXPLANATION))
                .execute();
    }

    /**
     * In an email to the address, any occurrence counts. In an email to a longer address that contains it, such as
     * mary-ann@x.org, none does. The cheap test comes first, because every row is read.
     */
    private Condition mentions(Field<String> text, Field<String> recipient) {
        return contains(text)
                .and(recipient.eq(address).or(text.likeRegex(wholeAddress).andNot(contains(recipient))));
    }

    /** Lower case by the rules of ASCII, which are faster and the same in every locale. */
    private Condition contains(Field<String> text) {
        return DSL.position(DSL.lower(text.collate("C")), address).gt(0);
    }

    private Field<String> without(Field<String> text) {
        return function("regexp_replace", String.class, text, val(wholeAddress), inline(ERASED), inline("g"));
    }

    private static <T> Field<T> column(Table<?> table, Field<T> named) {
        return requireNonNull(table.field(named));
    }
}
