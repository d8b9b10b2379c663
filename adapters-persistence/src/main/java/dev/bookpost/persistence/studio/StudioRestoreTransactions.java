package dev.bookpost.persistence.studio;

import static dev.bookpost.persistence.generated.tables.OutboxControl.OUTBOX_CONTROL;

import dev.bookpost.domain.outbox.restore.DetectedRestore;
import dev.bookpost.domain.outbox.restore.RestoreRepository;
import dev.bookpost.domain.outbox.restore.RestoreTransactions;
import dev.bookpost.persistence.jdbc.JdbcTransactions;
import dev.bookpost.persistence.outbox.postgres.JooqOperatorRepository;
import java.util.Optional;
import java.util.function.Function;
import org.jooq.impl.DSL;
import org.jspecify.annotations.NullMarked;

/**
 * Records a restore of the booking service's database, and repairs the studio's data in the same transaction. If an operator has marked
 * the restore, it also pauses sending. A recognised dump does not, because after a false alarm nobody would be there to resume.
 *
 * @param repairs the SQL that the command {@code restore} runs too
 */
@NullMarked
public record StudioRestoreTransactions(Database database, String repairs) implements RestoreTransactions {

    @Override
    public Optional<DetectedRestore> call(Function<RestoreRepository, Optional<DetectedRestore>> work) {
        return JdbcTransactions.withCustomPlans(database.dataSource(), database.schema())
                .call(db -> {
                    Optional<DetectedRestore> restore = work.apply(new JooqOperatorRepository(db).restores());
                    if (restore.isPresent()) {
                        db.execute(repairs);
                    }
                    if (restore.filter(DetectedRestore::isMarked).isPresent()) {
                        db.update(OUTBOX_CONTROL)
                                .set(
                                        OUTBOX_CONTROL.PAUSED_SINCE,
                                        DSL.coalesce(OUTBOX_CONTROL.PAUSED_SINCE, OUTBOX_CONTROL.RESTORED_AT))
                                .set(OUTBOX_CONTROL.PAUSE_REASON, RestoreRepository.PAUSED_BY_RESTORE)
                                .execute();
                    }
                    return restore;
                });
    }
}
