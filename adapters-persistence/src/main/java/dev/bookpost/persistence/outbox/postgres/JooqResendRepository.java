package dev.bookpost.persistence.outbox.postgres;

import static dev.bookpost.persistence.generated.Tables.EMAIL;
import static dev.bookpost.persistence.generated.Tables.EMAIL_BOUNCE;
import static dev.bookpost.persistence.generated.Tables.EMAIL_COPY;
import static dev.bookpost.persistence.generated.Tables.EMAIL_DELIVERY;
import static dev.bookpost.persistence.generated.Tables.EMAIL_HISTORY;
import static dev.bookpost.persistence.generated.Tables.EMAIL_KEPT;
import static dev.bookpost.persistence.generated.Tables.EMAIL_OUTBOX;
import static dev.bookpost.persistence.generated.Tables.EMAIL_SUPPRESSION;
import static dev.bookpost.persistence.generated.Tables.OUTBOX_CONTROL;

import dev.bookpost.domain.outbox.MailState;
import dev.bookpost.domain.outbox.Reason;
import dev.bookpost.domain.outbox.TrackedMail;
import dev.bookpost.domain.outbox.actionlog.LoggedAction;
import dev.bookpost.domain.outbox.origins.Origin;
import dev.bookpost.domain.outbox.resend.KeepPolicy;
import dev.bookpost.domain.outbox.resend.StoredContents;
import dev.bookpost.persistence.outbox.sql.CopyPayload;
import dev.bookpost.persistence.outbox.sql.ResendTables;
import dev.bookpost.persistence.outbox.sql.SqlResendRepository;
import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Stream;
import org.jooq.Condition;
import org.jooq.DSLContext;
import org.jooq.Field;
import org.jooq.JSONB;
import org.jooq.Records;
import org.jooq.impl.DSL;
import org.jooq.impl.SQLDataType;
import org.jspecify.annotations.NullMarked;

/** Keeps contents and queues copies in PostgreSQL. */
@NullMarked
final class JooqResendRepository extends SqlResendRepository {

    /** By the time at which our transaction began, an email that was enqueued since would seem not to be due yet. */
    private static final Field<Instant> NOW = DSL.field("statement_timestamp()", SQLDataType.INSTANT);

    private static final Condition IS_QUEUED =
            EMAIL.STATE.in(Stream.of(MailState.PENDING, MailState.SENDING, MailState.PUBLISHED)
                    .map(state -> DSL.inline(state.name()))
                    .toList());

    /** The view has no time for a dead email. */
    private static final Field<Instant> ENDED_AT = DSL.coalesce(
            EMAIL.FINISHED_AT,
            DSL.field(DSL.select(EMAIL_OUTBOX.NEXT_ATTEMPT_AT)
                    .from(EMAIL_OUTBOX)
                    .where(EMAIL_OUTBOX.ID.eq(EMAIL.ID), DSL.condition(EMAIL_OUTBOX.DEAD))));

    /** Nor does it have the subject. */
    private static final Field<String> SUBJECT = DSL.when(
                    EMAIL.FINISHED_AT.isNull(),
                    DSL.select(EMAIL_OUTBOX.SUBJECT).from(EMAIL_OUTBOX).where(EMAIL_OUTBOX.ID.eq(EMAIL.ID)))
            .else_(DSL.field(
                    DSL.select(EMAIL_HISTORY.SUBJECT).from(EMAIL_HISTORY).where(EMAIL_HISTORY.ID.eq(EMAIL.ID))))
            .as("subject");

    static final Field<Instant> RESTORED_AT =
            DSL.field(DSL.select(OUTBOX_CONTROL.RESTORED_AT).from(OUTBOX_CONTROL));

