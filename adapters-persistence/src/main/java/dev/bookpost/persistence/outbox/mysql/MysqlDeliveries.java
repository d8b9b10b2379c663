package dev.bookpost.persistence.outbox.mysql;

import static dev.bookpost.persistence.outbox.mysql.generated.Tables.DELIVERY;
import static dev.bookpost.persistence.outbox.mysql.generated.Tables.EMAIL;
import static dev.bookpost.persistence.outbox.mysql.generated.Tables.PROVIDER;

import dev.bookpost.domain.outbox.Delivery;
import dev.bookpost.domain.outbox.Mail;
import dev.bookpost.domain.outbox.contents.TrackingCode;
import dev.bookpost.persistence.outbox.sql.SqlDeliveries;
import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.jooq.DSLContext;
import org.jooq.Field;
import org.jooq.Table;
import org.jooq.exception.IntegrityConstraintViolationException;
import org.jspecify.annotations.NullMarked;

/** Stores the providers' records, inside an open transaction. */
@NullMarked
final class MysqlDeliveries extends SqlDeliveries {
    static final Columns COLUMNS = new Columns(
            DELIVERY.EMAIL_ID,
            DELIVERY.PROVIDER,
            DELIVERY.KEY_GENERATION,
            DELIVERY.ASSIGNED_AT,
            DELIVERY.PROVIDER_ID,
            DELIVERY.DELIVERED_AT,
            DELIVERY.FAILURE);

    private static final ReportColumns REPORTS = new ReportColumns(
            PROVIDER.DISPATCHER,
            PROVIDER.FALLBACK,
            PROVIDER.NAME,
            PROVIDER.STATE,
            PROVIDER.ACTIVE,
            PROVIDER.STATE_SINCE,
            PROVIDER.LAST_ERROR,
            PROVIDER.SEEN_AT);

    MysqlDeliveries(DSLContext db) {
        super(db, COLUMNS, REPORTS);
    }

    @Override
    protected Table<?> recordsByKey() {
        return Sql.byKey(db, DELIVERY);
    }

    @Override
    protected Field<Instant> ago(Duration time) {
        return Sql.ago(time);
    }

    /** H2's MERGE fails after it has waited for another insert of the same row. That row then exists, and merging twice does no harm. */
    @Override
    public void merge(Map<UUID, Delivery> deliveries) {
        try {
            super.merge(deliveries);
        } catch (IntegrityConstraintViolationException e) {
            super.merge(deliveries);
        }
    }

    @Override
    public Map<String, List<TrackingCode>> findCodes(Collection<String> providerIds) {
        return db.select(EMAIL.ID, EMAIL.TRACKING_ID, DELIVERY.PROVIDER_ID)
                .from(DELIVERY)
                .join(EMAIL)
                .on(EMAIL.ID.eq(DELIVERY.EMAIL_ID))
                .where(DELIVERY.PROVIDER_ID.in(providerIds))
                .fetchGroups(DELIVERY.PROVIDER_ID, row -> new TrackingCode(row.value1(), row.value2()));
    }

    @Override
    public List<Mail> lockUnfinished(Collection<UUID> ids) {
        List<UUID> locked = Sql.lock(db, EMAIL.ID, ids.stream().sorted().toList(), Lane.IS_UNFINISHED);
        return locked.isEmpty()
                ? List.of()
                : Claims.select(db).where(EMAIL.ID.in(locked)).fetch(row -> Claims.toMail(row, ""));
    }
}
