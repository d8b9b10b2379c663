package dev.bookpost.persistence.outbox.mysql;

import static dev.bookpost.persistence.outbox.mysql.generated.Tables.BOUNCE;
import static dev.bookpost.persistence.outbox.mysql.generated.Tables.CAPTURE;
import static dev.bookpost.persistence.outbox.mysql.generated.Tables.DEDUP;
import static dev.bookpost.persistence.outbox.mysql.generated.Tables.EMAIL;
import static dev.bookpost.persistence.outbox.mysql.generated.Tables.SUPPRESSION;
import static dev.bookpost.persistence.outbox.sql.AddressMentions.ERASED;

import dev.bookpost.domain.outbox.EmailAddress;
import dev.bookpost.domain.outbox.contents.References;
import dev.bookpost.persistence.outbox.mysql.generated.tables.records.EmailRecord;
import dev.bookpost.persistence.outbox.sql.AddressMentions;
import dev.bookpost.persistence.outbox.sql.KeyRanges;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.UUID;
import java.util.function.BiConsumer;
import java.util.function.Function;
import java.util.regex.Pattern;
import org.jooq.Condition;
import org.jooq.DSLContext;
import org.jooq.Field;
import org.jooq.impl.DSL;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** Removes one address from every table, in short transactions. It reads every email, and is safe to repeat. */
@NullMarked
final class Erasure {

    private static final List<Field<String>> TEXTS =
            List.of(EMAIL.KIND, EMAIL.GROUP_KEY, EMAIL.REFERENCE_TEXT, EMAIL.DEDUP_KEY, EMAIL.LOG);

    private final KeyRanges.Transactions transactions;
    private final String address;
    private final Pattern wholeAddress;

    /** The ranges of emails that have the address somewhere. */
    private final List<Condition> ranges = new ArrayList<>();

    /** Makes the hash that replaces a group key useless for guessing the address. */
    private final String salt = UUID.randomUUID().toString();

    Erasure(KeyRanges.Transactions transactions, EmailAddress address) {
        this.transactions = transactions;
        this.address = address.value();
        wholeAddress = Pattern.compile(AddressMentions.regex(this.address, search()));
    }

    /** Notes the ranges to erase from, and returns the longer recipients that end with the address. */
    private List<String> search() {
        Pattern afterPunctuation = Pattern.compile(".*[^a-z0-9]" + Pattern.quote(address));
        Set<String> longer = new LinkedHashSet<>();
        KeyRanges.forEach(transactions, EMAIL.ID, (db, range) -> {
            List<String> recipients = db.selectDistinct(EMAIL.RECIPIENT)
                    .from(Sql.byKey(db, EMAIL))
                    .where(range, mayMention(db).or(EMAIL.RECIPIENT.endsWith(address)))
                    .fetch(EMAIL.RECIPIENT);
            if (!recipients.isEmpty()) {
                ranges.add(range);
            }
            recipients.stream().filter(afterPunctuation.asMatchPredicate()).forEach(longer::add);
        });
        return longer.stream().limit(AddressMentions.MAX_LONGER_RECIPIENTS).toList();
    }

    private Condition mayMention(DSLContext db) {
        return TEXTS.stream().map(text -> contains(db, text)).reduce(EMAIL.RECIPIENT.eq(address), Condition::or);
    }

    /** Emails come first. Locking them waits for a result or bounce that is being written, with its suppression. */
    void run() {
        for (Condition range : ranges) {
            eraseFromEmails(db -> db.select(EMAIL.ID)
                    .from(Sql.byKey(db, EMAIL))
                    .where(range, mayMention(db))
                    .fetch(EMAIL.ID));
        }
        // An operator may have queued a copy since the search.
        eraseFromEmails(db -> db.select(EMAIL.ID)
                .from(EMAIL)
                .where(EMAIL.RECIPIENT.eq(address))
                .fetch(EMAIL.ID));
        KeyRanges.forEach(transactions, DEDUP.DEDUP_KEY, this::deleteKeysWithoutEmail);
        boolean hasUnused = true;
        while (hasUnused) {
            hasUnused = transactions.call(db -> new Contents(db).deleteUnused());
        }
        transactions.run(db -> {
            new Acts(db).eraseOperator(address);
            MysqlOutboxStore.tally(db).erase(address);
            Sql.deleteFew(db, CAPTURE, MysqlOutboxStore.CAPTURES.names(address));
            Sql.delete(db, SUPPRESSION.RECIPIENT, List.of(address));
        });
        KeyRanges.forEach(transactions, SUPPRESSION.RECIPIENT, this::eraseFromReplies);
        KeyRanges.forEach(transactions, BOUNCE.EMAIL_ID, this::eraseFromExplanations);
        transactions.run(db -> new MysqlEvents(db).erase(address, text -> contains(db, text), this::without));
    }

