package dev.bookpost.persistence.outbox.mysql;

import static dev.bookpost.persistence.outbox.mysql.generated.Tables.BOUNCE;
import static dev.bookpost.persistence.outbox.mysql.generated.Tables.CONTENT;
import static dev.bookpost.persistence.outbox.mysql.generated.Tables.CONTROL;
import static dev.bookpost.persistence.outbox.mysql.generated.Tables.COPY;
import static dev.bookpost.persistence.outbox.mysql.generated.Tables.DELIVERY;
import static dev.bookpost.persistence.outbox.mysql.generated.Tables.EMAIL;
import static dev.bookpost.persistence.outbox.mysql.generated.Tables.KEPT;
import static dev.bookpost.persistence.outbox.mysql.generated.Tables.SUPPRESSION;

import dev.bookpost.domain.outbox.MailState;
import dev.bookpost.domain.outbox.Reason;
import dev.bookpost.domain.outbox.TrackedMail;
import dev.bookpost.domain.outbox.actionlog.LoggedAction;
import dev.bookpost.domain.outbox.contents.EncodedEmail;
import dev.bookpost.domain.outbox.origins.Origin;
import dev.bookpost.domain.outbox.resend.KeepPolicy;
import dev.bookpost.domain.outbox.resend.ResendRefusal;
import dev.bookpost.domain.outbox.resend.StoredContents;
import dev.bookpost.domain.outbox.store.ClaimLimits;
import dev.bookpost.persistence.outbox.sql.CopyPayload;
import dev.bookpost.persistence.outbox.sql.ResendTables;
import dev.bookpost.persistence.outbox.sql.SqlResendRepository;
import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import org.jooq.Condition;
import org.jooq.DSLContext;
import org.jooq.Field;
import org.jooq.impl.DSL;
import org.jspecify.annotations.NullMarked;

/** Keeps contents and queues copies in MySQL, MariaDB and H2, where all emails are an application's. */
@NullMarked
final class MysqlResendRepository extends SqlResendRepository {

    /** Measuring the contents would read them. An email keeps their size when it ends, and without it they count as the largest. */
    private static final Field<Integer> KEPT_BYTES = DSL.coalesce(
            DSL.field(DSL.select(DSL.least(EMAIL.PAYLOAD_BYTES, DSL.inline(KeepPolicy.MAX_BYTES)))
                    .from(EMAIL)
                    .where(EMAIL.ID.eq(KEPT.EMAIL_ID))),
            DSL.inline(KeepPolicy.MAX_BYTES));

    static final ResendTables TABLES = new ResendTables(
            new ResendTables.Emails(
                    EMAIL.ID,
                    EMAIL.SEQ,
                    EMAIL.RECIPIENT,
                    EMAIL.GROUP_KEY,
                    EMAIL.REFERENCE,
                    EMAIL.DUE_AT,
                    EMAIL.KIND,
                    EMAIL.SUBJECT,
                    EMAIL.HOLDS_GROUP.eq(true),
                    EMAIL.HOLDS_GROUP.eq(false)),
            new ResendTables.Outcomes(
                    EMAIL.STATE,
                    EMAIL.REASON,
                    EMAIL.UNCERTAIN,
                    EMAIL.NEXT_ATTEMPT_AT,
                    EMAIL.DISMISSED_AT,
                    DSL.field(DSL.select(DELIVERY.FAILURE).from(DELIVERY).where(DELIVERY.EMAIL_ID.eq(EMAIL.ID)))),
            new ResendTables.Attempts(
                    EMAIL.ENQUEUED_AT,
                    DSL.when(EMAIL.UNCERTAIN.eq(true), EMAIL.LOG).as("uncertain_log"),
                    EMAIL.STATE
                            .notIn(MailState.PENDING.name(), MailState.SENDING.name(), MailState.PUBLISHED.name())
                            .and(EMAIL.NEXT_ATTEMPT_AT.le(
                                    DSL.select(CONTROL.RESTORED_AT).from(CONTROL)))),
            new ResendTables.Kept(
                    KEPT.EMAIL_ID,
                    KEPT.PERIOD_MILLIS,
                    KEPT.KEEP_UNTIL,
                    KEPT.OMITTED,
                    DSL.trueCondition(),
                    KEPT_BYTES,
                    new ResendTables.Contents(
                            KEPT.PAYLOAD, KEPT.SHARED_PAYLOAD, KEPT.VERSION, KEPT.BULK, KEPT.EXPIRES_AT)),
            new ResendTables.Links(COPY.COPY_ID, COPY.ORIGINAL_ID, COPY.FIRST_ID, COPY.FIRST_SEQ, COPY.COPIED_AT),
            new ResendTables.Bounces(
                    BOUNCE.EMAIL_ID,
                    BOUNCE.TYPE,
                    BOUNCE.STATUS,
                    BOUNCE.RECEIVED_AT,
                    BOUNCE.AT_FORWARD,
                    BOUNCE.LISTED,
                    BOUNCE.EXPLANATION,
                    BOUNCE.REPORTED_AT),
            SUPPRESSION.RECIPIENT,
            Sql.NOW);

