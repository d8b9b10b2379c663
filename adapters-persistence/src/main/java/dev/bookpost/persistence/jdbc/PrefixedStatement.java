package dev.bookpost.persistence.jdbc;

import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import org.jooq.tools.jdbc.DefaultPreparedStatement;
import org.jspecify.annotations.NullMarked;

/** Hides the results of the commands that were put in front of a statement. */
@SuppressWarnings("deprecation") // The superclass implements deprecated JDBC methods.
@NullMarked
class PrefixedStatement extends DefaultPreparedStatement {

    private final int hiddenResults;

    PrefixedStatement(PreparedStatement statement, int hiddenResults) {
        super(statement);
        this.hiddenResults = hiddenResults;
    }

    @Override
    public boolean execute() throws SQLException {
        boolean hasRows = super.execute();
        for (int i = 0; i < hiddenResults; i++) {
            hasRows = getMoreResults();
        }
        return hasRows;
    }

    @Override
    public ResultSet executeQuery() throws SQLException {
        execute();
        return getResultSet();
    }

    @Override
    public int executeUpdate() throws SQLException {
        execute();
        return getUpdateCount();
    }
}
