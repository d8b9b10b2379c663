package dev.bookpost.persistence.outbox.internal.mysql;

import static dev.bookpost.persistence.outbox.internal.AddressMentions.ERASED;
import static dev.bookpost.persistence.outbox.internal.mysql.generated.Tables.BOUNCE;
import static dev.bookpost.persistence.outbox.internal.mysql.generated.Tables.DEDUP;
import static dev.bookpost.persistence.outbox.internal.mysql.generated.Tables.EMAIL;
import static dev.bookpost.persistence.outbox.internal.mysql.generated.Tables.SUPPRESSION;

import dev.bookpost.domain.outbox.EmailAddress;
import dev.bookpost.domain.outbox.References;
import dev.bookpost.persistence.outbox.internal.AddressMentions;
import dev.bookpost.persistence.outbox.internal.mysql.generated.tables.records.EmailRecord;
import java.util.List;
import java.util.Locale;
import java.util.UUID;
import java.util.regex.Pattern;
import org.jooq.Condition;
import org.jooq.DSLContext;
import org.jooq.Field;
import org.jooq.impl.DSL;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** Removes one address from every table, inside an open transaction. It reads every email. */
@NullMarked
final class Erasure {

    private static final List<Field<String>> TEXTS =
            List.of(EMAIL.KIND, EMAIL.GROUP_KEY, EMAIL.REFERENCE_TEXT, EMAIL.DEDUP_KEY, EMAIL.LOG);

    private final DSLContext db;
    private final String address;
    private final Pattern wholeAddress;

    /** Makes the hash that replaces a group key useless for guessing the address. */
    private final String salt = UUID.randomUUID().toString();

    Erasure(DSLContext db, EmailAddress address) {
        this.db = db;
        this.address = address.value();
        wholeAddress = Pattern.compile(AddressMentions.regex(this.address, longerRecipients()));
    }

    private List<String> longerRecipients() {
        Pattern afterPunctuation = Pattern.compile(".*[^a-z0-9]" + Pattern.quote(address));
        return db
                .selectDistinct(EMAIL.RECIPIENT)
                .from(EMAIL)
                .where(EMAIL.RECIPIENT.endsWith(address))
                .fetch(EMAIL.RECIPIENT)
                .stream()
                .filter(afterPunctuation.asMatchPredicate())
                .limit(AddressMentions.MAX_LONGER_RECIPIENTS)
                .toList();
    }

    /** Emails come first. Locking them waits for a result or bounce that is being written, with its suppression. */
    void run() {
        Condition mayMention = TEXTS.stream().map(this::contains).reduce(EMAIL.RECIPIENT.eq(address), Condition::or);
        for (List<UUID> ids :
                Sql.batches(db.select(EMAIL.ID).from(EMAIL).where(mayMention).fetch(EMAIL.ID))) {
            db.select(EMAIL.ID, EMAIL.LANE, EMAIL.RECIPIENT, EMAIL.REFERENCE)
                    .select(TEXTS)
                    .from(Sql.byKey(db, EMAIL))
                    .where(EMAIL.ID.in(ids))
                    .forUpdate()
                    .fetchInto(EMAIL)
                    .forEach(this::erase);
        }
        deleteKeysWithoutEmail();
        new Contents(db).deleteUnused();
        db.deleteFrom(SUPPRESSION).where(SUPPRESSION.RECIPIENT.eq(address)).execute();
        db.selectFrom(SUPPRESSION).where(contains(SUPPRESSION.REPLY)).fetch().stream()
                .filter(row -> mentions(row.getReply(), row.getRecipient()))
                .forEach(row -> db.update(SUPPRESSION)
                        .set(SUPPRESSION.REPLY, without(row.getReply()))
                        .where(SUPPRESSION.RECIPIENT.eq(row.getRecipient()))
                        .execute());
    }

    private void deleteKeysWithoutEmail() {
        List<String> keys = db.select(DEDUP.DEDUP_KEY)
                .from(DEDUP)
                .where(contains(DEDUP.DEDUP_KEY))
                .andNotExists(DSL.selectOne().from(EMAIL).where(EMAIL.ID.eq(DEDUP.EMAIL_ID)))
                .fetch(DEDUP.DEDUP_KEY);
        Sql.delete(
                db,
                DEDUP.DEDUP_KEY,
                keys.stream().filter(wholeAddress.asPredicate()).toList());
    }

    /** Other keys of finished emails stay, so that a retrying application does not write to the address again. */
    private void erase(EmailRecord email) {
        String recipient = email.getRecipient();
        boolean isOwn = recipient.equals(address);
        boolean isDeleted = isOwn && !email.getLane().equals(Lane.FINISHED.name());
        if (email.getDedupKey() != null && (isDeleted || mentions(email.getDedupKey(), recipient))) {
            Sql.delete(db, DEDUP.DEDUP_KEY, List.of(email.getDedupKey()));
            email.setDedupKey(null);
        }
        if (isDeleted) {
            new EmailWrites(db).delete(List.of(email.getId()));
            return;
        }
        removeMentions(email);
        if (isOwn) {
            email.setRecipient("");
            email.setLog("[]");
            Sql.delete(db, BOUNCE.EMAIL_ID, List.of(email.getId()));
        }
        if (email.touched()) {
            db.update(EMAIL).set(email).where(EMAIL.ID.eq(email.getId())).execute();
        }
    }

    private void removeMentions(EmailRecord email) {
        String recipient = email.getRecipient();
        if (mentions(email.getKind(), recipient)) {
            email.setKind(ERASED);
        }
        if (mentions(email.getGroupKey(), recipient)) {
            email.setGroupKey(References.toId(email.getGroupKey() + salt).toString());
        }
        if (mentions(email.getReferenceText(), recipient)) {
            email.setReferenceText(ERASED);
            email.setReference(email.getId()); // it was a hash of the text
        }
        if (mentions(email.getLog(), recipient)) {
            email.setLog(without(email.getLog()));
        }
    }

    /** In an email to the address, any occurrence counts. In an email to a longer address that contains it, none does. */
    private boolean mentions(@Nullable String text, String recipient) {
        if (text == null) {
            return false;
        }
        return recipient.equals(address)
                ? text.toLowerCase(Locale.ROOT).contains(address)
                : !recipient.contains(address) && wholeAddress.matcher(text).find();
    }

    private Condition contains(Field<String> binary) {
        return DSL.position(Sql.lowerCaseText(db, binary), address).gt(0);
    }

    private String without(String text) {
        return wholeAddress.matcher(text).replaceAll(ERASED);
    }
}
