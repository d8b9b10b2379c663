package dev.bookpost.persistence.jdbc;

import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.List;
import java.util.Objects;
import org.jooq.DSLContext;
import org.jooq.ExecuteContext;
import org.jooq.ExecuteListener;
import org.jooq.ExecuteListenerProvider;
import org.jooq.ExecuteType;
import org.jooq.exception.DataAccessException;
import org.jspecify.annotations.NullMarked;

/** Sends the SET commands of one transaction together with its first statement, which saves a round trip. */
@NullMarked
final class TransactionSettings implements ExecuteListener {

    private final List<String> commands;
    private boolean sent;

    TransactionSettings(List<String> commands) {
        this.commands = commands;
    }

    /** Prepares a statement that jOOQ does not run, with the SET commands if it is the first of its transaction. */
    static PreparedStatement prepare(DSLContext db, Connection connection, String sql) throws SQLException {
        for (ExecuteListenerProvider provider : db.configuration().executeListenerProviders()) {
            if (provider.provide() instanceof TransactionSettings settings && !settings.sent) {
                String prefixed = String.join("; ", settings.commands) + "; " + sql;
                return new PrefixedStatement(connection.prepareStatement(prefixed), settings.commands.size()) {
                    @Override
                    public boolean execute() throws SQLException {
                        settings.sent = true; // not earlier, because binding can fail
                        return super.execute();
                    }
                };
            }
        }
        return connection.prepareStatement(sql);
    }

    @Override
    public void prepareStart(ExecuteContext context) {
        if (sent) {
            return;
        }
        String sql = String.join("; ", commands);
        if (context.type() == ExecuteType.BATCH || context.type() == ExecuteType.ROUTINE) {
            sendSeparately(context, sql); // JDBC batches and calls cannot hold several statements.
        } else {
            context.sql(sql + "; " + context.sql());
        }
    }

    private void sendSeparately(ExecuteContext context, String sql) {
        try (Statement statement = context.connection().createStatement()) {
            statement.execute(sql);
            sent = true;
        } catch (SQLException e) {
            throw new DataAccessException("Could not begin the transaction", e);
        }
    }

    @Override
    public void prepareEnd(ExecuteContext context) {
        if (!sent) {
            context.statement(new PrefixedStatement(Objects.requireNonNull(context.statement()), commands.size()));
            sent = true;
        }
    }
}