    private static final Field<String> SHARED_PAYLOAD =
            DSL.field(DSL.select(CONTENT.PAYLOAD).from(CONTENT).where(CONTENT.ID.eq(EMAIL.CONTENT_ID)));

    /** The envelope is always in the email's own row. Quotes inside strings are escaped, so this matches only a key. */
    private static final String SENSITIVE = "\"sensitive\":true";

    private final Origin origin;

    MysqlResendRepository(DSLContext db) {
        this(db, Origin.UNMARKED);
    }

    /** A copy gets its original's origin, or this one if the original is unmarked. */
    MysqlResendRepository(DSLContext db, Origin origin) {
        super(db, TABLES);
        this.origin = origin;
    }

    static Condition isSensitive(DSLContext db) {
        return Sql.contains(db, EMAIL.PAYLOAD, SENSITIVE);
    }

    @Override
    protected void insertKept(List<UUID> ids, KeepPolicy policy) {
        Field<String> omitted = DSL.when(
                        EMAIL.PAYLOAD_BYTES.gt(KeepPolicy.MAX_BYTES), DSL.inline(ResendRefusal.TOO_LARGE.name()))
                .when(isSensitive(db), DSL.inline(ResendRefusal.SENSITIVE.name()))
                .when(EMAIL.EXPIRES_AT.le(Sql.NOW), DSL.inline(ResendRefusal.EXPIRED.name()));
        Condition isKept = omitted.isNull();
        Field<Instant> end = Sql.after(policy.applicationPeriod());
        db.insertInto(
                        KEPT,
                        KEPT.EMAIL_ID,
                        KEPT.VERSION,
                        KEPT.BULK,
                        KEPT.EXPIRES_AT,
                        KEPT.KEPT_AT,
                        KEPT.PERIOD_MILLIS,
                        KEPT.KEEP_UNTIL,
                        KEPT.OMITTED,
                        KEPT.PAYLOAD,
                        KEPT.SHARED_PAYLOAD)
                .select(DSL.select(
                                EMAIL.ID,
                                EMAIL.VERSION,
                                EMAIL.BULK,
                                EMAIL.EXPIRES_AT,
                                Sql.NOW,
                                DSL.val(policy.applicationPeriod().toMillis()),
                                DSL.when(EMAIL.EXPIRES_AT.lt(end).and(isKept), EMAIL.EXPIRES_AT)
                                        .else_(end),
                                omitted,
                                DSL.when(isKept, EMAIL.PAYLOAD),
                                DSL.when(EMAIL.CONTENT_ID.isNotNull().and(isKept), SHARED_PAYLOAD))
                        .from(Sql.byKey(db, EMAIL))
                        .where(EMAIL.ID.in(ids)))
                .execute();
    }

