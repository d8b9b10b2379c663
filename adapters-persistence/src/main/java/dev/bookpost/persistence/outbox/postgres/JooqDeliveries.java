package dev.bookpost.persistence.outbox.postgres;

import static dev.bookpost.persistence.generated.Tables.EMAIL;
import static dev.bookpost.persistence.generated.Tables.EMAIL_DELIVERY;
import static dev.bookpost.persistence.generated.Tables.EMAIL_HISTORY;
import static dev.bookpost.persistence.generated.Tables.EMAIL_OUTBOX;
import static dev.bookpost.persistence.generated.Tables.OUTBOX_PROVIDER;
import static dev.bookpost.persistence.outbox.postgres.JooqOutboxRepository.currentInstant;

import dev.bookpost.domain.outbox.Mail;
import dev.bookpost.domain.outbox.MailProgress;
import dev.bookpost.domain.outbox.MailState;
import dev.bookpost.domain.outbox.contents.TrackingCode;
import dev.bookpost.persistence.generated.tables.EmailDelivery;
import dev.bookpost.persistence.outbox.sql.SqlDeliveries;
import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.jooq.Condition;
import org.jooq.DSLContext;
import org.jooq.Field;
import org.jooq.Table;
import org.jooq.impl.DSL;
import org.jooq.types.DayToSecond;
import org.jspecify.annotations.NullMarked;

/** Stores the providers' records in PostgreSQL. */
@NullMarked
final class JooqDeliveries extends SqlDeliveries {
    private static final EmailDelivery DELIVERY = EMAIL_DELIVERY;

    static final Columns COLUMNS = new Columns(
            DELIVERY.EMAIL_ID,
            DELIVERY.PROVIDER,
            DELIVERY.KEY_GENERATION,
            DELIVERY.ASSIGNED_AT,
            DELIVERY.PROVIDER_ID,
            DELIVERY.DELIVERED_AT,
            DELIVERY.FAILURE);

    private static final ReportColumns REPORTS = new ReportColumns(
            OUTBOX_PROVIDER.DISPATCHER,
            OUTBOX_PROVIDER.FALLBACK,
            OUTBOX_PROVIDER.NAME,
            OUTBOX_PROVIDER.STATE,
            OUTBOX_PROVIDER.ACTIVE,
            OUTBOX_PROVIDER.SINCE,
            OUTBOX_PROVIDER.LAST_ERROR,
            OUTBOX_PROVIDER.SEEN_AT);

    JooqDeliveries(DSLContext db) {
        super(db, COLUMNS, REPORTS);
    }

    @Override
    protected Table<?> recordsByKey() {
        return DELIVERY;
    }

    @Override
    protected Field<Instant> ago(Duration time) {
        return currentInstant().sub(DayToSecond.valueOf(time));
    }

    /** Uses one statement for both tables, because the email may be moving from one to the other. */
    @Override
    public Map<String, List<TrackingCode>> findCodes(Collection<String> providerIds) {
        Field<UUID> secret = DSL.coalesce(EMAIL_HISTORY.TRACKING_ID, EMAIL_OUTBOX.TRACKING_ID);
        return db.select(DELIVERY.EMAIL_ID, secret, DELIVERY.PROVIDER_ID)
                .from(DELIVERY)
                .leftJoin(EMAIL_HISTORY)
                .on(EMAIL_HISTORY.ID.eq(DELIVERY.EMAIL_ID))
                .leftJoin(EMAIL_OUTBOX)
                .on(EMAIL_OUTBOX.ID.eq(DELIVERY.EMAIL_ID))
                .where(DELIVERY.PROVIDER_ID.in(providerIds), secret.isNotNull())
                .fetchGroups(DELIVERY.PROVIDER_ID, row -> new TrackingCode(row.value1(), row.value2()));
    }

    @Override
    public List<Mail> lockUnfinished(Collection<UUID> ids) {
        return db.select(MailRows.COLUMNS)
                .select(ClaimQueries.READ_AT, EMAIL_OUTBOX.DEAD)
                .from(EMAIL_OUTBOX)
                .where(JooqOutboxRepository.isOneOf(ids))
                .orderBy(EMAIL_OUTBOX.ID)
                .forUpdate()
                .fetch(row -> {
                    Mail mail = MailRows.toMail(row::get, "", row.get(ClaimQueries.READ_AT), false);
                    return row.get(EMAIL_OUTBOX.DEAD) ? mail.with(asDead(mail.progress())) : mail;
                });
    }

    private static MailProgress asDead(MailProgress read) {
        return new MailProgress(
                MailState.DEAD, null, null, Duration.ZERO, read.attempts(), read.failingSince(), read.uncertain());
    }

    /**
     * Deletes old reports, and old records whose emails are gone, whichever release or erasure removed those.
     *
     * @return how many records it deleted; at the limit there may be more
     */
    int forget(Instant before, int limit) {
        db.deleteFrom(OUTBOX_PROVIDER).where(OUTBOX_PROVIDER.SEEN_AT.lt(before)).execute();
        Condition hasEmail = DSL.exists(DSL.selectOne().from(EMAIL).where(EMAIL.ID.eq(DELIVERY.EMAIL_ID)));
        return db.deleteFrom(DELIVERY)
                .where(DELIVERY.ASSIGNED_AT.lt(before))
                .andNot(hasEmail)
                .limit(limit)
                .execute();
    }
}
