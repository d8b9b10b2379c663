package dev.bookpost.persistence.outbox.postgres;

import static dev.bookpost.persistence.generated.Tables.OUTBOX_CONTROL;
import static dev.bookpost.persistence.generated.tables.EmailOutbox.EMAIL_OUTBOX;
import static dev.bookpost.persistence.generated.tables.EmailSuppression.EMAIL_SUPPRESSION;
import static dev.bookpost.persistence.jdbc.SqlTemplate.SQL;
import static dev.bookpost.persistence.outbox.postgres.JooqOutboxRepository.currentInstant;

import dev.bookpost.domain.outbox.contents.NewMail;
import dev.bookpost.domain.outbox.store.ClaimLimits;
import dev.bookpost.persistence.jdbc.SqlTemplate;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.util.UUID;
import org.jooq.Condition;
import org.jooq.Field;
import org.jooq.JSONB;
import org.jooq.Select;
import org.jooq.Table;
import org.jooq.impl.DSL;
import org.jooq.impl.SQLDataType;
import org.jspecify.annotations.NullMarked;

/** The queries that lock emails for a claim. They skip locked rows, and find nothing while the outbox is paused. */
@NullMarked
final class ClaimQueries {

    static final Field<Instant> READ_AT = currentInstant().as("read_at");

    /** A scalar subquery, because the planner may answer EXISTS by hashing the whole table. */
    static final Field<Boolean> SUPPRESSED = DSL.field(DSL.field(DSL.selectOne()
                            .from(EMAIL_SUPPRESSION)
                            .where(EMAIL_SUPPRESSION.RECIPIENT.eq(EMAIL_OUTBOX.RECIPIENT)))
                    .isNotNull())
            .as("suppressed");

    /** Emails that were queued before sizes were recorded are measured now, unless they are obviously small. */
    static final Field<Integer> BYTES = bytes(DSL.octetLength(EMAIL_OUTBOX.PAYLOAD.cast(SQLDataType.VARCHAR)));

    /** For filtering, which would otherwise measure every email that it steps over. */
    private static final Field<Integer> BYTES_AT_MOST = bytes(DSL.inline(Integer.MAX_VALUE));

    /** Null for a large email. */
    static final Field<JSONB> SMALL_PAYLOAD =
            DSL.when(BYTES.le(ClaimLimits.SMALL_BYTES), SharedContents.PAYLOAD).as("small_payload");

    static final Field<Integer> MAX_BYTES = DSL.param("max_bytes", Integer.class);
    static final Field<UUID[]> SKIPPED_IDS = DSL.param("skipped_ids", UUID[].class);
    static final Field<Integer> LIMIT = DSL.param("limit", Integer.class);
    static final Field<String[]> SKIPPED_DOMAINS = DSL.param("skipped_domains", String[].class);
    static final Field<OffsetDateTime> AFTER_TIME = DSL.param("after_time", OffsetDateTime.class);
    static final Field<Long> AFTER_SEQ = DSL.param("after_seq", Long.class);
    static final Field<String[]> ORIGINS = DSL.param("origins", String[].class);
    static final Field<UUID[]> IDS = DSL.param("ids", UUID[].class);
    static final Field<UUID[]> LEASES = DSL.param("leases", UUID[].class);

    static final Condition IS_IN_BATCH = EMAIL_OUTBOX.ID.eq(DSL.any(IDS));
    static final Condition IS_DUE = EMAIL_OUTBOX.NEXT_ATTEMPT_AT.le(currentInstant());
    static final Condition HAS_KNOWN_VERSION = EMAIL_OUTBOX.VERSION.le(NewMail.VERSION);

    /** It does not matter which email has which lease, because all of them belong to publishers. */
    private static final Condition IS_PUBLISHED = IS_IN_BATCH.and(
            hiddenFromPlanner(EMAIL_OUTBOX.PUBLISHED_AT.isNotNull().or(EMAIL_OUTBOX.LEASE.eq(DSL.any(LEASES)))));

    static final Condition IS_WAITING = EMAIL_OUTBOX.LEASE.isNull().andNot(EMAIL_OUTBOX.DEAD);

    /** This must stay identical to the condition of the index {@code email_outbox_urgent_claim}. */
    static final Condition IS_WAITING_AND_URGENT = hiddenFromPlanner(IS_WAITING.andNot(EMAIL_OUTBOX.BULK));

    /** This must stay identical to the condition of the index {@code email_outbox_bulk_claim}. */
    static final Condition IS_WAITING_AND_BULK = hiddenFromPlanner(IS_WAITING.and(EMAIL_OUTBOX.BULK));

