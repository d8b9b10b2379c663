package dev.bookpost.bootstrap;

import static java.util.Objects.requireNonNullElse;

import com.github.benmanes.caffeine.cache.Caffeine;
import com.github.benmanes.caffeine.cache.LoadingCache;
import com.zaxxer.hikari.HikariDataSource;
import dev.bookpost.application.outbox.alerts.AlertChannelCheck;
import dev.bookpost.application.outbox.bounces.RecordBounceUseCase;
import dev.bookpost.application.outbox.console.OwnProcess;
import dev.bookpost.application.outbox.restore.RestoreCheck;
import dev.bookpost.application.outbox.runtime.OutboxAdapters;
import dev.bookpost.application.outbox.runtime.OutboxRuntime;
import dev.bookpost.application.outbox.runtime.Running;
import dev.bookpost.application.outbox.runtime.RuntimeHealth;
import dev.bookpost.application.studio.console.StudioResends;
import dev.bookpost.bootstrap.Settings.ProcessRole;
import dev.bookpost.domain.outbox.DelayedEmails;
import dev.bookpost.domain.outbox.MailGateway;
import dev.bookpost.domain.outbox.capture.MailPreview;
import dev.bookpost.domain.outbox.origins.Origin;
import dev.bookpost.domain.outbox.runtime.BackgroundRead;
import dev.bookpost.domain.outbox.store.OutboxStore;
import dev.bookpost.domain.studio.Transactions;
import dev.bookpost.domain.studio.member.Passwords;
import dev.bookpost.http.server.DispatcherHealth;
import dev.bookpost.http.server.HttpExtension;
import dev.bookpost.http.server.HttpServer;
import dev.bookpost.http.server.HttpSettings;
import dev.bookpost.http.server.Monitoring;
import dev.bookpost.http.server.ServerOptions;
import dev.bookpost.http.server.WebhookRoutes;
import dev.bookpost.http.studio.pages.demo.InboxPages.Inbox;
import dev.bookpost.metrics.outbox.MicrometerMetrics;
import dev.bookpost.persistence.outbox.postgres.JooqOutboxStore;
import dev.bookpost.persistence.outbox.sql.AesPayloadCipher;
import dev.bookpost.persistence.studio.Database;
import dev.bookpost.smtp.studio.BookpostComposer;
import dev.bookpost.wiring.outbox.EmailPreviews;
import dev.bookpost.wiring.outbox.ProviderWiring;
import io.micrometer.prometheusmetrics.PrometheusMeterRegistry;
import java.time.Clock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Supplier;

/** The whole program, put together. */
public final class Bookpost implements AutoCloseable {

    private static final Duration HEALTH_WAIT = Duration.ofMillis(500);

    private final Running running = new Running();
    private HttpServer http;

    /**
     * @param settings without faults
     * @param inbox null: mails leave the service
     */
    public Bookpost(Settings settings, Inbox inbox) {
        this(settings, inbox, null);
    }

    /** @param gateway sends the emails in place of the SMTP adapter, unless it is null. The caller closes it. */
    public Bookpost(Settings settings, Inbox inbox, MailGateway gateway) {
        this(settings, inbox, gateway, Clock.systemUTC(), new Argon2Passwords());
    }

