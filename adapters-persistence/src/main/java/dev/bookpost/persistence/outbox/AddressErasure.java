package dev.bookpost.persistence.outbox;

import static dev.bookpost.persistence.generated.tables.Email.EMAIL;
import static dev.bookpost.persistence.generated.tables.EmailBounce.EMAIL_BOUNCE;
import static dev.bookpost.persistence.generated.tables.EmailDedup.EMAIL_DEDUP;
import static dev.bookpost.persistence.generated.tables.EmailHistory.EMAIL_HISTORY;
import static dev.bookpost.persistence.generated.tables.EmailOutbox.EMAIL_OUTBOX;
import static dev.bookpost.persistence.generated.tables.EmailSuppression.EMAIL_SUPPRESSION;
import static dev.bookpost.persistence.generated.tables.OutboxAct.OUTBOX_ACT;
import static dev.bookpost.persistence.generated.tables.OutboxDispatcher.OUTBOX_DISPATCHER;
import static dev.bookpost.persistence.outbox.internal.AddressMentions.ERASED;
import static dev.bookpost.persistence.outbox.internal.AddressMentions.MAX_LONGER_RECIPIENTS;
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
import dev.bookpost.persistence.outbox.internal.AddressMentions;
import java.util.List;
import java.util.UUID;
import org.jooq.Condition;
import org.jooq.DSLContext;
import org.jooq.Field;
import org.jooq.JSONB;
import org.jooq.Table;
import org.jooq.impl.DSL;
import org.jooq.impl.SQLDataType;
import org.jspecify.annotations.NullMarked;

/** Removes one address from every table of the outbox, inside an open transaction. */
@NullMarked
final class AddressErasure {

    private final DSLContext db;
    private final String address;

    private final String wholeAddress;

    /** Makes the hash that replaces a group key useless for guessing the address. */
    private final String salt = UUID.randomUUID().toString();

    AddressErasure(DSLContext db, EmailAddress address) {
        this.db = db;
        this.address = address.value();
        wholeAddress = AddressMentions.regex(this.address, longerRecipients());
    }

    /** Only the outbox's own data can tell the address mary-ann@x.org from a reference such as signup-ann@x.org. */
    private List<String> longerRecipients() {
        return db.selectDistinct(EMAIL.RECIPIENT)
                .from(EMAIL)
                .where(DSL.right(EMAIL.RECIPIENT, address.length()).eq(address))
                .and(EMAIL.RECIPIENT.ne(address))
                .and(DSL.left(EMAIL.RECIPIENT, -address.length()).notLikeRegex("[a-z0-9]$"))
                .limit(MAX_LONGER_RECIPIENTS)
                .fetch(EMAIL.RECIPIENT);
    }

    /**
     * The order matters. Changing a row waits for a transaction that is settling its email or recording its bounce, and
     * the later statements then see the history and suppression that it wrote.
     */
    void run() {
        UUID[] deleted = db.deleteFrom(EMAIL_OUTBOX)
                .where(EMAIL_OUTBOX.RECIPIENT.eq(address))
                .returningResult(EMAIL_OUTBOX.ID)
                .fetchArray(EMAIL_OUTBOX.ID);
        SharedContents.deleteUnused(db);
        deleteKeys(deleted);
        removeMentions(EMAIL_OUTBOX);
        removeMentions(EMAIL_HISTORY);
        UUID[] finished = db.update(EMAIL_HISTORY)
                .set(EMAIL_HISTORY.RECIPIENT, "")
                .set(EMAIL_HISTORY.LOG, JSONB.valueOf("[]"))
                .where(EMAIL_HISTORY.RECIPIENT.eq(address))
                .returningResult(EMAIL_HISTORY.ID)
                .fetchArray(EMAIL_HISTORY.ID);
        db.deleteFrom(EMAIL_BOUNCE)
                .where(EMAIL_BOUNCE.EMAIL_ID.eq(any(deleted)).or(EMAIL_BOUNCE.EMAIL_ID.eq(any(finished))))
                .execute();
        removeSuppression();
        db.update(OUTBOX_DISPATCHER) // earlier releases stored replies with the recipient in them
                .setNull(OUTBOX_DISPATCHER.LAST_ERROR)
                .where(contains(OUTBOX_DISPATCHER.LAST_ERROR))
                .execute();
        db.update(OUTBOX_ACT)
                .set(OUTBOX_ACT.OPERATOR, "")
                .where(OUTBOX_ACT.OPERATOR.eq(address))
                .execute();
    }

    /** Other keys of finished emails stay, so that a retrying application does not write to the address again. */
    private void deleteKeys(UUID[] deletedEmails) {
        Field<String> recipient = field(select(EMAIL.RECIPIENT)
                .from(EMAIL)
                .where(EMAIL.ID.eq(EMAIL_DEDUP.EMAIL_ID))
                .limit(1));
        db.deleteFrom(EMAIL_DEDUP)
                .where(EMAIL_DEDUP.EMAIL_ID.eq(any(deletedEmails)))
                .or(mentions(EMAIL_DEDUP.KEY, coalesce(recipient, "")))
                .execute();
    }

    /** Takes the queue or the history, which both have the columns of {@code EMAIL} that are used here. */
    private void removeMentions(Table<?> emails) {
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
                .where(or(inKind, inGroup, inReference, mentions(logText, recipient)))
                .execute();
    }

    private void removeSuppression() {
        db.deleteFrom(EMAIL_SUPPRESSION)
                .where(EMAIL_SUPPRESSION.RECIPIENT.eq(address))
                .execute();
        db.update(EMAIL_SUPPRESSION)
                .set(EMAIL_SUPPRESSION.REPLY, without(EMAIL_SUPPRESSION.REPLY))
                .where(mentions(EMAIL_SUPPRESSION.REPLY, EMAIL_SUPPRESSION.RECIPIENT))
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
