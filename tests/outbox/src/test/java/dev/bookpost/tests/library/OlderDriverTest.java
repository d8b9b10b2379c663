package dev.bookpost.tests.library;

import static dev.bookpost.tests.store.StoreFixture.ANN;
import static dev.bookpost.tests.store.StoreFixture.welcome;
import static org.assertj.core.api.Assertions.assertThat;

import com.zaxxer.hikari.HikariDataSource;
import dev.bookpost.application.outbox.dispatch.TestAlerts;
import dev.bookpost.domain.outbox.BounceType;
import dev.bookpost.domain.outbox.MailState;
import dev.bookpost.domain.outbox.bounces.BounceDetails;
import dev.bookpost.domain.outbox.bounces.NewBounce;
import dev.bookpost.outbox.JdbcMailOutbox;
import dev.bookpost.outbox.MailOutbox;
import dev.bookpost.outbox.MailOutboxBuilder;
import dev.bookpost.persistence.outbox.postgres.JooqOutboxStore;
import dev.bookpost.tests.Eventually;
import dev.bookpost.tests.jdbc.Jdbc;
import dev.bookpost.tests.jdbc.Sql;
import dev.bookpost.tests.outbox.FakeGateway;
import dev.bookpost.tests.store.StoreUnderTest;
import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.Driver;
import java.sql.SQLException;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.Parameter;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.jdbc.datasource.SimpleDriverDataSource;

/** With {@code autosave=always&cleanupSavepoints=true}, these versions of pgjdbc release every savepoint as soon as it is set. */
@Tag("slow")
@ParameterizedClass
@ValueSource(strings = {"42.7.7", "42.7.9"})
class OlderDriverTest {

    private final FakeGateway gateway = new FakeGateway();
    private final List<String> alerts = new CopyOnWriteArrayList<>();

    @Parameter
    String version;

    private URLClassLoader loader;
    private StoreUnderTest database;
    private HikariDataSource pool;
    private JdbcMailOutbox outbox;

    @BeforeEach
    void connect() throws IOException, ReflectiveOperationException {
        URL jar = Path.of("target/lib-drivers/postgresql-" + version + ".jar")
                .toUri()
                .toURL();
        loader = new URLClassLoader(new URL[] {jar}, ClassLoader.getPlatformClassLoader());
        Driver driver = loader.loadClass("org.postgresql.Driver")
                .asSubclass(Driver.class)
                .getConstructor()
                .newInstance();
        database = new StoreUnderTest(Sql.emptyDatabase().url());
        pool = Jdbc.pool(null, 4);
        pool.setDataSource(
                new SimpleDriverDataSource(driver, database.url + "&autosave=always&cleanupSavepoints=true"));
    }

    @AfterEach
    void close() throws IOException {
        outbox.close();
        pool.close();
        database.close();
        loader.close();
    }

    private MailOutboxBuilder builder() {
        return MailOutbox.builder(pool)
                .gateway(gateway)
                .from("hello@shop.example")
                .alerts(alerts::add);
    }

    private UUID send(String address) throws SQLException {
        try (Connection connection = Jdbc.begin(pool)) {
            UUID id = outbox.enqueue(connection, welcome(address));
            connection.commit();
            assertThat(outbox.sendDue()).isOne();
            return id;
        }
    }

    @Test
    void erasure_and_the_cleanup_work_without_kept_contents() throws SQLException {
        outbox = builder().build();
        send(ANN);
        UUID old = send("bob@mail.example");

        outbox.erase(ANN);
        assertThat(database.dump()).doesNotContain(ANN);

        database.passTime(Duration.ofDays(31));
        outbox.start();
        Eventually.until(() -> outbox.status(old).isEmpty());
    }

    @Test
    void a_bounce_is_reported_and_its_email_can_be_resent() throws SQLException {
        outbox = builder().keepContents(Duration.ofDays(1)).build();
        UUID id = send(ANN);
        database.store.bounces().add(List.of(new NewBounce(id, BounceType.SOFT, "5.7.26", BounceDetails.NONE, true)));

        TestAlerts.of(new JooqOutboxStore(pool, "bookpost"), alerts::add, InstantSource.system())
                .checkAtExit();
        assertThat(alerts).singleElement().asString().contains("bounced");

        outbox.resend(id);
        assertThat(outbox.sendDue()).isOne();
    }

    @Test
    void a_failure_to_keep_the_contents_does_not_undo_the_send() throws SQLException {
        outbox = builder().keepContents(Duration.ofDays(1)).build();
        Jdbc.query(database.pool, "alter table bookpost.email_kept add check (false)");

        UUID id = send(ANN);

        assertThat(outbox.status(id).orElseThrow().state()).isEqualTo(MailState.SENT);
    }
}
