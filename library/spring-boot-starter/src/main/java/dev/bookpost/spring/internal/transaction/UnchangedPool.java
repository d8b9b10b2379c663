package dev.bookpost.spring.internal.transaction;

import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.sql.Connection;
import java.sql.SQLException;
import javax.sql.DataSource;
import org.jspecify.annotations.NullMarked;
import org.springframework.jdbc.datasource.DelegatingDataSource;

/**
 * The application's pool, as HikariCP sees it while it keeps one of its connections. HikariCP configures its source as if that were a
 * driver. It sets the login timeout, which is the {@code maxWait} of Tomcat's pool, and it leaves a network timeout of 15 seconds on a
 * connection that it closes.
 */
@NullMarked
final class UnchangedPool extends DelegatingDataSource {

    UnchangedPool(DataSource pool) {
        super(pool);
    }

    @Override
    public void setLoginTimeout(int seconds) {
        // The application has chosen how long its pool waits.
    }

    @Override
    public int getLoginTimeout() {
        return 0; // DBCP would throw
    }

    @Override
    public Connection getConnection() throws SQLException {
        Connection connection = super.getConnection();
        Settings found;
        try {
            found = new Settings(connection.getAutoCommit(), connection.isReadOnly(), connection.getNetworkTimeout());
        } catch (SQLException | RuntimeException e) {
            connection.close();
            throw e;
        }
        return (Connection) Proxy.newProxyInstance(
                UnchangedPool.class.getClassLoader(), new Class<?>[] {Connection.class}, (self, method, arguments) -> {
                    if (method.getName().equals("close")) {
                        found.restoreAndClose(connection);
                        return null;
                    }
                    try {
                        return method.invoke(connection, arguments);
                    } catch (InvocationTargetException e) {
                        throw e.getTargetException();
                    }
                });
    }

    private record Settings(boolean autoCommit, boolean readOnly, int networkTimeout) {

        void restoreAndClose(Connection connection) throws SQLException {
            try (connection) {
                if (!connection.isClosed()) {
                    connection.setNetworkTimeout(Runnable::run, networkTimeout);
                    connection.setReadOnly(readOnly);
                    connection.setAutoCommit(autoCommit);
                }
            }
        }
    }
}
