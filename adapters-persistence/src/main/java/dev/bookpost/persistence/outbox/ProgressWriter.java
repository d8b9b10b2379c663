package dev.bookpost.persistence.outbox;

import static dev.bookpost.persistence.generated.tables.EmailOutbox.EMAIL_OUTBOX;
import static dev.bookpost.persistence.jdbc.SqlTemplate.SQL;
import static dev.bookpost.persistence.jdbc.SqlTemplate.parameter;
import static dev.bookpost.persistence.jdbc.SqlTemplate.parameters;
import static dev.bookpost.persistence.outbox.ClaimQueries.IDS;
import static dev.bookpost.persistence.outbox.ClaimQueries.IS_IN_BATCH;
import static dev.bookpost.persistence.outbox.JooqOutboxRepository.currentInstant;

import dev.bookpost.domain.outbox.Mail;
import dev.bookpost.domain.outbox.MailProgress;
import dev.bookpost.domain.outbox.MailState;
import dev.bookpost.persistence.Json;
import dev.bookpost.persistence.generated.tables.records.EmailOutboxRecord;
import dev.bookpost.persistence.jdbc.SqlTemplate;
import java.time.Instant;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.function.Function;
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

    private static SqlTemplate updateWithLog(Map<Field<?>, Field<?>> publication) {
        return new SqlTemplate(update(publication)
                .set(EMAIL_OUTBOX.LOG, entry(LOGS, EMAIL_OUTBOX.ID))
                .where(IS_IN_BATCH));
    }

    private static UpdateSetMoreStep<EmailOutboxRecord> update(Map<Field<?>, Field<?>> publication) {
        return SQL.update(EMAIL_OUTBOX)
                .set(parameters(
                        EMAIL_OUTBOX.LEASE,
                        EMAIL_OUTBOX.ATTEMPT_COUNT,
                        EMAIL_OUTBOX.FAILING_SINCE,
                        EMAIL_OUTBOX.UNCERTAIN,
                        EMAIL_OUTBOX.DEAD,
                        EMAIL_OUTBOX.REASON))
                .set(EMAIL_OUTBOX.NEXT_ATTEMPT_AT, currentInstant().add(DELAY.cast(SQLDataType.INTERVAL)))
                .set(publication);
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

    static void write(DSLContext db, MailProgress progress, List<Mail> mails) {
        boolean anyLog = mails.stream().anyMatch(mail -> !mail.log().isEmpty()); // a first claim has none
        SqlTemplate.Call call = switch (progress.state()) {
            case PENDING, SENDING, DEAD -> anyLog ? withLogs(UPDATE_WITH_LOG, db, mails) : UPDATE.on(db);
            case PUBLISHED -> withLogs(PUBLISH, db, mails).bind(PUBLICATIONS, byId(mails, Mail::publication));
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

    private static SqlTemplate.Call withLogs(SqlTemplate template, DSLContext db, List<Mail> mails) {
        return template.on(db).bind(LOGS, byId(mails, Mail::log));
    }

    private static JSONB byId(List<Mail> mails, Function<Mail, @Nullable Object> value) {
        Map<UUID, @Nullable Object> values = new HashMap<>();
        mails.forEach(mail -> values.put(mail.id(), value.apply(mail)));
        return Json.write(values);
    }
}
