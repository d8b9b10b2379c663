package dev.bookpost.tests.store;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.zaxxer.hikari.HikariDataSource;
import dev.bookpost.domain.outbox.MailGateway;
import dev.bookpost.domain.outbox.Reply;
import dev.bookpost.domain.outbox.SendOutcome;
import dev.bookpost.outbox.JdbcMailOutbox;
import dev.bookpost.outbox.MailOutbox;
import dev.bookpost.outbox.OutgoingEmail;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;

/** An application that sends from an outbox, and appends the kind of each email to a file. It runs until its input ends. */
final class Worker {

    private Worker() {}

    /** Takes the URL of the database, the path of the file and the lease. */
    public static void main(String[] arguments) throws IOException, SQLException {
        try (HikariDataSource pool = new HikariDataSource();
                OutputStream sent = new FileOutputStream(arguments[1], true)) {
            pool.setJdbcUrl(arguments[0]);
            MailGateway gateway = mail -> {
                try {
                    sent.write((mail.kind() + " " + mail.recipient() + "\n").getBytes(UTF_8));
                    return new SendOutcome.Delivered(new Reply(250, "250 queued as " + mail.id()), false);
                } catch (IOException e) {
                    throw new UncheckedIOException(e);
                }
            };
            try (JdbcMailOutbox outbox = MailOutbox.builder(pool)
                    .gateway(gateway)
                    .from("hello@shop.example")
                    .lease(Duration.parse(arguments[2]))
                    .pollInterval(Duration.ofMillis(100))
                    .open()) {
                try (Connection connection = pool.getConnection()) {
                    connection.setAutoCommit(false);
                    outbox.enqueue(
                            connection,
                            OutgoingEmail.to("staff@shop.example")
                                    .subject("Started")
                                    .text("Started")
                                    .kind("started"));
                    connection.commit();
                }
                System.in.transferTo(OutputStream.nullOutputStream());
            }
        }
    }
}
