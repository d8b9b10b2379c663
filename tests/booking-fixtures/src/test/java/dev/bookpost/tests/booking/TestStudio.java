package dev.bookpost.tests.booking;

import com.zaxxer.hikari.HikariDataSource;
import dev.bookpost.application.studio.StudioLifecycle;
import dev.bookpost.application.studio.UseCases;
import dev.bookpost.application.studio.booking.Approvals;
import dev.bookpost.application.studio.booking.BookingNotifications;
import dev.bookpost.application.studio.booking.Reminders;
import dev.bookpost.application.studio.lifecycle.BookingLifecycle;
import dev.bookpost.application.studio.member.Members;
import dev.bookpost.application.studio.member.Profile;
import dev.bookpost.domain.outbox.CaptureMode;
import dev.bookpost.domain.outbox.EmailAddress;
import dev.bookpost.domain.outbox.capture.MailPreview;
import dev.bookpost.domain.studio.Transactions;
import dev.bookpost.domain.studio.member.Member;
import dev.bookpost.domain.studio.member.Passwords;
import dev.bookpost.domain.studio.member.Role;
import dev.bookpost.http.server.DispatcherHealth;
import dev.bookpost.http.server.HttpServer;
import dev.bookpost.http.server.HttpSettings;
import dev.bookpost.http.server.Monitoring;
import dev.bookpost.http.studio.StudioRoutes;
import dev.bookpost.http.studio.pages.PageFeatures;
import dev.bookpost.persistence.studio.Database;
import dev.bookpost.tests.Browser;
import dev.bookpost.tests.Client;
import dev.bookpost.tests.TestDatabase;
import io.micrometer.prometheusmetrics.PrometheusConfig;
import io.micrometer.prometheusmetrics.PrometheusMeterRegistry;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import org.jooq.DSLContext;
import org.jooq.SQLDialect;
import org.jooq.impl.DSL;

/** The booking service on its own database, with a fixed clock, cheap passwords, no dispatcher and no scheduled jobs. */
public final class TestStudio implements AutoCloseable {
    public static final String PASSWORD = "long enough";

    /**
     * Monday 1 March 2027, one minute past ten. The studio is in UTC. The outbox uses the database's real clock, so a test
     * that needs an email to be due or unexpired must set its times from {@code now()}.
     */
    public static final Instant NOW = Instant.parse("2027-03-01T10:01:00Z");

    public final DSLContext db;
    public final Transactions transactions;
    public final UseCases useCases;
    public final Client visitor;
    public final Person operator;
    public final HikariDataSource pool;
    private final HttpServer server;
    private final int throttleFactor;

    /** A member who is signed in. */
    public record Person(Member member, Client client) {
        public String email() {
            return member.email().value();
        }

        public String page(String path) {
            return client.get(path).response().body();
        }

        public String submit(String path, String... fields) {
            return new Browser(client).send(path, fields);
        }

        public Client.Answer book(UUID resource, int fromHour, int toHour) {
            return client.post("/api/bookings", request(resource, fromHour, toHour));
        }
    }

    private static final class PlainPasswords implements Passwords {
        @Override
        public String hash(String password) {
            return password;
        }

        @Override
        public boolean match(String password, String hash) {
            return password.equals(hash);
        }
    }

    public TestStudio(String name) {
        this(name, 1);
    }

    /** Rate limits never refill on the fixed clock, so a studio that many tests share needs a high throttle factor. */
    public TestStudio(String name, int throttleFactor) {
        this(name, Clock.fixed(NOW, ZoneOffset.UTC), throttleFactor);
    }

    public TestStudio(String name, Clock clock) {
        this(name, clock, 1);
    }

    public TestStudio(String name, Clock clock, int throttleFactor) {
        this(name, clock, throttleFactor, false);
    }

    public TestStudio(String name, Clock clock, int throttleFactor, boolean confirmedEmailOnly) {
        this(TestDatabase.pool(TestDatabase.create(name)), clock, throttleFactor, confirmedEmailOnly);
    }