    private void eraseFromEmails(Function<DSLContext, List<UUID>> query) {
        for (List<UUID> batch : Sql.batches(transactions.call(query))) {
            // Erasing an email also erases its relatives. Doing that first keeps their contents out of its transaction.
            inPortions(
                    transactions.call(db -> relativesOfOwn(db, batch)),
                    (db, ids) -> new MysqlResendRepository(db).eraseRelatives(ids));
            inPortions(batch, this::eraseFromBatch);
        }
    }

    private List<UUID> relativesOfOwn(DSLContext db, List<UUID> ids) {
        List<UUID> own = db.select(EMAIL.ID)
                .from(Sql.byKey(db, EMAIL))
                .where(EMAIL.ID.in(ids), EMAIL.RECIPIENT.eq(address))
                .fetch(EMAIL.ID);
        return List.copyOf(new MysqlResendRepository(db).relativesOf(own));
    }

    private void inPortions(List<UUID> ids, BiConsumer<DSLContext, List<UUID>> work) {
        transactions
                .call(db -> new Contents(db).inPortions(ids))
                .forEach(portion -> transactions.run(db -> work.accept(db, portion)));
    }

    private void eraseFromBatch(DSLContext db, List<UUID> ids) {
        List<EmailRecord> emails = db.select(EMAIL.ID, EMAIL.LANE, EMAIL.RECIPIENT, EMAIL.REFERENCE)
                .select(TEXTS)
                .from(Sql.byKey(db, EMAIL))
                .where(EMAIL.ID.in(ids))
                .forUpdate()
                .fetchInto(EMAIL);
        new MysqlResendRepository(db)
                .erase(emails.stream()
                        .filter(email -> email.getRecipient().equals(address))
                        .map(EmailRecord::getId)
                        .toList());
        emails.forEach(email -> erase(db, email));
    }

    private void eraseFromReplies(DSLContext db, Condition range) {
        db.selectFrom(SUPPRESSION).where(range, contains(db, SUPPRESSION.REPLY)).fetch().stream()
                .filter(row -> mentions(row.getReply(), row.getRecipient()))
                .forEach(row -> db.update(SUPPRESSION)
                        .set(SUPPRESSION.REPLY, without(row.getReply()))
                        .where(SUPPRESSION.RECIPIENT.eq(row.getRecipient()))
                        .execute());
    }

    private void eraseFromExplanations(DSLContext db, Condition range) {
        db.select(BOUNCE.EMAIL_ID, BOUNCE.TYPE, BOUNCE.EXPLANATION)
                .from(BOUNCE)
                .where(
                        range,
                        DSL.position(DSL.lower(BOUNCE.EXPLANATION), address).gt(0))
                .fetchInto(BOUNCE)
                .forEach(row -> db.update(BOUNCE)
                        .set(BOUNCE.EXPLANATION, without(row.getExplanation()))
                        .where(BOUNCE.EMAIL_ID.eq(row.getEmailId()), BOUNCE.TYPE.eq(row.getType()))
                        .execute());
    }

    private void deleteKeysWithoutEmail(DSLContext db, Condition range) {
        List<String> keys = db.select(DEDUP.DEDUP_KEY)
                .from(DEDUP)
                .where(range, contains(db, DEDUP.DEDUP_KEY))
                .andNotExists(DSL.selectOne().from(EMAIL).where(EMAIL.ID.eq(DEDUP.EMAIL_ID)))
                .fetch(DEDUP.DEDUP_KEY);
        Sql.delete(
                db,
                DEDUP.DEDUP_KEY,
                keys.stream().filter(wholeAddress.asPredicate()).toList());
    }

    /** Other keys of finished emails stay, so that a retrying application does not write to the address again. */
    private void erase(DSLContext db, EmailRecord email) {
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
            email.setLog("[]");
            email.setSubject(null);
            Sql.delete(db, BOUNCE.EMAIL_ID, List.of(email.getId()));
        }
        if (email.touched()) {
            db.update(EMAIL)
                    .set(email)
                    .set(EMAIL.RECIPIENT, isOwn ? Sql.text("", EMAIL.RECIPIENT) : EMAIL.RECIPIENT)
                    .where(EMAIL.ID.eq(email.getId()))
                    .execute();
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

    private Condition contains(DSLContext db, Field<String> binary) {
        return DSL.position(Sql.lowerCaseText(db, binary), address).gt(0);
    }

    private String without(String text) {
        return wholeAddress.matcher(text).replaceAll(ERASED);
    }
}
