package dev.bookpost.persistence.outbox.mysql;

import static dev.bookpost.persistence.outbox.mysql.generated.Tables.DELIVERY;
import static dev.bookpost.persistence.outbox.mysql.generated.Tables.EMAIL;
import static dev.bookpost.persistence.outbox.mysql.generated.Tables.PROVIDER;

import dev.bookpost.domain.outbox.Mail;
import dev.bookpost.domain.outbox.contents.TrackingCode;
import dev.bookpost.persistence.outbox.sql.SqlDeliveries;
import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import org.jooq.Condition;
import org.jooq.DSLContext;
import org.jooq.Field;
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
    protected Field<Instant> ago(Duration time) {
        return Sql.ago(time);
    }

    @Override
    protected Condition isOneOf(Collection<UUID> ids) {
        return DELIVERY.EMAIL_ID.in(ids);
    }

    @Override
    public List<TrackingCode> findCodes(String providerId) {
        return db.select(EMAIL.ID, EMAIL.TRACKING_ID)
                .from(DELIVERY)
                .join(EMAIL)
                .on(EMAIL.ID.eq(DELIVERY.EMAIL_ID))
                .where(DELIVERY.PROVIDER_ID.eq(providerId))
                .fetch(row -> new TrackingCode(row.value1(), row.value2()));
    }

    @Override
    public Optional<Mail> lockUnfinished(UUID id) {
        return Claims.select(db)
                .where(EMAIL.ID.eq(id), Lane.IS_UNFINISHED)
                .forUpdate()
                .fetchOptional(row -> Claims.toMail(row, ""));
    }
}
