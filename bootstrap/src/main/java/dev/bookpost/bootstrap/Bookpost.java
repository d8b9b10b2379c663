package dev.bookpost.bootstrap;

import static java.util.Objects.requireNonNullElse;

import com.zaxxer.hikari.HikariDataSource;
import dev.bookpost.application.outbox.DispatchObserver;
import dev.bookpost.application.outbox.Dispatcher;
import dev.bookpost.bootstrap.Settings.ProcessRole;
import dev.bookpost.db.Migrations;
import dev.bookpost.domain.Transactions;
import dev.bookpost.domain.outbox.MailGateway;
import dev.bookpost.domain.outbox.MailRules;
import dev.bookpost.http.HttpServer;
import dev.bookpost.http.Monitoring;
import dev.bookpost.http.pages.InboxPages.Inbox;
import dev.bookpost.kafka.outbox.KafkaMailConsumer;
import dev.bookpost.kafka.outbox.KafkaMailPublisher;
import dev.bookpost.persistence.Database;
import dev.bookpost.smtp.BookpostComposer;
import dev.bookpost.smtp.outbox.SmtpMailGateway;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicReference;

/** The whole program, put together. */
public final class Bookpost implements AutoCloseable {

    private final Running running = new Running();
    private HttpServer http;

    /**
     * @param settings without faults
     * @param inbox null: mails leave the service
     */
    public Bookpost(Settings settings, Inbox inbox) {
        // PostgreSQL keeps microseconds; more would make an answer differ from what is read later.
        Clock clock = Clock.tick(Clock.systemUTC(), Duration.ofNanos(1_000));
        HikariDataSource pool = running.add(settings.pool());
        Migrations.migrate(pool);
        Database database = new Database(pool);
        Metrics metrics = new Metrics(clock, database.transactions(() -> {}));
        pool.setMetricRegistry(metrics.registry);
        AtomicReference<byte[]> logo = new AtomicReference<>();
        BookpostComposer composer = new BookpostComposer(
                settings.mailFrom, requireNonNullElse(settings.mailDomain, settings.mailFrom.domain()),
                settings.publicUrl, logo::get);
        List<Dispatcher> dispatchers = settings.roles.stream()
                .filter(role -> role != ProcessRole.HTTP)
                .map(role -> dispatcher(role, settings, database, composer, metrics))
                .toList();

        Transactions transactions = database.transactions(() -> dispatchers.forEach(Dispatcher::wakeUp));
        BookingService bookings = new BookingService(settings, transactions, composer, clock, running);
        Runnable readLogo = () -> logo.set(bookings.useCases().branding().logo().orElse(null));
        readLogo.run(); // before the first mail leaves
        running.every(Duration.ofSeconds(5), readLogo);
        answer(settings, bookings, new Monitoring(metrics::canReadDatabase, metrics.registry), inbox);
        dispatchers.forEach(Dispatcher::start); // after what can fail: a start in vain must leave no mail in hand
    }

    private Dispatcher dispatcher(
            ProcessRole role, Settings settings, Database database, BookpostComposer composer,
            DispatchObserver observer) {
        MailGateway gateway = switch (role) {
            case PUBLISHER -> running.add(new KafkaMailPublisher(running.add(settings.topic())));
            case CONSUMER -> running.add(new KafkaMailConsumer(
                    running.add(settings.topic()), relay(settings, composer)));
            case HTTP, DISPATCHER -> relay(settings, composer);
        };
        MailRules rules = new MailRules(settings.outboxLease, settings.outboxMaxAttempts, settings.outboxRetryDelay);
        return running.add(new Dispatcher(
                database.outboxTransactions(), gateway, rules, settings.dispatching(role), observer));
    }

    private MailGateway relay(Settings settings, BookpostComposer composer) {
        return running.add(new SmtpMailGateway(
                settings.relay(), settings.mailFrom, composer, settings.outboxSendDeadline));
    }

    /** Comes last: a process that answers must be complete. */
    private void answer(Settings settings, BookingService bookings, Monitoring monitoring, Inbox inbox) {
        if (settings.managementPort != null) {
            running.add(monitoring.serve(settings.httpHost, settings.managementPort));
        }
        if (settings.roles.contains(ProcessRole.HTTP)) {
            http = bookings.serve(monitoring, inbox);
        }
    }

    public int httpPort() {
        return http.port();
    }

    @Override
    public void close() {
        running.close();
    }
}