    Bookpost(Settings settings, Inbox inbox, MailGateway gateway, Clock time, Passwords passwords) {
        // PostgreSQL keeps microseconds; more would make an answer differ from what is read later.
        Clock clock = Clock.tick(time, Duration.ofNanos(1_000));
        boolean outboxOnly = settings.outboxSchema != null
                && (!settings.roles.contains(ProcessRole.HTTP) || settings.console.hasPassword());
        if (outboxOnly) {
            settings.migrate();
        } else {
            settings.migrateWithAccounts();
        }
        HikariDataSource pool = running.add(settings.pool());
        Database database = settings.database(pool);
        PrometheusMeterRegistry registry = Metrics.newRegistry();
        pool.setMetricRegistry(registry);

        AtomicReference<byte[]> logo = new AtomicReference<>();
        BookpostComposer composer = composer(settings, logo::get);
        OutboxWiring wiring = new OutboxWiring(settings, gateway, running);
        Origin origin = wiring.origin();
        OutboxStore storage = new JooqOutboxStore(pool, database.schema(), () -> origin);
        RestoreCheck restores = ServiceRestores.check(database, storage, !outboxOnly);
        OutboxRuntime outbox = new OutboxRuntime(wiring.options(), storage, clock, StudioResends.KEPT_KINDS, restores);
        RuntimeHealth health = outbox.health();
        ProviderWiring providers = wiring.providers(composer, storage);
        MicrometerMetrics metrics = new MicrometerMetrics(registry, health, storage.bounces(), clock);
        RecordBounceUseCase bounces = BounceCommands.useCase(database, storage.bounces(), clock);
        OutboxAdapters adapters = wiring.adapters(providers, metrics, bounces, clock);
        WebhookRoutes webhooks =
                new WebhookRoutes(outbox.events(providers.eventParsers(clock), bounces, metrics, delivered -> {}));
        running.add(outbox);
        AesPayloadCipher cipher = new AesPayloadCipher(settings.secretKey);
        if (settings.outboxSchema == null) {
            SecretKeyCheck.warnIfUnreadable(cipher, pool);
        }
        Transactions transactions = new LimitedTransactions(
                database.transactions(outbox::wakeUp, cipher, origin), settings.dbPoolSize);
        MailPreview previews = new EmailPreviews(composer, cipher);
        BookingService bookings =
                outboxOnly ? null : new BookingService(settings, transactions, previews, passwords, clock, running);
        if (bookings != null) {
            bookings.addMetricsTo(registry);
            Runnable readLogo = () -> logo.set(bookings.useCases().branding().logo().orElse(null));
            readLogo.run(); // before the first mail leaves
            running.every(Duration.ofSeconds(5), readLogo);
        }
        // Cached, because anybody can call the health check.
        LoadingCache<Database, Boolean> writable =
                Caffeine.newBuilder().expireAfterWrite(Duration.ofSeconds(2)).build(Database::isWritable);
        // A liveness probe that waited for the database would restart the process.
        BackgroundRead<Boolean> stalled = new BackgroundRead<>(health::isStalled, HEALTH_WAIT);
        BackgroundRead<Integer> delayed =
                new BackgroundRead<>(() -> health.delayed().map(DelayedEmails::count).orElse(0), HEALTH_WAIT);
        Monitoring monitoring = new Monitoring(
                () -> health.stats().isPresent() && writable.get(database), registry,
                new DispatcherHealth(health::isStuck, () -> stalled.get().value().orElse(false), health::hasUnwrittenResults,
                        settings.roles.contains(ProcessRole.HTTP), wiring.captureMode(),
                        () -> delayed.get().value().orElse(0)));
        List<HttpExtension> routes = new ArrayList<>(List.of(webhooks, new ServerOptions(
                settings.corsOrigins, settings.httpMaxRequests, settings.httpMaxConnections)));
        Optional<AlertChannelCheck> alerts =
                Optional.ofNullable(adapters.alerts()).map(channel -> new AlertChannelCheck(channel, storage.alerts(), clock));
        if (settings.console.hasPassword()) {
            routes.add(settings.console.routes(
                    storage, previews, settings.relayCheck(), outbox::wakeUp, alerts,
                    outbox.process(providers::primaryProvider), wiring.captureMode()));
        }
        answer(settings, bookings, monitoring, inbox, routes, alerts, outbox.process(providers::primaryProvider));
        outbox.start(adapters);
    }

    static MailPreview preview(Settings settings) {
        return composer(settings, () -> null);
    }

    private static BookpostComposer composer(Settings settings, Supplier<byte[]> logo) {
        return new BookpostComposer(
                settings.mailFrom, requireNonNullElse(settings.mailDomain, settings.mailFrom.domain()),
                settings.publicUrl, logo, settings.mailFromName);
    }

    /** Comes last: a process that answers must be complete. */
    private void answer(
            Settings settings, BookingService bookings, Monitoring monitoring, Inbox inbox, List<HttpExtension> routes,
            Optional<AlertChannelCheck> alerts, OwnProcess process) {
        if (settings.managementPort != null) {
            String host = requireNonNullElse(settings.managementHost, settings.httpHost);
            running.add(monitoring.serve(host, settings.managementPort));
        }
        if (settings.roles.contains(ProcessRole.HTTP)) {
            HttpSettings server = settings.http();
            http = bookings == null
                    ? running.add(new HttpServer(server, monitoring, routes))
                    : bookings.serve(server, monitoring, inbox, routes, alerts, process);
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
