package dev.bookpost.bench;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.github.kagkarlsson.scheduler.Scheduler;
import com.github.kagkarlsson.scheduler.SchedulerBuilder;
import com.github.kagkarlsson.scheduler.task.helper.Tasks;
import com.zaxxer.hikari.HikariDataSource;
import dev.bookpost.application.outbox.dispatch.DispatcherSettings;
import dev.bookpost.domain.outbox.EmailAddress;
import dev.bookpost.domain.outbox.Mail;
import dev.bookpost.outbox.MailOutbox;
import dev.bookpost.outbox.MailServer;
import dev.bookpost.outbox.OutgoingEmail;
import dev.bookpost.smtp.outbox.client.Relay;
import dev.bookpost.smtp.outbox.client.SmtpMailGateway;
import dev.bookpost.smtp.outbox.client.SmtpOptions;
import dev.bookpost.smtp.outbox.client.SmtpProvider;
import dev.bookpost.smtp.outbox.mime.ApplicationComposer;
import java.io.BufferedReader;
import java.io.InputStreamReader;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Locale;
import java.util.UUID;
import javax.sql.DataSource;
import org.jspecify.annotations.NullMarked;

/**
 * An application on MariaDB or MySQL that sends a backlog through the packaged library's SMTP client. Each line of input
 * starts or stops it.
 */
@NullMarked
final class MysqlPeer {

    /** What takes the emails from the database. */
    enum Mode {
        LIBRARY("the library"),
        BASELINE("the baseline's library"),
        FETCH("db-scheduler with fetch"),
        LOCK_AND_FETCH("db-scheduler with lock-and-fetch");

        final String label;

        Mode(String label) {
            this.label = label;
        }

        boolean isLibrary() {
            return this == LIBRARY || this == BASELINE;
        }
    }

    static final String STOPPED = "stopped";

    private MysqlPeer() {}

    /** Takes the mode, the database URL and the SMTP port. */
    public static void main(String[] arguments) throws Exception {
        Mode mode = Mode.valueOf(arguments[0]);
        int port = Integer.parseInt(arguments[2]);
        BufferedReader commands = new BufferedReader(new InputStreamReader(System.in, UTF_8));
        try (HikariDataSource pool = new HikariDataSource()) {
            pool.setJdbcUrl(arguments[1]);
            while (commands.readLine() != null) {
                AutoCloseable sending = mode.isLibrary()
                        ? MailOutbox.builder(pool)
                                .smtp(MailServer.unencrypted("localhost", port))
                                .from(LibraryPeer.FROM)
                                .open()
                        : Scheduled.start(mode, pool, port);
                try (sending) {
                    commands.readLine();
                }
                System.out.println(STOPPED);
            }
        }
    }

    static OutgoingEmail email() {
        return OutgoingEmail.to(LibraryPeer.TO)
                .subject(LibraryPeer.SUBJECT)
                .text(LibraryPeer.TEXT)
                .html(LibraryPeer.HTML);
    }

    /** It uses classes that a baseline release may not have. In a class of its own, they are not loaded for the library. */
    private static final class Scheduled {

        private Scheduled() {}

        static AutoCloseable start(Mode mode, DataSource pool, int port) {
            DispatcherSettings defaults = DispatcherSettings.DEFAULT;
            EmailAddress from = new EmailAddress(LibraryPeer.FROM);
            Relay relay = new Relay("localhost", port, Relay.Security.NONE, null, null);
            SmtpMailGateway gateway = new SmtpMailGateway(
                    relay,
                    from,
                    new ApplicationComposer(from, null),
                    defaults.sendDeadline(),
                    SmtpOptions.DEFAULT,
                    SmtpProvider.of(relay));
            SchedulerBuilder builder = Scheduler.create(
                            pool,
                            Tasks.oneTime("mail", String.class)
                                    .execute((task, context) -> gateway.send(mail(task.getData()))))
                    .threads(defaults.senders())
                    .pollingInterval(defaults.poll())
                    .alwaysPersistTimestampInUTC();
            Scheduler scheduler = mode == Mode.FETCH
                    ? builder.pollUsingFetch(4, 20).build()
                    : builder.pollUsingLockAndFetch(4, 20).build();
            scheduler.start();
            return () -> {
                scheduler.stop();
                gateway.close();
            };
        }

        private static Mail mail(String payload) {
            UUID id = UUID.randomUUID();
            Instant now = InstantSource.system().instant();
            return new Mail(
                    id,
                    "email",
                    id,
                    LibraryPeer.TO,
                    Locale.ENGLISH,
                    payload,
                    now,
                    null,
                    false,
                    now,
                    null,
                    List.of(),
                    id,
                    null,
                    null);
        }
    }
}
