package dev.bookpost.persistence.outbox.mysql;

import static dev.bookpost.persistence.outbox.mysql.generated.Tables.EMAIL;
import static dev.bookpost.persistence.outbox.mysql.generated.Tables.ORIGIN;

import dev.bookpost.persistence.outbox.sql.SqlOriginRepository;
import java.util.List;
import org.jooq.DSLContext;
import org.jooq.InsertSetMoreStep;
import org.jspecify.annotations.NullMarked;

/** The origins in MySQL, MariaDB and H2. */
@NullMarked
final class MysqlOrigins extends SqlOriginRepository {

    MysqlOrigins(DSLContext db) {
        super(
                db,
                new Emails(
                        Sql.byKey(db, EMAIL),
                        EMAIL.ID,
                        EMAIL.ORIGIN,
                        EMAIL.NEXT_ATTEMPT_AT,
                        List.of(part(db, Lane.URGENT), part(db, Lane.BULK)),
                        part(db, Lane.SENDING),
                        part(db, Lane.DEAD),
                        Claims.isFirstOfItsGroup(db)),
                new Registry(ORIGIN.ID, ORIGIN.DESCRIPTION, ORIGIN.IS_PROVEN),
                MysqlHeartbeats.HEARTBEATS);
    }

    private static Part part(DSLContext db, Lane lane) {
        return new Part(Lane.indexByOrigin(db), lane.hasEmail());
    }

    @Override
    protected void insertIfAbsent(InsertSetMoreStep<?> insert) {
        Sql.insertIfAbsent(insert, ORIGIN.ID);
    }
}
