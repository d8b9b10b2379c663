package dev.bookpost.persistence.outbox.mysql;

import static dev.bookpost.persistence.outbox.mysql.generated.Tables.ALERT;

import dev.bookpost.domain.outbox.health.AlertRepository;
import dev.bookpost.persistence.outbox.sql.StoreConventions;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.NullMarked;

/** Stores the state of alerts. */
@NullMarked
record MysqlAlertRepository(OwnTransactions transactions) implements AlertRepository {

    @Override
    public boolean reserve(String kind, boolean active) {
        return transactions.call(db -> {
            Sql.insertIfAbsent(
                    db.insertInto(ALERT).set(ALERT.NAME, kind).set(ALERT.RESERVED_UNTIL, Instant.EPOCH), ALERT.NAME);
            return db.update(ALERT)
                            .set(ALERT.RESERVED_UNTIL, Sql.after(StoreConventions.ALERT_RESERVATION))
                            .where(ALERT.NAME.eq(kind), ALERT.ACTIVE.ne(active), ALERT.RESERVED_UNTIL.le(Sql.NOW))
                            .execute()
                    > 0;
        });
    }

    @Override
    public void confirm(String kind, boolean active) {
        transactions.run(db -> db.update(ALERT)
                .set(ALERT.ACTIVE, active)
                .set(ALERT.RESERVED_UNTIL, Sql.NOW)
                .where(ALERT.NAME.eq(kind))
                .execute());
    }

    @Override
    public void silence(String kind, Duration time) {
        transactions.run(db -> db.update(ALERT)
                .set(ALERT.RESERVED_UNTIL, Sql.after(time))
                .where(ALERT.NAME.eq(kind))
                .execute());
    }

    @Override
    public Map<String, AlertRepository.State> states() {
        return transactions.call(db -> db.select(ALERT.NAME, ALERT.ACTIVE, ALERT.RESERVED_UNTIL, Sql.NOW)
                .from(ALERT)
                .fetchMap(
                        row -> row.value1(),
                        row -> new AlertRepository.State(row.value2(), Duration.between(row.value3(), row.value4()))));
    }

    @Override
    public Map<String, Long> values() {
        return transactions.call(db -> db.select(ALERT.NAME, ALERT.RESERVED_UNTIL)
                .from(ALERT)
                .fetchMap(row -> row.value1(), row -> StoreConventions.asAlertValue(row.value2())));
    }

    @Override
    public void setValues(Map<String, Long> values) {
        transactions.run(db -> new TreeMap<>(values).forEach((name, value) -> {
            Sql.insertIfAbsent(
                    db.insertInto(ALERT).set(ALERT.NAME, name).set(ALERT.RESERVED_UNTIL, Instant.EPOCH), ALERT.NAME);
            db.update(ALERT)
                    .set(ALERT.RESERVED_UNTIL, StoreConventions.asAlertTime(value))
                    .where(ALERT.NAME.eq(name))
                    .execute();
        }));
    }
}
