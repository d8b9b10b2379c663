package dev.bookpost.persistence.outbox.mysql;

import static dev.bookpost.persistence.outbox.mysql.generated.Tables.BOUNCE;
import static dev.bookpost.persistence.outbox.mysql.generated.Tables.EMAIL;

import dev.bookpost.domain.outbox.bounces.BounceDetails;
import dev.bookpost.domain.outbox.bounces.NewBounce;
import dev.bookpost.domain.outbox.providers.DeliveryRepository;
import dev.bookpost.persistence.outbox.sql.KeyRanges;
import dev.bookpost.persistence.outbox.sql.SqlBounces;
import dev.bookpost.persistence.outbox.sql.SqlSuppressions;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.UUID;
import org.jooq.DSLContext;
import org.jooq.Record4;
import org.jooq.impl.DSL;
import org.jspecify.annotations.NullMarked;

/** Stores bounces. They are deleted together with their email. */
@NullMarked
final class MysqlBounceRepository extends SqlBounces {

    MysqlBounceRepository(KeyRanges.Transactions transactions) {
        super(transactions, MysqlResendRepository.TABLES);
    }

    @Override
    protected List<Record4<UUID, UUID, String, Boolean>> readEmails(DSLContext db, Collection<UUID> ids) {
        return db.select(EMAIL.ID, EMAIL.TRACKING_ID, EMAIL.RECIPIENT, EMAIL.UNCERTAIN)
                .from(Sql.byKey(db, EMAIL))
                .where(EMAIL.ID.in(ids))
                .fetch();
    }

    /** The lock also keeps out another reader of the same report. */
    @Override
    protected void lockEmails(DSLContext db, List<UUID> ids) {
        Sql.lock(db, EMAIL.ID, ids, DSL.noCondition());
    }

    @Override
    protected List<NewBounce> insert(DSLContext db, List<NewBounce> portion) {
        var insert = db.insertInto(
                BOUNCE,
                BOUNCE.EMAIL_ID,
                BOUNCE.TYPE,
                BOUNCE.STATUS,
                BOUNCE.AT_FORWARD,
                BOUNCE.EXPLANATION,
                BOUNCE.LISTED,
                BOUNCE.REPORTED_AT,
                BOUNCE.RECEIVED_AT);
        for (NewBounce bounce : portion) {
            BounceDetails details = bounce.details();
            insert = insert.values(Arrays.asList(
                    bounce.emailId(),
                    bounce.type().name(),
                    bounce.status(),
                    details.isAtForward(),
                    details.explanation(),
                    details.isListed(),
                    details.reportedAt(),
                    Sql.NOW));
        }
        insert.execute();
        return portion;
    }

    @Override
    protected SqlSuppressions suppressions(DSLContext db) {
        return new MysqlSuppressions(db);
    }

    @Override
    protected DeliveryRepository deliveries(DSLContext db) {
        return new MysqlDeliveries(db);
    }
}