    @Override
    protected Field<Instant> keptAtPlus(Duration period) {
        return Sql.plus(KEPT.KEPT_AT, period);
    }

    @Override
    protected Optional<StoredContents> contentsOfDead(UUID id) {
        ResendTables.Contents contents = new ResendTables.Contents(
                EMAIL.PAYLOAD, SHARED_PAYLOAD.as("shared_payload"), EMAIL.VERSION, EMAIL.BULK, EMAIL.EXPIRES_AT);
        return db.select(contents.columns())
                .from(EMAIL)
                .where(EMAIL.ID.eq(id), Lane.IS_UNFINISHED)
                .fetchOptional(contents::read);
    }

    @Override
    protected Set<UUID> lockRows(Collection<UUID> ids) {
        return Set.copyOf(Sql.lock(
                db,
                EMAIL.ID,
                ids.stream().sorted().toList(),
                Lane.DEAD.hasEmail().or(Lane.FINISHED.hasEmail())));
    }

    @Override
    protected UUID insertCopy(NewCopy copy) {
        TrackedMail original = copy.original();
        UUID id = RowIds.next();
        CopyPayload payload = CopyPayload.of(copy);
        String contents = Contents.encode(payload.contents());
        String envelope = Contents.encode(payload.envelopeJson());
        int bytes = contents.length() + envelope.length();
        boolean isLarge = bytes > ClaimLimits.SMALL_BYTES;
        if (isLarge) {
            new Contents(db).insert(id, null, contents);
        }
        db.insertInto(EMAIL)
                .set(EMAIL.ID, id)
                .set(EMAIL.KIND, original.kind())
                .set(EMAIL.VERSION, copy.contents().version())
                .set(EMAIL.REFERENCE, original.reference())
                .set(EMAIL.REFERENCE_TEXT, original.referenceText())
                .set(EMAIL.GROUP_KEY, copy.group())
                .set(EMAIL.RECIPIENT, copy.recipient())
                .set(EMAIL.BULK, copy.contents().bulk())
                .set(EMAIL.PAYLOAD, isLarge ? envelope : EncodedEmail.merge(contents, envelope))
                .set(EMAIL.CONTENT_ID, isLarge ? id : null)
                .set(EMAIL.PAYLOAD_BYTES, bytes)
                .set(EMAIL.TRACKING_ID, UUID.randomUUID())
                .set(EMAIL.ENQUEUED_AT, Sql.NOW)
                .set(EMAIL.DUE_AT, Sql.NOW)
                .set(EMAIL.NEXT_ATTEMPT_AT, Sql.NOW)
                .set(EMAIL.EXPIRES_AT, copy.contents().expiresAt())
                .set(EMAIL.STATE, MailState.PENDING.name())
                .set(EMAIL.LOG, "[]")
                .set(EMAIL.SUBJECT, copy.keptSubject())
                .set(EMAIL.ORIGIN, originOfCopy(original.id()))
                .execute();
        return id;
    }

    private String originOfCopy(UUID original) {
        return db.select(EMAIL.ORIGIN)
                .from(EMAIL)
                .where(EMAIL.ID.eq(original), EMAIL.ORIGIN.ne(Origin.UNMARKED.id()))
                .fetchOptional(EMAIL.ORIGIN)
                .orElse(origin.id());
    }

    @Override
    public void discard(List<UUID> ids) {
        new EmailWrites(db).discard(Sql.lock(db, EMAIL.ID, ids, Lane.IS_UNFINISHED), Reason.OPERATOR);
    }

    @Override
    protected void clearSubjects(List<UUID> ids) {
        db.update(Sql.byKey(db, EMAIL))
                .setNull(EMAIL.SUBJECT)
                .where(EMAIL.ID.in(ids))
                .execute();
    }

    @Override
    protected void addToLog(UUID entry, String operator, LoggedAction action, int emails) {
        new Acts(db).add(entry, operator, action, emails);
    }
}