    /** Lets a lateral query read one origin's part of an index, for each row of {@link #eachOrigin}. */
    static final Condition HAS_EACH_ORIGIN =
            EMAIL_OUTBOX.ORIGIN.eq(DSL.field(DSL.name("each_origin", "id"), String.class));

    static final SqlTemplate LOCK_URGENT = lockOfEachOrigin(IS_WAITING_AND_URGENT);
    static final SqlTemplate LOCK_BULK = lockOfEachOrigin(IS_WAITING_AND_BULK);
    static final SqlTemplate LOCK_ABANDONED = new SqlTemplate(lock(
            IS_DUE.and(EMAIL_OUTBOX.LEASE.isNotNull()).and(EMAIL_OUTBOX.ORIGIN.eq(DSL.any(ORIGINS))),
            EMAIL_OUTBOX.BULK));
    static final SqlTemplate LOCK_PUBLISHED = new SqlTemplate(lock(IS_PUBLISHED, EMAIL_OUTBOX.NEXT_ATTEMPT_AT));
    static final SqlTemplate FIND_PUBLISHED =
            new SqlTemplate(SQL.select(EMAIL_OUTBOX.ID).from(EMAIL_OUTBOX).where(IS_PUBLISHED, HAS_KNOWN_VERSION));

    private ClaimQueries() {}

    /**
     * Hides the parts of a condition, so that the planner does not choose an index for them. For example, the index of
     * leased emails always looks empty, but during a backup it has an entry for every email sent since the backup began.
     */
    static Condition hiddenFromPlanner(Condition condition) {
        return DSL.condition(DSL.coalesce(DSL.field(condition), DSL.inline(false)));
    }

    static Table<?> eachOrigin(Field<String[]> origins) {
        return DSL.unnest(origins).as("each_origin", "id");
    }

    private static Field<Integer> bytes(Field<Integer> ifUnknown) {
        Condition mayBeLarge = DSL.function("pg_column_compression", String.class, EMAIL_OUTBOX.PAYLOAD)
                .isNotNull()
                .or(DSL.function("pg_column_size", Integer.class, EMAIL_OUTBOX.PAYLOAD)
                        .gt(DSL.inline(4096)));
        return DSL.coalesce(
                        EMAIL_OUTBOX.PAYLOAD_BYTES,
                        DSL.when(mayBeLarge, ifUnknown).else_(DSL.inline(0)))
                .plus(SharedContents.BYTES);
    }

    private static Condition isReady() {
        return IS_DUE.and(JooqOutboxRepository.isFirstOfItsGroup())
                .and(DSL.splitPart(EMAIL_OUTBOX.RECIPIENT, "@", 2).ne(DSL.all(SKIPPED_DOMAINS)))
                .and(DSL.row(EMAIL_OUTBOX.NEXT_ATTEMPT_AT.coerce(AFTER_TIME), EMAIL_OUTBOX.SEQ)
                        .gt(AFTER_TIME, AFTER_SEQ));
    }

    /** Returns the emails that have been due the longest. If several origins have a backlog, it locks more than it returns. */
    private static SqlTemplate lockOfEachOrigin(Condition ofIndex) {
        Select<?> ofOne = lock(DSL.and(ofIndex, HAS_EACH_ORIGIN, isReady()), EMAIL_OUTBOX.NEXT_ATTEMPT_AT);
        return new SqlTemplate(
                SQL.select(EMAIL_OUTBOX.asterisk())
                        .from(eachOrigin(ORIGINS), DSL.lateral(ofOne.asTable(EMAIL_OUTBOX)))
                        .orderBy(EMAIL_OUTBOX.NEXT_ATTEMPT_AT, EMAIL_OUTBOX.SEQ)
                        .limit(LIMIT),
                ofOne.$select());
    }

    private static Select<?> lock(Condition condition, Field<?> orderBy) {
        return SQL.select(MailRows.COLUMNS)
                .select(EMAIL_OUTBOX.NEXT_ATTEMPT_AT, EMAIL_OUTBOX.SEQ, READ_AT, SUPPRESSED, BYTES, SMALL_PAYLOAD)
                .from(EMAIL_OUTBOX)
                .where(
                        condition,
                        HAS_KNOWN_VERSION,
                        BYTES_AT_MOST.le(MAX_BYTES),
                        EMAIL_OUTBOX.ID.ne(DSL.all(SKIPPED_IDS)))
                .andNotExists(DSL.selectOne().from(OUTBOX_CONTROL).where(OUTBOX_CONTROL.PAUSED_SINCE.isNotNull()))
                .orderBy(orderBy, EMAIL_OUTBOX.SEQ)
                .limit(LIMIT)
                .forUpdate()
                .of(EMAIL_OUTBOX)
                .skipLocked();
    }
}
