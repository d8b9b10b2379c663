package dev.bookpost.bench;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.sun.net.httpserver.HttpServer;
import com.zaxxer.hikari.HikariDataSource;
import dev.bookpost.outbox.JdbcMailOutbox;
import dev.bookpost.outbox.JdkConsoleHandler;
import dev.bookpost.outbox.MailOutbox;
import dev.bookpost.outbox.MailServer;
import dev.bookpost.outbox.OutboxConsole;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import javax.sql.DataSource;
import org.jspecify.annotations.NullMarked;

/**
 * An application that serves the packaged library's console. It runs no background jobs, so only requests read rows. It takes one command
 * per line, and answers each with its HTTP port when it is done.
 */
@NullMarked
final class ConsolePeer {
    static final String USER = "operator";
    static final String PASSWORD = "only-for-the-benchmark";
    static final String PATH = "/outbox";
    private static final int CONNECTIONS = 4;

    enum Command {
        SEND,
        /** Replaces the console with one that has nothing cached. */
        RENEW_CONSOLE,
        /** Makes PostgreSQL publish each connection's counters, which can otherwise take ten seconds. */
        FLUSH_COUNTERS
    }

    private ConsolePeer() {}

    /** Takes the database URL and the SMTP port. It starts by creating the tables and enqueueing one email. */
    public static void main(String[] arguments) throws IOException, SQLException {
        try (HikariDataSource pool = new HikariDataSource()) {
            pool.setJdbcUrl(arguments[0]);
            pool.setMaximumPoolSize(CONNECTIONS);
            MysqlBacklog.enqueue(pool, 1, number -> MysqlPeer.email());
            try (JdbcMailOutbox outbox = AnyRelease.build(MailOutbox.builder(pool)
                    .smtp(MailServer.unencrypted("localhost", Integer.parseInt(arguments[1])))
                    .from(LibraryPeer.FROM)
                    .keepContents(Duration.ofDays(7)))) {
                serve(outbox, pool);
            }
        }
    }

    private static void serve(JdbcMailOutbox outbox, DataSource pool) throws IOException, SQLException {
        BufferedReader commands = new BufferedReader(new InputStreamReader(System.in, UTF_8));
        OutboxConsole.Builder console = OutboxConsole.builder(outbox).password(USER, PASSWORD);
        HttpServer server = HttpServer.create(
                new InetSocketAddress(InetAddress.getLoopbackAddress(), 0),
                0,
                PATH,
                new JdkConsoleHandler(console.build()));
        server.start();
        try {
            for (String line = commands.readLine(); line != null; line = commands.readLine()) {
                switch (Command.valueOf(line)) {
                    case SEND -> outbox.sendDue();
                    case RENEW_CONSOLE -> {
                        server.removeContext(PATH);
                        server.createContext(PATH, new JdkConsoleHandler(console.build()));
                    }
                    case FLUSH_COUNTERS -> flushCounters(pool, CONNECTIONS);
                }
                System.out.println(server.getAddress().getPort());
            }
        } finally {
            server.stop(0);
        }
    }

    /** Holds each connection while it takes the next, so that it gets them all. */
    private static void flushCounters(DataSource pool, int connections) throws SQLException {
        try (Connection connection = pool.getConnection();
                Statement statement = connection.createStatement()) {
            statement.execute("select pg_stat_force_next_flush()");
            if (connections > 1) {
                flushCounters(pool, connections - 1);
            }
        }
    }
}
