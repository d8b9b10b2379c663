package dev.bookpost.persistence.outbox.internal.mysql;

import dev.bookpost.persistence.outbox.internal.mysql.generated.DefaultSchema;
import java.sql.SQLException;
import java.util.List;
import java.util.Map;
import org.jooq.Condition;
import org.jooq.DSLContext;
import org.jooq.Field;
import org.jooq.Table;
import org.jooq.exception.DataAccessException;
import org.jooq.impl.DSL;
import org.jspecify.annotations.NullMarked;

/** Finds privileges and settings that would stop sending or cleanup, by trying writes that match no row. */
@NullMarked
final class WriteCheck {

    private static final String GRANT = "Grant SELECT, INSERT, UPDATE and DELETE on the outbox's tables";

    /** By the server's error code. Any other error may pass, and is left to the dispatcher. */
    private static final Map<Integer, String> FIXES =
            Map.of(1142, GRANT, 1143, GRANT, 1665, "Set binlog_format to ROW or MIXED");

    private WriteCheck() {}

    static void run(OwnTransactions transactions) {
        try {
            transactions.run(db ->
                    DefaultSchema.DEFAULT_SCHEMA.getTables().forEach(table -> tryWrites(db, table, table.fields()[0])));
        } catch (DataAccessException e) {
            if (e.getCause() instanceof SQLException cause && FIXES.containsKey(cause.getErrorCode())) {
                throw new IllegalStateException(
                        "The outbox cannot write to its tables: " + cause.getMessage() + ". "
                                + FIXES.get(cause.getErrorCode()),
                        cause);
            }
        }
    }

    private static <T> void tryWrites(DSLContext db, Table<?> table, Field<T> key) {
        // With a column and a limit, so that sql_safe_updates accepts it.
        Condition never = key.isNull();
        db.update(table).set(key, key).where(never).limit(1).execute();
        db.deleteFrom(table).where(never).limit(1).execute();
        db.insertInto(table, columns(table))
                .select(DSL.select(columns(table)).from(table).where(never))
                .execute();
    }

    private static List<Field<?>> columns(Table<?> table) {
        return table.fieldStream()
                .filter(column -> !column.getDataType().nullable())
                .toList();
    }
}
