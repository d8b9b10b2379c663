package dev.bookpost.bench;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.github.kagkarlsson.scheduler.Scheduler;
import com.github.kagkarlsson.scheduler.task.helper.Tasks;
import com.zaxxer.hikari.HikariDataSource;
import dev.bookpost.outbox.MailOutbox;
import dev.bookpost.outbox.MailOutboxBuilder;
import dev.bookpost.outbox.MailServer;
import jakarta.mail.Message;
import jakarta.mail.MessagingException;
import jakarta.mail.Session;
import jakarta.mail.Transport;
import jakarta.mail.internet.MimeBodyPart;
import jakarta.mail.internet.MimeMessage;
import jakarta.mail.internet.MimeMultipart;
import java.io.BufferedReader;
import java.io.InputStreamReader;
import java.time.Duration;
import java.util.Properties;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import javax.sql.DataSource;
import org.jspecify.annotations.NullMarked;

/**
 * An application that sends a backlog, with either the packaged library or db-scheduler and plain Jakarta Mail. Each line
 * of input starts or stops it. Its class path has none of the service.
 */
@NullMarked
final class LibraryPeer {

    static final String FROM = "hello@shop.example";
    static final String TO = "ann@mail.example";
    static final String SUBJECT = "Welcome to the shop";
    static final String TEXT = "Thanks for signing up. Confirm your address to get started.\n".repeat(8);
    static final String HTML =
            "<p style=\"font-family:sans-serif\">Thanks for signing up. Confirm your address.</p>\n".repeat(40);

    private static final int CONNECTIONS = 4;

    private LibraryPeer() {}

    /** Takes {@code library} or {@code scheduler}, the database URL and the SMTP port. */
    public static void main(String[] arguments) throws Exception {
        int port = Integer.parseInt(arguments[2]);
        BufferedReader commands = new BufferedReader(new InputStreamReader(System.in, UTF_8));
        try (HikariDataSource pool = new HikariDataSource()) {
            pool.setJdbcUrl(arguments[1]);
            while (commands.readLine() != null) {
                AutoCloseable sending =
                        arguments[0].equals("library") ? startLibrary(pool, port) : startScheduler(pool, port);
                try (sending) {
                    commands.readLine();
                }
            }
        }
    }

    private static AutoCloseable startLibrary(DataSource pool, int port) {
        MailOutboxBuilder builder = MailOutbox.builder(pool)
                .schema("public")
                .skipMigrations()
                .smtp(MailServer.unencrypted("localhost", port))
                .from(FROM);
        return (Boolean.getBoolean("bench.keep") ? builder.keepContents(Duration.ofDays(7)) : builder).open();
    }

    private static AutoCloseable startScheduler(DataSource pool, int port) throws MessagingException {
        Properties properties = new Properties();
        properties.setProperty("mail.host", "localhost");
        Session session = Session.getInstance(properties);
        BlockingQueue<Transport> connections = new LinkedBlockingQueue<>();
        for (int i = 0; i < CONNECTIONS; i++) {
            Transport connection = session.getTransport("smtp");
            connection.connect("localhost", port, null, null);
            connections.add(connection);
        }
        Scheduler scheduler = Scheduler.create(
                        pool,
                        Tasks.oneTime("mail", String.class)
                                .execute((task, context) -> send(session, connections, task.getData())))
                .threads(CONNECTIONS)
                .pollUsingLockAndFetch(4, 20)
                .pollingInterval(Duration.ofSeconds(1))
                .build();
        scheduler.start();
        return () -> {
            scheduler.stop();
            for (Transport connection : connections) {
                connection.close();
            }
        };
    }

    /** Takes the subject, the text and the HTML, separated by form feeds. */
    private static void send(Session session, BlockingQueue<Transport> connections, String email) {
        String[] parts = email.split("\f");
        Transport connection = connections.remove();
        try {
            MimeBodyPart text = new MimeBodyPart();
            text.setText(parts[1], "UTF-8");
            MimeBodyPart html = new MimeBodyPart();
            html.setText(parts[2], "UTF-8", "html");
            MimeMessage message = new MimeMessage(session);
            message.setFrom(FROM);
            message.setRecipients(Message.RecipientType.TO, TO);
            message.setSubject(parts[0], "UTF-8");
            message.setContent(new MimeMultipart("alternative", text, html));
            connection.sendMessage(message, message.getAllRecipients());
        } catch (MessagingException e) {
            throw new IllegalStateException(e);
        } finally {
            connections.add(connection);
        }
    }
}
