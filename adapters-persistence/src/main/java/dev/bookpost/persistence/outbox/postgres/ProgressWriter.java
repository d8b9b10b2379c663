package dev.bookpost.persistence.outbox.postgres;

import static dev.bookpost.persistence.generated.tables.EmailOutbox.EMAIL_OUTBOX;
import static dev.bookpost.persistence.jdbc.SqlTemplate.SQL;
import static dev.bookpost.persistence.jdbc.SqlTemplate.parameter;
import static dev.bookpost.persistence.jdbc.SqlTemplate.parameters;
import static dev.bookpost.persistence.outbox.postgres.ClaimQueries.IDS;
import static dev.bookpost.persistence.outbox.postgres.ClaimQueries.IS_IN_BATCH;
import static dev.bookpost.persistence.outbox.postgres.JooqOutboxRepository.currentInstant;

import dev.bookpost.domain.outbox.Mail;
import dev.bookpost.domain.outbox.MailProgress;
import dev.bookpost.domain.outbox.MailState;
import dev.bookpost.domain.outbox.store.WaitRepository;
import dev.bookpost.persistence.generated.tables.records.EmailOutboxRecord;
import dev.bookpost.persistence.jdbc.Json;
import dev.bookpost.persistence.jdbc.SqlTemplate;
import dev.bookpost.persistence.outbox.sql.StoredJson;
import java.time.Instant;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.stream.Collectors;
import org.jooq.DSLContext;
import org.jooq.Field;
import org.jooq.JSONB;
import org.jooq.UpdateSetMoreStep;
import org.jooq.impl.DSL;
import org.jooq.impl.SQLDataType;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** Locks leased emails and writes their progress. Any number that have the same progress take one statement. */
@NullMarked
final class ProgressWriter {

    private static final Field<String> DELAY = DSL.param("delay", String.class);
    private static final Field<JSONB> LOGS = DSL.param("logs", JSONB.class);
    private static final Field<JSONB> PUBLICATIONS = DSL.param("publications", JSONB.class);
    private static final Map<Field<?>, Field<?>> NOT_PUBLISHED =
            Map.of(EMAIL_OUTBOX.PUBLISHED_AT, DSL.inline((Instant) null));

    private static final SqlTemplate LOCK_LEASED = new SqlTemplate(SQL.select(EMAIL_OUTBOX.ID, EMAIL_OUTBOX.LEASE)
            .from(EMAIL_OUTBOX)
            .where(IS_IN_BATCH, ClaimQueries.hiddenFromPlanner(EMAIL_OUTBOX.LEASE.isNotNull()))
            .forUpdate()
            .skipLocked());
    private static final SqlTemplate UPDATE =
            new SqlTemplate(update(NOT_PUBLISHED).where(IS_IN_BATCH));
    private static final SqlTemplate UPDATE_WITH_LOG = updateWithLog(NOT_PUBLISHED);
    private static final SqlTemplate MARK = updateWithLog(mark());
    private static final SqlTemplate PUBLISH = updateWithLog(publication());
    private static final SqlTemplate FINISH = new SqlTemplate(History.moveQuery(
            SQL,
            IS_IN_BATCH,
            parameter(EMAIL_OUTBOX.STATE),
            parameter(EMAIL_OUTBOX.REASON),
            parameter(EMAIL_OUTBOX.ATTEMPT_COUNT),
            parameter(EMAIL_OUTBOX.UNCERTAIN),
            entry(LOGS, History.FINISHED.ID)));

    private ProgressWriter() {}

    private static SqlTemplate updateWithLog(Map<Field<?>, Field<?>> otherColumns) {
        return new SqlTemplate(update(otherColumns)
                .set(EMAIL_OUTBOX.LOG, entry(LOGS, EMAIL_OUTBOX.ID))
                .where(IS_IN_BATCH));
    }

    private static UpdateSetMoreStep<EmailOutboxRecord> update(Map<Field<?>, Field<?>> otherColumns) {
        return SQL.update(EMAIL_OUTBOX)
                .set(parameters(
                        EMAIL_OUTBOX.LEASE,
                        EMAIL_OUTBOX.ATTEMPT_COUNT,
                        EMAIL_OUTBOX.FAILING_SINCE,
                        EMAIL_OUTBOX.UNCERTAIN,
                        EMAIL_OUTBOX.DEAD,
                        EMAIL_OUTBOX.REASON))
                .set(EMAIL_OUTBOX.NEXT_ATTEMPT_AT, currentInstant().add(DELAY.cast(SQLDataType.INTERVAL)))
                .set(otherColumns);
    }

