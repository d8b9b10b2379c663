package dev.bookpost.persistence.outbox.mysql;

import static dev.bookpost.persistence.outbox.mysql.generated.Tables.EMAIL;
import static java.util.Objects.requireNonNull;

import dev.bookpost.domain.outbox.store.Portions;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.jooq.BatchBindStep;
import org.jooq.Condition;
import org.jooq.DSLContext;
import org.jooq.Field;
import org.jooq.InsertSetMoreStep;
import org.jooq.SQLDialect;
import org.jooq.Table;
import org.jooq.TableField;
import org.jooq.exception.DataAccessException;
import org.jooq.exception.IntegrityConstraintViolationException;
import org.jooq.impl.CustomField;
import org.jooq.impl.DSL;
import org.jspecify.annotations.NullMarked;

/**
 * The SQL that differs between H2 and the other two, and the only ways in which this store locks rows.
 *
 * <p>InnoDB locks every row that a statement reads, and waits for the rows that applications are inserting. So rows are
 * found without locks, and then locked, changed and deleted by their primary key. That index is forced, because the
 * optimizer would scan a small table.
 */
@NullMarked
final class Sql {

    /** The database's clock. */
    static final Field<Instant> NOW = CustomField.of(
            "now",
            EMAIL.DUE_AT.getDataType(),
            sql -> sql.sql(
                    sql.family() == SQLDialect.H2
                            ? "cast(extract(epoch from current_timestamp) * 1000000 as bigint)"
                            : "timestampdiff(microsecond, '1970-01-01 00:00:00', utc_timestamp(6))"));

    /** Keeps a statement well below any usual max_allowed_packet, even if each of its emails has a full log. */
    private static final int ROWS_PER_STATEMENT = 100;

    private static final String DUPLICATE_KEY = "23505";
    private static final String DEADLOCK = "40001";
    private static final int LOCK_TIMEOUT = 1205;

    private Sql() {}

    static Field<Instant> after(Duration delay) {
        return plus(NOW, delay);
    }

    static Field<Instant> plus(Field<Instant> time, Duration delay) {
        return DSL.field("({0} + {1})", NOW.getDataType(), time, DSL.val(TimeUnit.MICROSECONDS.convert(delay)));
    }

    static Field<Instant> ago(Duration time) {
        return after(time.negated());
    }

    /** Returns a value that may be empty. MariaDB's EMPTY_STRING_IS_NULL turns an empty literal or parameter into null. */
    static Field<String> text(String value, Field<String> column) {
        return value.isEmpty() ? DSL.field("left('x', 0)", column.getDataType()) : DSL.val(value, column);
    }

    /** Returns a binary column as text in lower case, for searching. */
    static Field<String> lowerCaseText(DSLContext db, Field<String> binary) {
        return DSL.lower(
                DSL.field(isH2(db) ? "utf8tostring({0})" : "convert({0} using utf8mb4)", String.class, binary));
    }

    /** Whether a binary column contains this ASCII text. */
    static Condition contains(DSLContext db, Field<String> binary, String text) {
        return DSL.position(DSL.field(isH2(db) ? "utf8tostring({0})" : "{0}", String.class, binary), text)
                .gt(0);
    }

    /** MySQL's driver gives a lock timeout the same SQLSTATE, although that rolls back only one statement. */
    static boolean isDeadlock(DataAccessException error) {
        return error.getCause() instanceof SQLException cause
                && DEADLOCK.equals(cause.getSQLState())
                && cause.getErrorCode() != LOCK_TIMEOUT;
    }

    static boolean isH2(DSLContext db) {
        return db.family() == SQLDialect.H2;
    }

    static Table<?> forceIndex(DSLContext db, Table<?> table, String index) {
        return isH2(db) ? table : table.forceIndex(index);
    }

    static Table<?> byKey(DSLContext db, Table<?> table) {
        return forceIndex(db, table, "primary");
    }

    /** Locks those of the rows that still meet the condition and that nobody else has locked, and returns their keys. */
    static <K> List<K> lockAvailable(DSLContext db, TableField<?, K> key, Collection<K> keys, Condition condition) {
        return keys.isEmpty()
                ? List.of()
                : db.select(key)
                        .from(byKey(db, requireNonNull(key.getTable())))
                        .where(key.in(keys), condition)
                        .forUpdate()
                        .skipLocked()
                        .fetch(key);
    }

    /** Like {@link #lockAvailable}, but waits for other transactions. */
    static <K> List<K> lock(DSLContext db, TableField<?, K> key, Collection<K> keys, Condition condition) {
        return batches(keys.stream().distinct().toList()).stream()
                .flatMap(batch -> db
                        .select(key)
                        .from(byKey(db, requireNonNull(key.getTable())))
                        .where(key.in(batch), condition)
                        .forUpdate()
                        .fetch(key)
                        .stream())
                .toList();
    }

    /**
     * Sends one statement for each key, in one JDBC batch. Given a list of keys, DELETE scans a small table despite any
     * hint, and waits for the rows that other transactions have locked.
     */
    static <K> void delete(DSLContext db, TableField<?, K> key, List<K> keys) {
        if (keys.isEmpty()) {
            return;
        }
        BatchBindStep batch =
                db.batch(db.deleteFrom(requireNonNull(key.getTable())).where(key.eq(keys.getFirst())));
        for (K each : keys) {
            batch = batch.bind(each);
        }
        batch.execute();
    }

    /** Like {@link #delete}, but cheaper when few of the keys have a row. */
    static <K> void deleteExisting(DSLContext db, TableField<?, K> key, List<K> keys) {
        delete(
                db,
                key,
                db.selectDistinct(key).from(key.getTable()).where(key.in(keys)).fetch(key));
    }

    /** For the small tables that no application's transaction touches. The limit satisfies sql_safe_updates. */
    static void deleteFew(DSLContext db, Table<?> table, Condition condition) {
        db.deleteFrom(table).where(condition).limit(Integer.MAX_VALUE).execute();
    }

    /** Leaves an existing row as it is. Unlike INSERT IGNORE, it hides no other error. */
    static <K> void insertIfAbsent(InsertSetMoreStep<?> insert, Field<K> key) {
        if (!isH2(requireNonNull(insert.configuration()).dsl())) {
            insert.onDuplicateKeyUpdate().set(key, key).execute();
            return;
        }
        try {
            insert.execute();
        } catch (IntegrityConstraintViolationException e) {
            if (!DUPLICATE_KEY.equals(e.sqlState())) { // H2's MERGE fails the same way after waiting for another insert
                throw e;
            }
        }
    }

    /** The same for several rows. H2 runs in this process, and takes them one by one. */
    static <K> void insertIfAbsent(DSLContext db, TableField<?, K> key, List<Map<Field<?>, Object>> rows) {
        for (var portion : Portions.ofSize(rows, isH2(db) ? 1 : ROWS_PER_STATEMENT)) {
            InsertSetMoreStep<?> insert =
                    db.insertInto(requireNonNull(key.getTable())).set(portion.getFirst());
            for (var row : portion.subList(1, portion.size())) {
                insert = insert.newRecord().set(row);
            }
            insertIfAbsent(insert, key);
        }
    }

    static <T> List<List<T>> batches(List<T> rows) {
        return Portions.ofSize(rows, ROWS_PER_STATEMENT);
    }
}
