package dev.bookpost.persistence.outbox.postgres;

import static dev.bookpost.persistence.generated.Tables.OUTBOX_EVENT;

import dev.bookpost.persistence.outbox.sql.SqlEventRepository;
import java.util.List;
import java.util.UUID;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.jooq.DSLContext;
import org.jooq.Table;
import org.jooq.impl.DSL;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** The failure events in PostgreSQL. */
@NullMarked
final class JooqEvents extends SqlEventRepository {

    static final Events EVENTS = new Events(
            OUTBOX_EVENT.ID,
            new Facts(
                    OUTBOX_EVENT.TYPE,
                    OUTBOX_EVENT.EMAIL_ID,
                    OUTBOX_EVENT.KIND,
                    OUTBOX_EVENT.RECIPIENT,
                    OUTBOX_EVENT.REASON,
                    OUTBOX_EVENT.REFERENCE,
                    OUTBOX_EVENT.EXPLANATION,
                    OUTBOX_EVENT.IS_VERIFIED),
            OUTBOX_EVENT.ORIGIN,
            OUTBOX_EVENT.HOLDER,
            OUTBOX_EVENT.FREE_AT,
            OUTBOX_EVENT.FAILING_SINCE,
            DispatcherReports.HEARTBEATS.timeAfter());

    private final DSLContext db;

    JooqEvents(DSLContext db) {
        super(db, EVENTS);
        this.db = db;
    }

    @Override
    protected Table<?> byKey() {
        return OUTBOX_EVENT;
    }

    @Override
    protected UnaryOperator<@Nullable String> storable(Stream<@Nullable String> texts) {
        return DatabaseEncoding.storable(db, texts);
    }

    @Override
    public void delete(List<UUID> ids) {
        if (!ids.isEmpty()) {
            db.deleteFrom(OUTBOX_EVENT)
                    .where(OUTBOX_EVENT.ID.eq(DSL.any(ids.toArray(UUID[]::new))))
                    .execute();
        }
    }
}
