package dev.bookpost.persistence.outbox.postgres;

import static dev.bookpost.persistence.generated.Tables.EMAIL_CONTENT;
import static dev.bookpost.persistence.generated.Tables.EMAIL_KEPT;
import static dev.bookpost.persistence.generated.Tables.EMAIL_OUTBOX;

import dev.bookpost.domain.outbox.resend.KeepPolicy;
import dev.bookpost.domain.outbox.resend.ResendRefusal;
import dev.bookpost.persistence.jdbc.SqlTemplate;
import java.time.Instant;
import java.util.List;
import java.util.UUID;
import org.jooq.Condition;
import org.jooq.DSLContext;
import org.jooq.Field;
import org.jooq.Query;
import org.jooq.Table;
import org.jooq.impl.DSL;
import org.jooq.impl.SQLDataType;
import org.jspecify.annotations.NullMarked;

/** Copies the contents of a batch into {@code email_kept}. They stay inside the database, encrypted as they were queued. */
@NullMarked
final class KeptInserts {

    private static final Field<Long> APPLICATION_MILLIS = DSL.param("application_millis", Long.class);
    private static final Field<Long> SERVICE_MILLIS = DSL.param("service_millis", Long.class);
    private static final Field<String[]> SERVICE_KINDS = DSL.param("service_kinds", String[].class);

    private static final Condition IS_FROM_APPLICATION = EMAIL_OUTBOX
            .CONTENT_ID
            .isNotNull()
            .or(DSL.function("jsonb_exists", Boolean.class, EMAIL_OUTBOX.PAYLOAD, DSL.inline("message")));

    static final Condition IS_SENSITIVE = DSL.jsonbGetAttributeAsText(
                    DSL.jsonbGetAttribute(EMAIL_OUTBOX.PAYLOAD, "envelope"), "sensitive")
            .eq("true");

    /** Whether an email of the booking service holds a secret link. */
    static final Condition HAS_TOKEN =
            DSL.jsonbGetAttributeAsText(EMAIL_OUTBOX.PAYLOAD, "token").isNotNull();

    private static final SqlTemplate INSERT = new SqlTemplate(query());

    private KeptInserts() {}

    static void insert(DSLContext db, List<UUID> ids, KeepPolicy policy) {
        INSERT.on(db)
                .bind(ClaimQueries.IDS, ids.toArray(UUID[]::new))
                .bind(APPLICATION_MILLIS, policy.applicationPeriod().toMillis())
                .bind(SERVICE_MILLIS, policy.servicePeriod().toMillis())
                .bind(SERVICE_KINDS, policy.serviceKinds().toArray(String[]::new))
                .execute();
    }

    private static Query query() {
        Field<Boolean> fromApplication = DSL.field(IS_FROM_APPLICATION).as("from_application");
        Field<String> omitted = whyOmitted().as("omitted");
        // Each look into a payload decompresses it. The offset keeps the planner from repeating these for each use.
        Table<?> facts = DSL.lateral(
                DSL.select(fromApplication, omitted).offset(DSL.inline(0)).asTable("facts"));
        Field<Long> millis = DSL.when(fromApplication, APPLICATION_MILLIS).else_(SERVICE_MILLIS);
        Field<Instant> now = JooqOutboxRepository.currentInstant();
        Condition isKept = omitted.isNull();
        return SqlTemplate.SQL
                .insertInto(
                        EMAIL_KEPT,
                        EMAIL_KEPT.EMAIL_ID,
                        EMAIL_KEPT.FROM_APPLICATION,
                        EMAIL_KEPT.VERSION,
                        EMAIL_KEPT.BULK,
                        EMAIL_KEPT.EXPIRES_AT,
                        EMAIL_KEPT.ORIGIN,
                        EMAIL_KEPT.KEPT_AT,
                        EMAIL_KEPT.PERIOD_MILLIS,
                        EMAIL_KEPT.KEEP_UNTIL,
                        EMAIL_KEPT.OMITTED,
                        EMAIL_KEPT.PAYLOAD,
                        EMAIL_KEPT.SHARED_PAYLOAD)
                .select(DSL.select(
                                EMAIL_OUTBOX.ID,
                                fromApplication,
                                EMAIL_OUTBOX.VERSION,
                                EMAIL_OUTBOX.BULK,
                                EMAIL_OUTBOX.EXPIRES_AT,
                                EMAIL_OUTBOX.ORIGIN,
                                now,
                                millis,
                                DSL.least(plusMillis(now, millis), DSL.when(isKept, EMAIL_OUTBOX.EXPIRES_AT)),
                                omitted,
                                DSL.when(isKept, EMAIL_OUTBOX.PAYLOAD),
                                DSL.when(isKept, SharedContents.ofEmail(EMAIL_CONTENT.PAYLOAD)))
                        .from(EMAIL_OUTBOX, facts)
                        .where(ClaimQueries.IS_IN_BATCH, millis.gt(0L)));
    }

    /** Returns null for contents that may be kept. */
    private static Field<String> whyOmitted() {
        Condition isExcluded = EMAIL_OUTBOX.KIND.ne(DSL.all(SERVICE_KINDS)).or(HAS_TOKEN);
        return DSL.when(ClaimQueries.BYTES.gt(KeepPolicy.MAX_BYTES), ResendRefusal.TOO_LARGE.name())
                .when(IS_SENSITIVE, ResendRefusal.SENSITIVE.name())
                .when(IS_FROM_APPLICATION.not().and(isExcluded), ResendRefusal.NEVER_KEPT.name())
                .when(EMAIL_OUTBOX.EXPIRES_AT.le(JooqOutboxRepository.currentInstant()), ResendRefusal.EXPIRED.name());
    }

    static Field<Instant> plusMillis(Field<Instant> time, Field<Long> millis) {
        return DSL.field("({0} + {1} * interval '1 millisecond')", SQLDataType.INSTANT, time, millis);
    }
}
