package dev.bookpost.persistence.outbox.mysql;

import static dev.bookpost.persistence.outbox.mysql.generated.Tables.EVENT;

import dev.bookpost.persistence.outbox.sql.SqlEventRepository;
import java.util.List;
import java.util.UUID;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.jooq.DSLContext;
import org.jooq.Table;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** The failure events in MySQL, MariaDB and H2. */
@NullMarked
final class MysqlEvents extends SqlEventRepository {

    static final Events EVENTS = new Events(
            EVENT.ID,
            new Facts(
                    EVENT.TYPE,
                    EVENT.EMAIL_ID,
                    EVENT.KIND,
                    EVENT.RECIPIENT,
                    EVENT.REASON,
                    EVENT.REFERENCE,
                    EVENT.EXPLANATION,
                    EVENT.IS_VERIFIED),
            EVENT.ORIGIN,
            EVENT.HOLDER,
            EVENT.FREE_AT,
            EVENT.FAILING_SINCE,
            Sql::after);

    private final DSLContext db;

    MysqlEvents(DSLContext db) {
        super(db, EVENTS);
        this.db = db;
    }

    @Override
    protected Table<?> byKey() {
        return Sql.byKey(db, EVENT);
    }

    /** MariaDB's EMPTY_STRING_IS_NULL would do this too. */
    @Override
    protected UnaryOperator<@Nullable String> storable(Stream<@Nullable String> texts) {
        return text -> text == null || text.isEmpty() ? null : text;
    }

    @Override
    public void delete(List<UUID> ids) {
        Sql.delete(db, EVENT.ID, ids);
    }
}
