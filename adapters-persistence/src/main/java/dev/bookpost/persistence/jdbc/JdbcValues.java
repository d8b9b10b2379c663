package dev.bookpost.persistence.jdbc;

import java.sql.Array;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Types;
import java.time.Instant;
import java.time.LocalDate;
import java.time.OffsetDateTime;
import java.time.ZoneOffset;
import java.util.UUID;
import org.jooq.Field;
import org.jooq.JSONB;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** Converts the types of our generated columns to and from JDBC. */
@NullMarked
final class JdbcValues {

    private JdbcValues() {}

    static void set(PreparedStatement statement, int index, Field<?> field, @Nullable Object value)
            throws SQLException {
        switch (value) {
            case null -> setNull(statement, index, field);
            case Instant time -> statement.setObject(index, time.atOffset(ZoneOffset.UTC));
            case JSONB json -> statement.setString(index, json.data());
            case UUID[] ids ->
                statement.setArray(index, statement.getConnection().createArrayOf("uuid", ids));
            default -> statement.setObject(index, value);
        }
    }

    /** A null has the same type as a value, because the driver prepares a statement again when a type changes. */
    private static void setNull(PreparedStatement statement, int index, Field<?> field) throws SQLException {
        if (field.getType() == UUID.class) {
            statement.setNull(index, Types.OTHER, "uuid");
        } else if (field.getType() == Instant.class) {
            statement.setNull(index, Types.OTHER, "timestamptz");
        } else {
            statement.setNull(index, field.getDataType().getSQLType());
        }
    }

    static @Nullable Object get(ResultSet result, int index, Class<?> type) throws SQLException {
        if (type == Instant.class) {
            OffsetDateTime time = result.getObject(index, OffsetDateTime.class);
            return time == null ? null : time.toInstant();
        }
        if (type == LocalDate.class) {
            return result.getObject(index, LocalDate.class);
        }
        if (type == JSONB.class) {
            return JSONB.jsonbOrNull(result.getString(index));
        }
        Object value = result.getObject(index);
        if (type == Integer.class && value instanceof Long count) { // jOOQ declares count(*) as an integer
            return Math.toIntExact(count);
        }
        return value instanceof Array array ? array.getArray() : value;
    }
}
