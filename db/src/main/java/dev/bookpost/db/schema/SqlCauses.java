package dev.bookpost.db.schema;

import java.sql.SQLException;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/** Finds the database's errors behind a failed migration. The search is limited, because causes can form a cycle. */
@NullMarked
public final class SqlCauses {

    private static final int MAX_DEPTH = 20;

    private SqlCauses() {}

    /** Returns the SQL exceptions among the failure and its causes. */
    public static Stream<SQLException> of(Throwable failure) {
        return Stream.iterate(failure, Objects::nonNull, Throwable::getCause)
                .limit(MAX_DEPTH)
                .filter(SQLException.class::isInstance)
                .map(SQLException.class::cast);
    }
}
