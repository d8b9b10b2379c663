package dev.bookpost.bootstrap;

import com.zaxxer.hikari.HikariDataSource;
import dev.bookpost.application.studio.demo.SampleAccounts;
import dev.bookpost.domain.outbox.EmailAddress;
import dev.bookpost.tests.Client;
import dev.bookpost.tests.Program;
import dev.bookpost.tests.jdbc.Sql;
import java.io.IOException;
import java.time.Clock;
import java.util.Map;
import java.util.Optional;

/** The service as {@code demo} wires it, on a test database. */
public final class TestDemo implements AutoCloseable {
    public static final String LINK = "/demo?secret=" + Program.INBOX_SECRET;
    public static final SampleAccounts.Owner OWNER =
            new SampleAccounts.Owner(new EmailAddress("owner@hangang.example"), "a generated password");

    public final Inbox inbox = new Inbox();
    public final Sql database = Sql.sampleDatabase();
    public final Client client;
    private final Bookpost service;

    public TestDemo() {
        this(Clock.systemUTC());
    }

    public TestDemo(Clock clock) {
        try (HikariDataSource pool = Cli.pool(database.url(), 2)) {
            DemoWeek.addTo(pool);
        }
        service = Program.start(database.url(), inbox, clock, settings -> {
            settings.requireConfirmedEmail = false;
            settings.adminEmail = OWNER.email();
            settings.adminPassword = OWNER.password();
            settings.operatorsMail = OWNER.email();
            settings.outboxRetryDelay = DemoTour.RETRY_DELAY;
            settings.throttleFactor = 100;
            settings.tour = new DemoTour(inbox, OWNER);
        });
        client = new Client("http://127.0.0.1:" + service.httpPort(), null);
    }

    /** Returns the reason that {@code demo} would print for having no tour. */
    public static Optional<String> obstacle(String... options) throws IOException {
        return DemoTour.obstacle(Cli.settings(Map.of(), options));
    }

    @Override
    public void close() {
        service.close();
        inbox.close();
    }
}
