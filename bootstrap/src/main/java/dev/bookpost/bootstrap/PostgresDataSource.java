package dev.bookpost.bootstrap;

import dev.bookpost.bootstrap.settings.DatabaseUrl;
import java.net.UnknownHostException;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.Properties;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import org.postgresql.PGConnection;
import org.postgresql.ds.PGSimpleDataSource;

/**
 * Opens connections with Bookpost's driver defaults. Parameters in the URL override them.
 *
 * <p>Other timeouts are set by {@code DatabaseSettings} and the persistence adapter. The service waits 5 seconds
 * for a free connection, and 10 for a lock, an idle poll or the next statement in a transaction. An idle
 * connection is checked every 30 seconds, and has one second to answer.
 *
 * <p>Named statements are turned off behind a pooler.
 */
@NullMarked
final class PostgresDataSource extends PGSimpleDataSource {

    private final String jdbcUrl;
    private final String address;
    private final Properties driverProperties = new Properties();

    PostgresDataSource(DatabaseUrl url, @Nullable String user, @Nullable String password) {
        jdbcUrl = url.jdbcUrl();
        address = url.address();
        // The driver ignores values that are not strings, so always use setProperty.
        driverProperties.setProperty("ApplicationName", "bookpost");
        driverProperties.setProperty("connectTimeout", "5");
        driverProperties.setProperty("socketTimeout", "30");
        driverProperties.setProperty("tcpKeepAlive", "true");
        // Error details repeat values such as email addresses, which must stay out of the log.
        driverProperties.setProperty("logServerErrorDetail", "false");
        if (address.contains(",")) {
            driverProperties.setProperty("targetServerType", "primary");
            driverProperties.setProperty("hostRecheckSeconds", "2");
        }
        if (user != null) {
            driverProperties.setProperty("user", user);
        }
        if (password != null) {
            driverProperties.setProperty("password", password);
        }
        url.credentials().forEach(driverProperties::setProperty);
    }

    @Override
    public Connection getConnection() throws SQLException {
        Connection connection = connect();
        try {
            if (isBehindPooler(connection)) {
                // The next transaction may run on a server connection where the name of our prepared statement
                // belongs to a different one. That loses data silently, so the URL cannot override this.
                connection.unwrap(PGConnection.class).setPrepareThreshold(0);
            }
            return connection;
        } catch (SQLException e) {
            connection.close();
            throw e;
        }
    }

    private Connection connect() throws SQLException {
        try {
            return DriverManager.getConnection(jdbcUrl, driverProperties);
        } catch (SQLException e) {
            String reason =
                    e.getCause() instanceof UnknownHostException ? "Could not resolve the host name." : e.getMessage();
            throw new SQLException("Could not connect to PostgreSQL at " + address + ": " + reason, e.getSQLState(), e);
        }
    }

    /** A pooler announces a made-up process ID, because it has to route cancel requests itself. */
    private static boolean isBehindPooler(Connection connection) throws SQLException {
        try (Statement statement = connection.createStatement();
                ResultSet row = statement.executeQuery("select pg_backend_pid()")) {
            return !row.next()
                    || row.getInt(1) != connection.unwrap(PGConnection.class).getBackendPID();
        }
    }
}