    private static Map<Field<?>, Field<?>> mark() {
        Map<Field<?>, Field<?>> columns = new HashMap<>(NOT_PUBLISHED);
        columns.putAll(parameters(EMAIL_OUTBOX.WAIT_CAUSE, EMAIL_OUTBOX.WAIT_PARTY));
        columns.put(
                EMAIL_OUTBOX.WAITING_SINCE,
                DSL.when(
                        parameter(EMAIL_OUTBOX.WAIT_PARTY)
                                .cast(SQLDataType.INTEGER)
                                .isNotNull(),
                        DSL.when(JooqWaits.HAS_CURRENT_MARK, EMAIL_OUTBOX.WAITING_SINCE)
                                .else_(currentInstant())));
        return columns;
    }

    private static Map<Field<?>, Field<?>> publication() {
        Field<JSONB> own = entry(PUBLICATIONS, EMAIL_OUTBOX.ID);
        Field<Integer> count =
                DSL.jsonbGetAttributeAsText(own, "republishCount").cast(SQLDataType.INTEGER);
        return Map.of(
                EMAIL_OUTBOX.PUBLISHED_AT, currentInstant(),
                EMAIL_OUTBOX.PUBLISHED_POSITION, DSL.jsonbGetAttributeAsText(own, "position"),
                EMAIL_OUTBOX.REPUBLISH_COUNT, DSL.coalesce(count, 0));
    }

    /** Values that differ by email travel in one JSON object, keyed by id. The subquery parses it only once. */
    private static Field<JSONB> entry(Field<JSONB> byId, Field<UUID> id) {
        return DSL.jsonbGetAttribute(DSL.field(DSL.select(byId)), id.cast(SQLDataType.VARCHAR));
    }

    /** Locks the emails that are leased and not locked by another transaction, and returns their leases by id. */
    static Map<UUID, UUID> lockLeased(DSLContext db, Collection<UUID> ids) {
        return LOCK_LEASED
                .on(db)
                .bind(IDS, ids.toArray(UUID[]::new))
                .fetch(row -> Map.entry(row.get(EMAIL_OUTBOX.ID), row.get(EMAIL_OUTBOX.LEASE)))
                .stream()
                .collect(Collectors.toMap(Map.Entry::getKey, Map.Entry::getValue));
    }

    static void write(DSLContext db, MailProgress progress, List<Mail> mails, WaitRepository.@Nullable Wait wait) {
        SqlTemplate.Call call = switch (progress.state()) {
            case PENDING, SENDING, DEAD -> advance(db, mails, wait);
            case PUBLISHED -> withLogs(PUBLISH, db, mails).bind(PUBLICATIONS, publicationsById(mails));
            case SENT, WITHDRAWN, EXPIRED, DISCARDED -> withLogs(FINISH, db, mails);
        };
        call.bind(IDS, mails.stream().map(Mail::id).toArray(UUID[]::new))
                .bind(DELAY, progress.delay().toString())
                .bind(EMAIL_OUTBOX.STATE, progress.state().name())
                .bind(EMAIL_OUTBOX.LEASE, progress.lease())
                .bind(EMAIL_OUTBOX.ATTEMPT_COUNT, progress.attempts())
                .bind(EMAIL_OUTBOX.FAILING_SINCE, progress.failingSince())
                .bind(EMAIL_OUTBOX.UNCERTAIN, progress.uncertain())
                .bind(EMAIL_OUTBOX.DEAD, progress.state() == MailState.DEAD)
                .bind(
                        EMAIL_OUTBOX.REASON,
                        progress.reason() == null ? null : progress.reason().name())
                .execute();
    }

    private static SqlTemplate.Call advance(DSLContext db, List<Mail> mails, WaitRepository.@Nullable Wait wait) {
        if (wait != null) {
            boolean isNone = wait.equals(WaitRepository.Wait.NONE);
            return withLogs(MARK, db, mails)
                    .bind(EMAIL_OUTBOX.WAIT_CAUSE, isNone ? null : wait.cause())
                    .bind(EMAIL_OUTBOX.WAIT_PARTY, isNone ? null : wait.party());
        }
        boolean anyLog = mails.stream().anyMatch(mail -> !mail.log().isEmpty()); // a first claim has none
        return anyLog ? withLogs(UPDATE_WITH_LOG, db, mails) : UPDATE.on(db);
    }

    private static SqlTemplate.Call withLogs(SqlTemplate template, DSLContext db, List<Mail> mails) {
        return template.on(db).bind(LOGS, JSONB.valueOf(StoredJson.writeLogsById(mails)));
    }

    private static JSONB publicationsById(List<Mail> mails) {
        Map<UUID, @Nullable Object> values = new HashMap<>();
        mails.forEach(mail -> values.put(mail.id(), mail.publication()));
        return Json.write(values);
    }
}