    static final ResendTables TABLES = new ResendTables(
            new ResendTables.Emails(
                    EMAIL.ID,
                    EMAIL.SEQ,
                    EMAIL.RECIPIENT,
                    EMAIL.GROUP_KEY,
                    EMAIL.REFERENCE,
                    EMAIL.DUE_AT,
                    EMAIL.KIND,
                    SUBJECT,
                    IS_QUEUED,
                    IS_QUEUED.not()),
            new ResendTables.Outcomes(
                    EMAIL.STATE,
                    EMAIL.REASON,
                    EMAIL.UNCERTAIN,
                    EMAIL.FINISHED_AT,
                    EMAIL.DISMISSED_AT,
                    DSL.field(DSL.select(EMAIL_DELIVERY.FAILURE)
                            .from(EMAIL_DELIVERY)
                            .where(EMAIL_DELIVERY.EMAIL_ID.eq(EMAIL.ID)))),
            new ResendTables.Attempts(
                    EMAIL.ENQUEUED_AT,
                    DSL.when(EMAIL.UNCERTAIN.eq(true), EMAIL.LOG.cast(SQLDataType.VARCHAR))
                            .as("uncertain_log"),
                    ENDED_AT.le(RESTORED_AT)),
            new ResendTables.Kept(
                    EMAIL_KEPT.EMAIL_ID,
                    EMAIL_KEPT.PERIOD_MILLIS,
                    EMAIL_KEPT.KEEP_UNTIL,
                    EMAIL_KEPT.OMITTED,
                    DSL.condition(EMAIL_KEPT.FROM_APPLICATION),
                    storedSize(EMAIL_KEPT.PAYLOAD).plus(storedSize(EMAIL_KEPT.SHARED_PAYLOAD)),
                    new ResendTables.Contents(
                            asString(EMAIL_KEPT.PAYLOAD, "own"),
                            asString(EMAIL_KEPT.SHARED_PAYLOAD, "shared"),
                            EMAIL_KEPT.VERSION,
                            EMAIL_KEPT.BULK,
                            EMAIL_KEPT.EXPIRES_AT)),
            new ResendTables.Links(
                    EMAIL_COPY.COPY_ID,
                    EMAIL_COPY.ORIGINAL_ID,
                    EMAIL_COPY.FIRST_ID,
                    EMAIL_COPY.FIRST_SEQ,
                    EMAIL_COPY.COPIED_AT),
            new ResendTables.Bounces(
                    EMAIL_BOUNCE.EMAIL_ID,
                    EMAIL_BOUNCE.TYPE,
                    EMAIL_BOUNCE.STATUS,
                    EMAIL_BOUNCE.RECEIVED_AT,
                    EMAIL_BOUNCE.AT_FORWARD,
                    EMAIL_BOUNCE.LISTED,
                    EMAIL_BOUNCE.EXPLANATION,
                    EMAIL_BOUNCE.REPORTED_AT),
            EMAIL_SUPPRESSION.RECIPIENT,
            NOW);

    private final Origin origin;

    JooqResendRepository(DSLContext db) {
        this(db, Origin.UNMARKED);
    }

    /** A copy gets its original's origin, or this one if the original is unmarked. */
    JooqResendRepository(DSLContext db, Origin origin) {
        super(db, TABLES);
        this.origin = origin;
    }

    private static Field<String> asString(Field<JSONB> json, String alias) {
        return json.cast(SQLDataType.VARCHAR).as(alias);
    }

    private static Field<Integer> storedSize(Field<JSONB> json) {
        return DSL.coalesce(DSL.function("pg_column_size", Integer.class, json), DSL.inline(0));
    }

    @Override
    protected void insertKept(List<UUID> ids, KeepPolicy policy) {
        KeptInserts.insert(db, ids, policy);
    }

    @Override
    protected Field<Instant> keptAtPlus(Duration period) {
        return KeptInserts.plusMillis(EMAIL_KEPT.KEPT_AT, DSL.val(period.toMillis()));
    }

    @Override
    protected Optional<StoredContents> contentsOfDead(UUID id) {
        return db.select(
                        asString(SharedContents.PAYLOAD, "whole"),
                        EMAIL_OUTBOX.VERSION,
                        EMAIL_OUTBOX.BULK,
                        EMAIL_OUTBOX.EXPIRES_AT)
                .from(EMAIL_OUTBOX)
                .where(EMAIL_OUTBOX.ID.eq(id))
                .fetchOptional(Records.mapping(StoredContents::new));
    }

