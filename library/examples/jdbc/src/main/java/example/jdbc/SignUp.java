package example.jdbc;

import dev.bookpost.outbox.MailOutbox;
import dev.bookpost.outbox.MailServer;
import dev.bookpost.outbox.OutgoingEmail;
import java.nio.charset.StandardCharsets;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.Scanner;
import javax.sql.DataSource;
import org.jspecify.annotations.NullMarked;
import org.postgresql.ds.PGSimpleDataSource;

/** Signs up each address on standard input, and sends a welcome email if that commits. */
@NullMarked
public final class SignUp {

    private SignUp() {}

    public static void main(String[] arguments) throws SQLException {
        PGSimpleDataSource dataSource = new PGSimpleDataSource(); // use a connection pool in production
        dataSource.setUrl(System.getenv("DATABASE_URL"));
        try (Connection connection = dataSource.getConnection();
                Statement statement = connection.createStatement()) {
            statement.execute("create table if not exists member (email text primary key)");
        }

        MailServer server = MailServer.unencrypted("localhost", Integer.parseInt(System.getenv("SMTP_PORT")));
        try (MailOutbox outbox = MailOutbox.builder(dataSource)
                        .smtp(server)
                        .from("hello@shop.example")
                        .open();
                Scanner input = new Scanner(System.in, StandardCharsets.UTF_8)) {
            while (input.hasNext()) {
                signUp(dataSource, outbox, input.next());
            }
        }
    }

    private static void signUp(DataSource dataSource, MailOutbox outbox, String address) throws SQLException {
        try (Connection connection = dataSource.getConnection()) {
            connection.setAutoCommit(false);
            try (PreparedStatement insert = connection.prepareStatement("insert into member values (?)")) {
                outbox.enqueue(
                        connection, OutgoingEmail.to(address).subject("Welcome").text("Thanks for signing up."));
                insert.setString(1, address);
                insert.executeUpdate(); // fails for a duplicate, which also undoes the email
                connection.commit();
                System.out.println("Signed up " + address);
            } catch (SQLException | IllegalArgumentException e) {
                connection.rollback();
                System.out.println("Rolled back " + address + ": " + e.getMessage());
            }
        }
    }
}
