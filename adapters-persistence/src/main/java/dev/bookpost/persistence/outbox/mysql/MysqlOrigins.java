package dev.bookpost.persistence.outbox.mysql;

import static dev.bookpost.persistence.outbox.mysql.generated.Tables.EMAIL;
import static dev.bookpost.persistence.outbox.mysql.generated.Tables.ORIGIN;

import dev.bookpost.domain.outbox.origins.Origin;
import dev.bookpost.persistence.outbox.sql.Savepoints;
import dev.bookpost.persistence.outbox.sql.SqlOriginRepository;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jooq.DSLContext;
import org.jooq.InsertSetMoreStep;
import org.jspecify.annotations.NullMarked;

/** The origins in MySQL, MariaDB and H2. A user without a grant on their registry still sends, and sees ids instead of descriptions. */
@NullMarked
final class MysqlOrigins extends SqlOriginRepository {

    private final DSLContext db;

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
        this.db = db;
    }

    private static Part part(DSLContext db, Lane lane) {
        return new Part(Lane.indexByOrigin(db), lane.hasEmail());
    }

    @Override
    protected void insertIfAbsent(InsertSetMoreStep<?> insert) {
        Sql.insertIfAbsent(insert, ORIGIN.ID);
    }

    @Override
    public Set<Origin> proven() {
        return Savepoints.readIfPermitted(db, super::proven, Set.of());
    }

    @Override
    public Map<Origin, String> descriptions() {
        return Savepoints.readIfPermitted(db, super::descriptions, Map.of());
    }

    @Override
    public void register(Origin origin, String description, boolean isProven) {
        ifPermitted(() -> super.register(origin, description, isProven));
    }

    @Override
    public void deleteUnused() {
        ifPermitted(super::deleteUnused);
    }

    private void ifPermitted(Runnable work) {
        Savepoints.ifPermitted(db, () -> {
            work.run();
            return true;
        });
    }
}