    @Override
    protected Set<UUID> lockRows(Collection<UUID> ids) {
        Set<UUID> locked = new HashSet<>(db.select(EMAIL_OUTBOX.ID)
                .from(EMAIL_OUTBOX)
                .where(EMAIL_OUTBOX.ID.in(ids))
                .and(EMAIL_OUTBOX.DEAD)
                .orderBy(EMAIL_OUTBOX.ID)
                .forUpdate()
                .fetch(EMAIL_OUTBOX.ID));
        locked.addAll(db.select(EMAIL_HISTORY.ID)
                .from(EMAIL_HISTORY)
                .where(EMAIL_HISTORY.ID.in(ids))
                .orderBy(EMAIL_HISTORY.ID)
                .forUpdate()
                .fetch(EMAIL_HISTORY.ID));
        return locked;
    }

    @Override
    protected UUID insertCopy(NewCopy copy) {
        TrackedMail original = copy.original();
        UUID id = UUID.randomUUID();
        db.insertInto(EMAIL_OUTBOX)
                .set(EMAIL_OUTBOX.ID, id)
                .set(EMAIL_OUTBOX.KIND, original.kind())
                .set(EMAIL_OUTBOX.VERSION, copy.contents().version())
                .set(EMAIL_OUTBOX.REFERENCE, original.reference())
                .set(EMAIL_OUTBOX.REFERENCE_TEXT, original.referenceText())
                .set(EMAIL_OUTBOX.GROUP_KEY, copy.group())
                .set(EMAIL_OUTBOX.RECIPIENT, copy.recipient())
                .set(EMAIL_OUTBOX.LOCALE, original.locale().toLanguageTag())
                .set(
                        EMAIL_OUTBOX.PAYLOAD,
                        DSL.val(CopyPayload.of(copy).merged()).cast(SQLDataType.JSONB))
                .set(EMAIL_OUTBOX.SUBJECT, copy.keptSubject())
                .set(EMAIL_OUTBOX.ORIGIN, originOfCopy(original.id()))
                .set(EMAIL_OUTBOX.BULK, copy.contents().bulk())
                .set(EMAIL_OUTBOX.EXPIRES_AT, copy.contents().expiresAt())
                .execute();
        return id;
    }

    private Field<String> originOfCopy(UUID original) {
        Field<String> ofDead =
                DSL.field(DSL.select(EMAIL_OUTBOX.ORIGIN).from(EMAIL_OUTBOX).where(EMAIL_OUTBOX.ID.eq(original)));
        Field<String> ofKept =
                DSL.field(DSL.select(EMAIL_KEPT.ORIGIN).from(EMAIL_KEPT).where(EMAIL_KEPT.EMAIL_ID.eq(original)));
        return DSL.coalesce(DSL.nullif(DSL.coalesce(ofDead, ofKept), Origin.UNMARKED.id()), DSL.val(origin.id()));
    }

    @Override
    public void discard(List<UUID> ids) {
        History.receive(db, EMAIL_OUTBOX.ID.in(ids), MailState.DISCARDED, Reason.OPERATOR);
    }

    @Override
    protected void clearSubjects(List<UUID> ids) {
        db.update(EMAIL_OUTBOX)
                .setNull(EMAIL_OUTBOX.SUBJECT)
                .where(EMAIL_OUTBOX.ID.in(ids))
                .execute();
        db.update(EMAIL_HISTORY)
                .setNull(EMAIL_HISTORY.SUBJECT)
                .where(EMAIL_HISTORY.ID.in(ids))
                .execute();
    }

    @Override
    protected void addToLog(UUID entry, String operator, LoggedAction action, int emails) {
        new JooqActionLog(db).add(entry, operator, action, emails);
    }
}