    /** Takes over a pool. Two studios on one database share nothing else, like two processes. */
    public TestStudio(HikariDataSource pool, Clock clock, int throttleFactor, boolean confirmedEmailOnly) {
        this.throttleFactor = throttleFactor;
        this.pool = pool;
        db = DSL.using(pool, SQLDialect.POSTGRES);
        db.execute("update studio set time_zone = 'UTC'");
        transactions = new Database(pool, null).transactions(() -> {});
        Passwords passwords = new PlainPasswords();
        Reminders reminders = new Reminders(clock);
        EmailAddress desk = new EmailAddress("desk@studio.example");
        BookingLifecycle lifecycle =
                StudioLifecycle.create(new BookingNotifications(desk, confirmedEmailOnly, clock), reminders, clock);
        Approvals approvals = new Approvals(transactions, reminders, desk, confirmedEmailOnly, clock, lifecycle);
        MailPreview noPreview = (mail, part) -> Optional.empty();
        useCases = new UseCases(transactions, approvals, passwords, noPreview, null, clock);
        server = serve("https://studio.example");
        visitor = new Client("http://127.0.0.1:" + server.port(), null);
        operator = person("Owner", Role.OPERATOR);
    }

    public HttpServer serve(String publicUrl) {
        Monitoring monitoring = new Monitoring(
                () -> true,
                new PrometheusMeterRegistry(PrometheusConfig.DEFAULT),
                new DispatcherHealth(() -> false, () -> false, () -> false, true, CaptureMode.OFF, () -> 0));
        return new StudioRoutes(
                        new HttpSettings("127.0.0.1", 0, null, "", throttleFactor, publicUrl, false),
                        useCases,
                        PageFeatures.NONE)
                .serve(monitoring, null, List.of());
    }

    public Person member(String name) {
        return person(name, Role.MEMBER);
    }

    public Person person(String name, Role role) {
        String email = newEmail();
        useCases.members().signUp(email, PASSWORD, new Profile(name, null, null, null, null), null);
        db.execute("update member set role = ?, email_confirmed = true where email = ?", role.name(), email);
        Members.Session session = useCases.members().signIn(email, PASSWORD, "test");
        return new Person(
                session.member(), new Client(visitor.url(), session.token().text()));
    }

    /** Creates an API token of this operator, and returns a client that sends it. */
    public Client apiToken(Person owner, String fields) {
        return new Client(
                visitor.url(),
                owner.client()
                        .post("/api/tokens", "{'name': 'Site', 'password': '" + PASSWORD + "', " + fields + "}")
                        .expect(201)
                        .text("token"));
    }

    public static String newEmail() {
        return UUID.randomUUID() + "@mail.example";
    }

    public UUID resource(String fields) {
        return UUID.fromString(operator.client()
                .post("/api/resources", (fields.contains("'name'") ? "{" : "{'name': 'Room', ") + fields + "}")
                .expect(201)
                .text("id"));
    }

    /** Counts hours from the start of today. */
    public static Instant at(int hour) {
        return NOW.truncatedTo(ChronoUnit.DAYS).plus(Duration.ofHours(hour));
    }

    public static String times(int fromHour, int toHour) {
        return "{'start': '%s', 'end': '%s'}".formatted(at(fromHour), at(toHour));
    }

    public static String request(UUID resource, int fromHour, int toHour) {
        return times(fromHour, toHour).replace("{", "{'resourceId': '" + resource + "', ");
    }

    public List<String> column(String sql, Object... values) {
        return db.fetch(sql, values).getValues(0, String.class);
    }

    /** Returns the token of the latest email queued for an address. */
    public String token(String email) {
        return column("select payload->>'token' from email_outbox where recipient = ? order by seq", email)
                .getLast();
    }

    @Override
    public void close() {
        Client.closeIdleConnections();
        server.close();
        pool.close();
    }
}
