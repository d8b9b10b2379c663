package dev.bookpost.persistence.outbox.postgres;

import static dev.bookpost.persistence.generated.tables.OutboxAlert.OUTBOX_ALERT;
import static dev.bookpost.persistence.outbox.postgres.JooqOutboxRepository.currentInstant;

import dev.bookpost.domain.outbox.health.AlertRepository;
import dev.bookpost.persistence.jdbc.JdbcTransactions;
import dev.bookpost.persistence.outbox.sql.StoreConventions;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.TreeMap;
import org.jooq.types.DayToSecond;
import org.jspecify.annotations.NullMarked;

/** Stores the state of alerts in PostgreSQL. */
@NullMarked
final class JooqAlertRepository implements AlertRepository {

    private static final DayToSecond RESERVATION = DayToSecond.valueOf(StoreConventions.ALERT_RESERVATION);

    private final JdbcTransactions transactions;

    JooqAlertRepository(JdbcTransactions transactions) {
        this.transactions = transactions;
    }

    @Override
    public boolean reserve(String kind, boolean active) {
        return transactions.call(db -> {
            db.insertInto(OUTBOX_ALERT)
                    .set(OUTBOX_ALERT.KIND, kind)
                    .set(OUTBOX_ALERT.CLAIMED_UNTIL, Instant.EPOCH)
                    .onConflictDoNothing()
                    .execute();
            int reserved = db.update(OUTBOX_ALERT)
                    .set(OUTBOX_ALERT.CLAIMED_UNTIL, currentInstant().add(RESERVATION))
                    .where(OUTBOX_ALERT.KIND.eq(kind))
                    .and(OUTBOX_ALERT.ACTIVE.ne(active))
                    .and(OUTBOX_ALERT.CLAIMED_UNTIL.le(currentInstant()))
                    .execute();
            return reserved > 0;
        });
    }

    @Override
    public void confirm(String kind, boolean active) {
        transactions.call(db -> db.update(OUTBOX_ALERT)
                .set(OUTBOX_ALERT.ACTIVE, active)
                .set(OUTBOX_ALERT.CLAIMED_UNTIL, currentInstant())
                .where(OUTBOX_ALERT.KIND.eq(kind))
                .execute());
    }

    @Override
    public void silence(String kind, Duration time) {
        transactions.call(db -> db.update(OUTBOX_ALERT)
                .set(OUTBOX_ALERT.CLAIMED_UNTIL, currentInstant().add(DayToSecond.valueOf(time)))
                .where(OUTBOX_ALERT.KIND.eq(kind))
                .execute());
    }

    @Override
    public Map<String, AlertRepository.State> states() {
        return transactions.call(db -> db.select(
                        OUTBOX_ALERT.KIND, OUTBOX_ALERT.ACTIVE, OUTBOX_ALERT.CLAIMED_UNTIL, currentInstant())
                .from(OUTBOX_ALERT)
                .fetchMap(
                        row -> row.value1(),
                        row -> new AlertRepository.State(row.value2(), Duration.between(row.value3(), row.value4()))));
    }

    @Override
    public Map<String, Long> values() {
        return transactions.call(db -> db.select(OUTBOX_ALERT.KIND, OUTBOX_ALERT.CLAIMED_UNTIL)
                .from(OUTBOX_ALERT)
                .fetchMap(row -> row.value1(), row -> StoreConventions.asAlertValue(row.value2())));
    }

    @Override
    public void setValues(Map<String, Long> values) {
        transactions.call(db -> {
            new TreeMap<>(values)
                    .forEach((name, value) -> db.insertInto(OUTBOX_ALERT)
                            .set(OUTBOX_ALERT.KIND, name)
                            .set(OUTBOX_ALERT.CLAIMED_UNTIL, StoreConventions.asAlertTime(value))
                            .onConflict(OUTBOX_ALERT.KIND)
                            .doUpdate()
                            .set(OUTBOX_ALERT.CLAIMED_UNTIL, StoreConventions.asAlertTime(value))
                            .execute());
            return values;
        });
    }
}
