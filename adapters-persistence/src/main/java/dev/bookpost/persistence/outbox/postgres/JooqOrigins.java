package dev.bookpost.persistence.outbox.postgres;

import static dev.bookpost.persistence.generated.Tables.EMAIL_OUTBOX;
import static dev.bookpost.persistence.generated.Tables.OUTBOX_ORIGIN;

import dev.bookpost.persistence.outbox.sql.SqlOriginRepository;
import java.util.List;
import org.jooq.DSLContext;
import org.jooq.InsertSetMoreStep;
import org.jooq.impl.DSL;
import org.jspecify.annotations.NullMarked;

/** The origins in PostgreSQL. */
@NullMarked
final class JooqOrigins extends SqlOriginRepository {

    private static final Emails EMAILS = new Emails(
            EMAIL_OUTBOX,
            EMAIL_OUTBOX.ID,
            EMAIL_OUTBOX.ORIGIN,
            EMAIL_OUTBOX.NEXT_ATTEMPT_AT,
            List.of(
                    new Part(EMAIL_OUTBOX, ClaimQueries.IS_WAITING_AND_URGENT),
                    new Part(EMAIL_OUTBOX, ClaimQueries.IS_WAITING_AND_BULK)),
            new Part(EMAIL_OUTBOX, EMAIL_OUTBOX.LEASE.isNotNull()),
            new Part(EMAIL_OUTBOX, DSL.condition(EMAIL_OUTBOX.DEAD)),
            JooqOutboxRepository.isFirstOfItsGroup());

    JooqOrigins(DSLContext db) {
        super(
                db,
                EMAILS,
                new Registry(OUTBOX_ORIGIN.ID, OUTBOX_ORIGIN.DESCRIPTION, OUTBOX_ORIGIN.IS_PROVEN),
                DispatcherReports.HEARTBEATS);
    }

    @Override
    protected void insertIfAbsent(InsertSetMoreStep<?> insert) {
        insert.onConflictDoNothing().execute();
    }
}
