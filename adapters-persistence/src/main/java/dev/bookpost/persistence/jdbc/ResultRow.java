package dev.bookpost.persistence.jdbc;

import static java.util.Objects.requireNonNull;

import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.Map;
import org.jooq.Field;
import org.jooq.Record;
import org.jooq.exception.DataAccessException;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** The current row in the result of a {@link SqlTemplate}. */
@NullMarked
public final class ResultRow {

    private final ResultSet result;
    private final Map<Field<?>, Integer> columns;

    ResultRow(ResultSet result, Map<Field<?>, Integer> columns) {
        this.result = result;
        this.columns = columns;
    }

    /** Returns a selected value that cannot be null. */
    public <T> T get(Field<T> field) {
        return requireNonNull(getOrNull(field));
    }

    /** Returns a selected value. */
    public <T> @Nullable T getOrNull(Field<T> field) {
        return read(field, indexOf(field));
    }

    /** Returns a selected text or JSON value as the driver received it, without decoding it. */
    public byte[] getUtf8(Field<?> field) {
        try {
            return result.getBytes(indexOf(field));
        } catch (SQLException e) {
            throw new DataAccessException("Could not read " + field.getName(), e);
        }
    }

    /** Fills a record of a table whose columns were all selected, in their own order. */
    public <R extends Record> R into(R row) {
        Field<?>[] fields = row.fields();
        int index = indexOf(fields[0]);
        for (Field<?> field : fields) {
            copy(field, index++, row);
        }
        return row;
    }

    private <T> void copy(Field<T> field, int index, Record row) {
        row.set(field, read(field, index));
    }

    private int indexOf(Field<?> field) {
        return requireNonNull(columns.get(field), "The field was not selected");
    }

    private <T> @Nullable T read(Field<T> field, int index) {
        try {
            return field.getType().cast(JdbcValues.get(result, index, field.getType()));
        } catch (SQLException e) {
            throw new DataAccessException("Could not read " + field.getName(), e);
        }
    }
}
