package dev.bookpost.persistence.outbox.postgres;

import static dev.bookpost.persistence.generated.tables.EmailOutbox.EMAIL_OUTBOX;
import static dev.bookpost.persistence.generated.tables.EmailSuppression.EMAIL_SUPPRESSION;

import dev.bookpost.persistence.outbox.sql.SqlSuppressions;
import java.util.Collection;
import java.util.List;
import java.util.UUID;
import org.jooq.DSLContext;
import org.jooq.impl.DSL;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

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
    protected void add(
            String recipient,
            UUID emailId,
            @Nullable UUID reference,
            String reply,
            boolean isRefusal,
            boolean isListed) {
        var record = db.newRecord(EMAIL_SUPPRESSION);
        record.setRecipient(recipient);
        record.setEmailId(emailId);
        record.setReference(reference);
        record.setReply(reply);
        record.setOnlyRefused(isRefusal);
        record.setListed(isListed);
        int added = db.insertInto(EMAIL_SUPPRESSION)
                .set(record)
                .onConflictDoNothing()
                .execute();
        if (added == 0 && !isRefusal) {
            db.update(EMAIL_SUPPRESSION)
                    .set(record)
                    .where(isRefusalOf(recipient))
                    .execute();
        }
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
