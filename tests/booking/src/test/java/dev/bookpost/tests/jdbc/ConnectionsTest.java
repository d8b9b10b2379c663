package dev.bookpost.tests.jdbc;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.zaxxer.hikari.HikariDataSource;
import dev.bookpost.bootstrap.Cli;
import dev.bookpost.persistence.jdbc.JdbcTransactions;
import dev.bookpost.persistence.studio.Database;
import dev.bookpost.tests.Eventually;
import java.io.IOException;
import java.net.SocketTimeoutException;
import java.net.URI;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import org.jooq.impl.DSL;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.postgresql.jdbc.PgConnection;

@Tag("slow")
class ConnectionsTest {

    private static final Sql DATABASE = Sql.sampleDatabase();

    @Test
    void the_driver_settings_take_effect() throws SQLException {
        try (HikariDataSource pool = Cli.pool(DATABASE.url(), 1);
                Connection connection = pool.getConnection()) {
            PgConnection driver = connection.unwrap(PgConnection.class);
            assertThat(driver.getNetworkTimeout()).isEqualTo(30_000);
            assertThat(driver.getParameterStatus("application_name")).isEqualTo("bookpost");
            assertThat(driver.getPrepareThreshold())
                    .as("prepared statements without a pooler")
                    .isPositive();
            assertThat(driver)
                    .extracting("queryExecutor.pgStream.socket.keepAlive")
                    .isEqualTo(true);
            String duplicate = "insert into email_suppression (recipient, reply) values (?, ''), (?, '')";
            assertThatThrownBy(() -> DSL.using(connection).execute(duplicate, "ann@mail.example", "ann@mail.example"))
                    .hasMessageContaining("duplicate key")
                    .hasMessageNotContaining("ann@mail.example");
        }
    }

    @Test
    void a_silent_connection_times_out_and_is_replaced() throws IOException {
        try (SilentProxy proxy = new SilentProxy(DATABASE.url());
                HikariDataSource pool = Cli.pool(proxy.url() + "&socketTimeout=1", 1)) {
            assertThatThrownBy(() -> new JdbcTransactions(pool, null).call(db -> {
                        proxy.silence();
                        return db.fetch("select 1");
                    }))
                    .hasRootCauseInstanceOf(SocketTimeoutException.class);
            Eventually.until(new Database(pool, null)::isWritable);
        }
    }

    @Test
    @Tag("full")
    @Tag("crashes")
    void sending_resumes_by_itself_after_all_connections_went_silent() throws IOException {
        try (SilentProxy proxy = new SilentProxy(DATABASE.url());
                TestService service = new TestService(proxy.url(), 10)) {
            DATABASE.execute("update outbox_control set paused_since = now()");
            assertThat(service.invite("ann@mail.example")).isEqualTo(201);
            proxy.silence();
            DATABASE.execute("update outbox_control set paused_since = null");
            Eventually.within(Duration.ofSeconds(90), () -> service.recipients().contains("ann@mail.example"));
        }
    }

    @Test
    void timeouts_and_the_commit_check_add_no_round_trip() throws IOException {
        try (SilentProxy proxy = new SilentProxy(DATABASE.url());
                HikariDataSource pool = Cli.pool(proxy.url() + "&sslmode=disable", 1)) {
            for (int i = 0; i < 10; i++) { // The driver prepares a statement on its fifth use.
                int before = new JdbcTransactions(pool, null).call(db -> {
                    int requests = proxy.requests();
                    db.select(DSL.field("time_zone", String.class))
                            .from("resource")
                            .where("capacity > ?", 0)
                            .fetch();
                    return requests;
                });
                assertThat(proxy.requests() - before).as("transaction %d", i).isEqualTo(2);
            }
        }
    }

    @Test
    void a_read_only_database_is_not_writable_until_it_accepts_writes_again() {
        Sql database = Sql.sampleDatabase();
        String alter = "alter database " + database.value("select current_database()");
        database.execute(alter + " set default_transaction_read_only = on");
        try (HikariDataSource pool = Cli.pool(database.url(), 1)) {
            assertThat(new Database(pool, null).isWritable()).isFalse();
            DATABASE.execute(alter + " reset all");
            Eventually.until(new Database(pool, null)::isWritable);
        }
    }

    @Test
    void the_service_starts_and_sends_with_one_connection_and_a_libpq_url() {
        try (TestService service =
                new TestService(Sql.emptyDatabase().url().replace("jdbc:postgresql", "postgres"), 1)) {
            assertThat(service.invite("ann@mail.example")).isEqualTo(201);
            Eventually.until(() -> service.recipients().contains("ann@mail.example"));
        }
    }

    @Test
    void errors_never_print_the_password() {
        String host = URI.create(DATABASE.url().substring("jdbc:".length())).getRawAuthority();
        for (String url : List.of(
                "postgres://nobody:hunter2@%s/none",
                "jdbc:postgresql://%s?user=nobody&password=hunter2", "mysql://nobody:hunter2@%s/none")) {
            assertThat(Cli.on(url.formatted(host), "migrate", "--verbose").failed(1))
                    .containsAnyOf("Could not connect", "must look like")
                    .doesNotContain("hunter2");
        }
    }
}
