package dev.bookpost.persistence.outbox.postgres;

import static dev.bookpost.persistence.generated.tables.Email.EMAIL;
import static dev.bookpost.persistence.generated.tables.EmailOutbox.EMAIL_OUTBOX;
import static dev.bookpost.persistence.generated.tables.EmailSuppression.EMAIL_SUPPRESSION;

import dev.bookpost.persistence.outbox.sql.SqlSuppressions;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.UUID;
import org.jooq.DSLContext;
import org.jooq.Field;
import org.jooq.impl.DSL;
import org.jspecify.annotations.NullMarked;

/** Stores suppressed addresses in PostgreSQL. */
@NullMarked
final class JooqSuppressions extends SqlSuppressions {
    private static final Columns COLUMNS = new Columns(
            EMAIL_SUPPRESSION.RECIPIENT,
            EMAIL_SUPPRESSION.REPLY,
            EMAIL_SUPPRESSION.SUPPRESSED_AT,
            EMAIL_SUPPRESSION.EMAIL_ID,
            EMAIL_SUPPRESSION.ONLY_REFUSED,
            EMAIL_SUPPRESSION.LISTED,
            JooqResendRepository.TABLES,
            JooqDeliveries.COLUMNS);

    JooqSuppressions(DSLContext db) {
        super(db, COLUMNS);
    }

    @Override
    protected void insertIfAbsent(List<Entry> entries) {
        var insert = db.insertInto(
                EMAIL_SUPPRESSION,
                EMAIL_SUPPRESSION.RECIPIENT,
                EMAIL_SUPPRESSION.EMAIL_ID,
                EMAIL_SUPPRESSION.REFERENCE,
                EMAIL_SUPPRESSION.REPLY,
                EMAIL_SUPPRESSION.ONLY_REFUSED,
                EMAIL_SUPPRESSION.LISTED);
        for (Entry entry : entries) {
            insert = insert.values(Arrays.asList(
                    entry.recipient(),
                    entry.emailId(),
                    referenceOf(entry),
                    entry.reply(),
                    entry.isRefusal(),
                    entry.isListed()));
        }
        insert.onConflictDoNothing().execute();
    }

    @Override
    protected void replaceRefusal(Entry entry) {
        db.update(EMAIL_SUPPRESSION)
                .set(EMAIL_SUPPRESSION.EMAIL_ID, entry.emailId())
                .set(EMAIL_SUPPRESSION.REFERENCE, referenceOf(entry))
                .set(EMAIL_SUPPRESSION.REPLY, entry.reply())
                .set(EMAIL_SUPPRESSION.ONLY_REFUSED, false)
                .set(EMAIL_SUPPRESSION.LISTED, entry.isListed())
                .where(isRefusalOf(entry.recipient()))
                .execute();
    }

    /** The booking service erases by it. */
    private static Field<UUID> referenceOf(Entry entry) {
        return DSL.field(DSL.select(EMAIL.REFERENCE).from(EMAIL).where(EMAIL.ID.eq(entry.emailId())));
    }

    @Override
    public int liftRefusals(Collection<UUID> emailIds) {
        return db.deleteFrom(EMAIL_SUPPRESSION)
                .where(EMAIL_SUPPRESSION.RECIPIENT.in(DSL.select(EMAIL_OUTBOX.RECIPIENT)
                        .from(EMAIL_OUTBOX)
                        .where(JooqOutboxRepository.isOneOf(emailIds))))
                .and(EMAIL_SUPPRESSION.ONLY_REFUSED.isTrue())
                .execute();
    }

    @Override
    public void lift(List<String> addresses) {
        db.deleteFrom(EMAIL_SUPPRESSION)
                .where(EMAIL_SUPPRESSION.RECIPIENT.in(addresses))
                .execute();
    }
}
