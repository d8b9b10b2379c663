package dev.bookpost.bootstrap;

import static java.util.Objects.requireNonNullElse;

import com.zaxxer.hikari.HikariDataSource;
import dev.bookpost.application.outbox.runtime.Running;
import dev.bookpost.application.studio.demo.SampleAccounts;
import dev.bookpost.bootstrap.settings.DatabaseUrl;
import dev.bookpost.db.Migrations;
import dev.bookpost.domain.outbox.EmailAddress;
import dev.bookpost.http.studio.pages.demo.InboxPages;
import dev.bookpost.smtp.outbox.client.Relay.Security;
import java.io.IOException;
import java.net.Socket;
import java.nio.file.Files;
import java.util.Locale;
import java.util.Objects;
import java.util.UUID;
import picocli.CommandLine.ExitCode;

/** Runs Bookpost until the process is stopped, and the servers that it may need. */
final class Service {

    private final Settings settings;
    private final Running running = new Running();
    private InboxPages.Inbox inbox;
    private SampleAccounts.Owner owner;
    private String whyNoTour;

    private Service(Settings settings) {
        this.settings = settings;
    }

    static int run(Settings settings, boolean sample) throws IOException, InterruptedException {
        System.setProperty("bookpost.log", settings.logFormat.name().toLowerCase(Locale.ROOT)); // before the first line
        if (!settings.check()) {
            return ExitCode.USAGE;
        }
        boolean externalDatabase = settings.dbUrl != null;
        Service service = new Service(settings);
        service.whyNoTour = sample ? DemoTour.obstacle(settings).orElse(null) : null;
        Runtime.getRuntime().addShutdownHook(new Thread(service.running::close));
        if (settings.embedded) {
            service.embedDatabase(sample);
            service.embedKafka();
        }
        service.loadSecretKey(externalDatabase);
        service.choosePorts();
        if (settings.embedded) {
            settings.lacksMailServer = !settings.hasProvider() && !sample;
            service.embedInbox(sample);
        }
        return service.run();
    }

    private void loadSecretKey(boolean externalDatabase) throws IOException {
        boolean hasFile = Files.exists(SecretKeyFile.in(settings.dataDir));
        // An application's outbox has none of the studio's links, and the application would not have a key that is made here.
        if (settings.secretKey == null && (hasFile || settings.outboxSchema == null)) {
            if (externalDatabase && !hasFile) {
                SecretKeyCheck.checkNewKeyIsSafe(settings);
            }
            settings.secretKey = SecretKeyFile.readOrCreate(settings.dataDir);
            System.out.printf("The secret key is in %s. Keep a copy, and give every process the same key.%n",
                    SecretKeyFile.in(settings.dataDir).toAbsolutePath());
        }
    }

    /** Replaces port 0 before anything starts, because links in emails contain the port. */
    private void choosePorts() throws IOException {
        try (Socket http = new Socket(); Socket management = new Socket()) {
            if (settings.httpPort == 0) {
                http.bind(null);
                settings.httpPort = http.getLocalPort();
            }
            if (Objects.equals(settings.managementPort, 0)) {
                management.bind(null);
                settings.managementPort = management.getLocalPort();
            }
        }
    }

    private void embedDatabase(boolean sample) throws IOException {
        if (settings.dbUrl != null) {
            return;
        }
        PostgresServer server = running.add(PostgresServer.start(settings.dataDir));
        settings.dbUrl = server.url();
        if (sample) {
            if (settings.adminEmail == null) {
                settings.adminEmail = new EmailAddress("owner@hangang.example");
                settings.adminPassword = server.password(); // the same at every start, and known here only
                owner = new SampleAccounts.Owner(settings.adminEmail, settings.adminPassword);
            }
            settings.operatorsMail = requireNonNullElse(settings.operatorsMail, settings.adminEmail);
            try (HikariDataSource pool = settings.pool()) {
                Migrations.migrate(pool);
                Migrations.addSample(pool);
                DemoWeek.addTo(pool);
                if (!DemoWeek.isIn(pool)) {
                    whyNoTour = "it needs the sample data, but this database has other data. Use a new --data-dir";
                }
            }
        }
    }

    private void embedInbox(boolean sample) {
        if (settings.mailFrom == null && settings.hasProvider()) {
            System.err.println("bookpost: Set BOOKPOST_MAIL_FROM. Mail servers will reject the sample sender.");
        }
        settings.applyEmbeddedDefaults();
        if (!settings.hasProvider()) {
            Inbox server = running.add(new Inbox());
            settings.smtpHost = "localhost";
            settings.smtpPort = server.port();
            settings.smtpSecurity = Security.NONE;
            settings.smtpUser = "bookpost"; // so that the inbox can refuse the password
            settings.smtpPassword = UUID.randomUUID().toString();
            if (settings.http().isLocal() && !settings.console.hasPassword()) { // else the world could read other people's mails
                inbox = server.toShow(UUID.randomUUID().toString());
                settings.tour = sample && whyNoTour == null ? new DemoTour(server, owner) : null;
            }
        }
    }

    private void embedKafka() throws IOException {
        if (settings.useKafka() && settings.kafkaBootstrap == null) {
            KafkaServer broker = running.add(KafkaServer.start(settings.dataDir));
            broker.awaitListening();
            settings.kafkaBootstrap = broker.address();
        }
    }

    private int run() throws InterruptedException {
        if (settings.lacksMailServer && settings.embedded) {
            System.err.println("bookpost: " + Settings.NO_MAIL_SERVER);
        }
        TimeZoneData timeZones = TimeZoneData.installed();
        timeZones.printWarning();
        running.add(new Bookpost(settings, inbox));
        System.out.printf("%nTime zones: tzdb %s%n", timeZones.version());
        System.out.printf("PostgreSQL at %s%n", DatabaseUrl.parse(settings.dbUrl).orElseThrow().address());
        if (settings.smtpHost != null && (!settings.lacksMailServer || settings.embedded)) {
            System.out.printf("SMTP relay at %s%n", settings.relay());
        }
        settings.providers.primary().ifPresent(url -> System.out.printf("Provider   at %s%n", url));
        settings.providers.fallback().ifPresent(url -> System.out.printf("Fallback   at %s%n", url));
        if (settings.useKafka()) {
            System.out.printf("Kafka at %s%n", settings.kafkaBootstrap);
        }
        if (settings.managementPort != null) {
            String host = requireNonNullElse(settings.managementHost, settings.httpHost);
            System.out.printf("Monitoring at %s:%d%n", host, settings.managementPort);
        }
        if (settings.roles.contains(Settings.ProcessRole.HTTP)) {
            System.out.printf("Listening  at %s:%d%n", settings.httpHost, settings.httpPort);
        }
        if (inbox != null) {
            System.out.printf("Inbox      at %s/inbox?secret=%s%n", settings.publicUrl, inbox.secret());
        }
        if (owner != null) {
            System.out.printf("Studio     at %s/studio/day (%s, password %s)%n",
                    settings.publicUrl, owner.email().value(), owner.password());
        }
        System.out.printf("Bookpost   at %s%n%n", settings.publicUrl);
        if (settings.tour != null) {
            System.out.printf("Start here: %s/demo?secret=%s%n%n", settings.publicUrl, inbox.secret());
        } else if (whyNoTour != null) {
            System.out.printf("There is no tour: %s.%n%n", whyNoTour);
        }
        Thread.currentThread().join();
        return ExitCode.OK;
    }
}
