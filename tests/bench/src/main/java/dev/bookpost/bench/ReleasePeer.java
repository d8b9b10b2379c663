package dev.bookpost.bench;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.zaxxer.hikari.HikariDataSource;
import dev.bookpost.outbox.JdbcMailOutbox;
import dev.bookpost.outbox.MailOutbox;
import dev.bookpost.outbox.MailServer;
import dev.bookpost.outbox.OutgoingEmail;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.sql.Connection;
import java.sql.SQLException;
import javax.sql.DataSource;
import org.jspecify.annotations.NullMarked;

/**
 * An application with one release of the packaged library, on the schema that this release creates. Each line of input is a command:
 * {@code pause}, {@code resume}, or the number of emails to enqueue and how many each transaction has. Each gets one line in reply, with
 * the nanoseconds that it took.
 */
@NullMarked
final class ReleasePeer {

    private ReleasePeer() {}

    /** Takes the database URL and the SMTP port. */
    public static void main(String[] arguments) throws IOException, SQLException {
        BufferedReader commands = new BufferedReader(new InputStreamReader(System.in, UTF_8));
        try (HikariDataSource pool = new HikariDataSource()) {
            pool.setJdbcUrl(arguments[0]);
            JdbcMailOutbox outbox = MailOutbox.builder(pool)
                    .smtp(MailServer.unencrypted("localhost", Integer.parseInt(arguments[1])))
                    .from(LibraryPeer.FROM)
                    .open();
            for (String command = commands.readLine(); command != null; command = commands.readLine()) {
                long start = System.nanoTime();
                String[] words = command.split(" ");
                switch (command) {
                    case "pause" -> outbox.pause();
                    case "resume" -> outbox.resume();
                    default -> enqueue(pool, outbox, Integer.parseInt(words[0]), Integer.parseInt(words[1]));
                }
                System.out.println(System.nanoTime() - start);
            }
        }
    }

    private static void enqueue(DataSource pool, JdbcMailOutbox outbox, int emails, int perTransaction)
            throws SQLException {
        try (Connection connection = pool.getConnection()) {
            connection.setAutoCommit(false);
            for (int number = 1; number <= emails; number++) {
                outbox.enqueue(
                        connection,
                        OutgoingEmail.to(number + LibraryPeer.TO)
                                .subject(LibraryPeer.SUBJECT)
                                .text(LibraryPeer.TEXT)
                                .html(LibraryPeer.HTML));
                if (number % perTransaction == 0) {
                    connection.commit();
                }
            }
        }
    }
}
