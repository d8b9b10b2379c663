package dev.bookpost.persistence.studio;

import static dev.bookpost.persistence.generated.Tables.OUTBOX_CONTROL;

import dev.bookpost.domain.outbox.restore.DetectedRestore;
import dev.bookpost.domain.outbox.restore.RestoreRepository;
import dev.bookpost.domain.outbox.restore.RestoreTransactions;
import dev.bookpost.persistence.jdbc.JdbcTransactions;
import dev.bookpost.persistence.outbox.postgres.JooqOperatorRepository;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import org.jooq.impl.DSL;
import org.jspecify.annotations.NullMarked;

/**
 * Records a restore of a database that has the studio's tables, and changes those in the same transaction.
 *
 * @param afterAny the SQL scripts to run after every restore
 * @param afterMarked those to run only if an operator or the command {@code restore} has marked the database. A dump that is only
 *     detected can be a false alarm, after which nobody would be there to resume sending or to replace the tokens
 */
@NullMarked
public record StudioRestoreTransactions(Database database, List<String> afterAny, List<String> afterMarked)
        implements RestoreTransactions {

    /** Runs the scripts for a marked restore if a process without them has recorded one since they last ran. */
    public void catchUp() {
        JdbcTransactions.withCustomPlans(database.dataSource(), database.schema())
                .call(db -> {
                    boolean isPending = db.fetchExists(DSL.selectOne()
                            .from(OUTBOX_CONTROL)
                            .where(OUTBOX_CONTROL.MUST_END_ACCESS)
                            .forUpdate());
                    if (isPending) {
                        afterMarked.forEach(db::execute);
                    }
                    return isPending;
                });
    }

    @Override
    public Optional<DetectedRestore> call(Function<RestoreRepository, Optional<DetectedRestore>> work) {
        return JdbcTransactions.withCustomPlans(database.dataSource(), database.schema())
                .call(db -> {
                    Optional<DetectedRestore> restore = work.apply(new JooqOperatorRepository(db).restores());
                    if (restore.isPresent()) {
                        afterAny.forEach(db::execute);
                    }
                    if (restore.filter(DetectedRestore::isMarked).isPresent()) {
                        afterMarked.forEach(db::execute);
                    }
                    return restore;
                });
    }
}
