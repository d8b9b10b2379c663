package dev.bookpost.persistence.outbox.mysql;

import static dev.bookpost.persistence.outbox.mysql.generated.Tables.EMAIL;
import static dev.bookpost.persistence.outbox.mysql.generated.Tables.SUPPRESSION;

import dev.bookpost.persistence.outbox.sql.SqlSuppressions;
import java.util.Collection;
import java.util.List;
import java.util.UUID;
import org.jooq.DSLContext;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** Stores suppressed addresses in MySQL, MariaDB and H2. */
@NullMarked
final class MysqlSuppressions extends SqlSuppressions {
    private static final Columns COLUMNS = new Columns(
            SUPPRESSION.RECIPIENT,
            SUPPRESSION.REPLY,
            SUPPRESSION.SUPPRESSED_AT,
            SUPPRESSION.EMAIL_ID,
            SUPPRESSION.ONLY_REFUSED,
            SUPPRESSION.LISTED,
            MysqlResendRepository.TABLES,
            MysqlDeliveries.COLUMNS);

    MysqlSuppressions(DSLContext db) {
        super(db, COLUMNS);
    }

    /** It stores no reference, because only the booking service erases by that. */
    @Override
    protected void add(
            String recipient,
            UUID emailId,
            @Nullable UUID reference,
            String reply,
            boolean isRefusal,
            boolean isListed) {
        Sql.insertIfAbsent(
                db.insertInto(SUPPRESSION)
                        .set(SUPPRESSION.RECIPIENT, recipient)
                        .set(SUPPRESSION.EMAIL_ID, emailId)
                        .set(SUPPRESSION.REPLY, Sql.text(reply, SUPPRESSION.REPLY))
                        .set(SUPPRESSION.ONLY_REFUSED, isRefusal)
                        .set(SUPPRESSION.LISTED, isListed)
                        .set(SUPPRESSION.SUPPRESSED_AT, Sql.NOW),
                SUPPRESSION.RECIPIENT);
        if (!isRefusal) {
            db.update(SUPPRESSION)
                    .set(SUPPRESSION.EMAIL_ID, emailId)
                    .set(SUPPRESSION.REPLY, Sql.text(reply, SUPPRESSION.REPLY))
                    .set(SUPPRESSION.ONLY_REFUSED, false)
                    .set(SUPPRESSION.LISTED, isListed)
                    .where(isRefusalOf(recipient))
                    .execute();
        }
    }

    @Override
    public int liftRefusals(Collection<UUID> emailIds) {
        List<String> recipients = db.select(EMAIL.RECIPIENT)
                .from(Sql.byKey(db, EMAIL))
                .where(EMAIL.ID.in(emailIds))
                .fetch(EMAIL.RECIPIENT);
        List<String> refused = Sql.lock(db, SUPPRESSION.RECIPIENT, recipients, SUPPRESSION.ONLY_REFUSED.isTrue());
        lift(refused);
        return refused.size();
    }

    @Override
    public void lift(List<String> addresses) {
        Sql.delete(db, SUPPRESSION.RECIPIENT, addresses);
    }
}
