package dev.bookpost.persistence.outbox.mysql;

import static dev.bookpost.persistence.outbox.mysql.generated.Tables.EMAIL;
import static dev.bookpost.persistence.outbox.mysql.generated.Tables.SUPPRESSION;

import dev.bookpost.persistence.outbox.sql.SqlSuppressions;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.jooq.DSLContext;
import org.jooq.Field;
import org.jspecify.annotations.NullMarked;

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

    @Override
    protected void insertIfAbsent(List<Entry> entries) {
        Sql.insertIfAbsent(
                db,
                SUPPRESSION.RECIPIENT,
                entries.stream()
                        .map(entry -> Map.<Field<?>, Object>of(
                                SUPPRESSION.RECIPIENT, entry.recipient(),
                                SUPPRESSION.EMAIL_ID, entry.emailId(),
                                SUPPRESSION.REPLY, Sql.text(entry.reply(), SUPPRESSION.REPLY),
                                SUPPRESSION.ONLY_REFUSED, entry.isRefusal(),
                                SUPPRESSION.LISTED, entry.isListed(),
                                SUPPRESSION.SUPPRESSED_AT, Sql.NOW))
                        .toList());
    }

    @Override
    protected void replaceRefusal(Entry entry) {
        db.update(SUPPRESSION)
                .set(SUPPRESSION.EMAIL_ID, entry.emailId())
                .set(SUPPRESSION.REPLY, Sql.text(entry.reply(), SUPPRESSION.REPLY))
                .set(SUPPRESSION.ONLY_REFUSED, false)
                .set(SUPPRESSION.LISTED, entry.isListed())
                .where(isRefusalOf(entry.recipient()))
                .execute();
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
