package dev.bookpost.bench;

import com.zaxxer.hikari.HikariDataSource;
import dev.bookpost.outbox.MailOutbox;
import dev.bookpost.outbox.OutgoingEmail;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.function.IntFunction;
import javax.sql.DataSource;
import org.jspecify.annotations.NullMarked;

/**
 * Enqueues a backlog. It runs as a process of its own, so that another release keeps its own schema, and the work does not warm up the
 * {@link MysqlPeer} that is timed.
 */
@NullMarked
final class MysqlBacklog {

    private MysqlBacklog() {}

    /** Takes the database URL and the number of emails. */
    public static void main(String[] arguments) throws SQLException {
        try (HikariDataSource pool = new HikariDataSource()) {
            pool.setJdbcUrl(arguments[0]);
            enqueue(pool, Integer.parseInt(arguments[1]), number -> MysqlPeer.email());
        }
    }

    /** Creates the outbox's tables if they are missing. */
    static void enqueue(DataSource pool, int emails, IntFunction<OutgoingEmail> email) throws SQLException {
        try (MailOutbox outbox = AnyRelease.build(MailOutbox.builder(pool).from(LibraryPeer.FROM));
                Connection connection = pool.getConnection()) {
            connection.setAutoCommit(false);
            for (int number = 0; number < emails; number++) {
                outbox.enqueue(connection, email.apply(number));
            }
            connection.commit();
        }
    }
}
