package dev.bookpost.bench;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.github.kagkarlsson.scheduler.Scheduler;
import com.github.kagkarlsson.scheduler.task.helper.Tasks;
import com.zaxxer.hikari.HikariDataSource;
import dev.bookpost.application.outbox.dispatch.DispatcherSettings;
import dev.bookpost.domain.outbox.MailGateway;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import org.jspecify.annotations.NullMarked;

/** The process that {@link Peers} starts. It takes one command per line, and exits when its input ends. */
@NullMarked
final class PeerMain {
    /** Runs db-scheduler until the next line. Any other command is a number of emails to send with no database. */
    static final String RUN_SCHEDULER = "scheduler";

    private static final int SENDERS = DispatcherSettings.DEFAULT.senders();

    private PeerMain() {}

    /** Takes the database URL and the SMTP port. */
    public static void main(String[] arguments) throws IOException {
        MailGateway gateway = Installation.bookingGateway(Integer.parseInt(arguments[1]));
        BufferedReader commands = new BufferedReader(new InputStreamReader(System.in, UTF_8));
        try (HikariDataSource pool = new HikariDataSource()) {
            pool.setJdbcUrl(arguments[0]);
            for (String command = commands.readLine(); command != null; command = commands.readLine()) {
                if (command.equals(RUN_SCHEDULER)) {
                    Scheduler scheduler = scheduler(pool, gateway);
                    scheduler.start();
                    commands.readLine();
                    scheduler.stop();
                } else {
                    sendDirectly(gateway, Integer.parseInt(command));
                }
            }
        }
    }

    /** Uses its fastest polling strategy, the same number of senders, and up to 80 claimed tasks. */
    private static Scheduler scheduler(HikariDataSource pool, MailGateway gateway) {
        return Scheduler.create(
                        pool,
                        Tasks.oneTime("mail", String.class)
                                .execute((task, context) -> gateway.send(Sample.mail(task.getData()))))
                .threads(SENDERS)
                .pollUsingLockAndFetch(4, 20)
                .pollingInterval(DispatcherSettings.DEFAULT.poll())
                .build();
    }

    private static void sendDirectly(MailGateway gateway, int emails) {
        try (ExecutorService senders = Executors.newFixedThreadPool(SENDERS)) {
            for (int i = 0; i < emails; i++) {
                senders.execute(() -> gateway.send(Sample.mail(Sample.JSON)));
            }
        }
    }
}
