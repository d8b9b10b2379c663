package dev.bookpost.tests.alerts;

import static org.assertj.core.api.Assertions.assertThat;

import dev.bookpost.bootstrap.Bookpost;
import dev.bookpost.bootstrap.Inbox;
import dev.bookpost.bootstrap.Settings;
import dev.bookpost.tests.Client;
import dev.bookpost.tests.Eventually;
import dev.bookpost.tests.Program;
import dev.bookpost.tests.http.MockEndpoint;
import dev.bookpost.tests.jdbc.SilentProxy;
import dev.bookpost.tests.jdbc.Sql;
import dev.bookpost.tests.jdbc.TestService;
import dev.bookpost.tests.network.Ports;
import java.io.IOException;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("full")
@Tag("crashes")
class StuckDispatcherTest {

    @Test
    void a_stall_fails_a_sending_process_and_alerts_but_leaves_bookings_online() throws IOException {
        Sql database = Sql.sampleDatabase();
        database.execute("create function refuse() returns trigger language plpgsql as 'begin raise disk_full; end'");
        database.execute("create trigger refuse before update on email_outbox execute function refuse()");
        int port = Ports.next();
        Client worker = new Client("http://127.0.0.1:" + port, null);
        try (TestService service = new TestService(database.url(), 4);
                MockEndpoint webhook = new MockEndpoint(number -> "ok");
                Inbox inbox = new Inbox()) {
            Bookpost sendsOnly = Program.start(database.url(), inbox, settings -> {
                settings.roles = Set.of(Settings.ProcessRole.DISPATCHER);
                settings.managementPort = port;
                settings.delivery.alertWebhookUrl = webhook.url().toString();
            });
            try (sendsOnly) {
                assertThat(service.invite("ann@mail.example")).isEqualTo(201);
                // The worker has another mail server, so it leaves that invitation alone. Any process takes this email.
                database.execute("select outbox_enqueue('bob@mail.example', 'Welcome', 'Hello')");
                Eventually.within(
                        Duration.ofMinutes(2), () -> webhook.requests.toString().contains("no progress"));
                assertThat(webhook.requests.toString()).contains("disk is full");
                Eventually.until(() -> worker.get("/health/live").status() == 503);
                Eventually.until(
                        () -> worker.get("/metrics").response().body().contains("bookpost_dispatcher_stalled 1"));
                Eventually.until(
                        () -> service.anonymous().get("/health/sending").status() == 503);
                assertThat(service.anonymous()
                                .get("/health/ready")
                                .expect(200)
                                .response()
                                .body())
                        .contains("stalled");
                service.anonymous().get("/health/live").expect(200);

                database.execute("drop function refuse cascade");
                Eventually.until(() -> webhook.requests.toString().contains("no longer stalled"));
                Eventually.until(() -> worker.get("/health/live").status() == 200);
            }
        }
    }

    @Test
    void health_fails_while_a_claim_is_blocked_and_recovers_afterwards() throws Exception {
        Sql database = Sql.sampleDatabase();
        database.execute("select outbox_enqueue('ann@mail.example', 'Welcome', 'Hello')");

        assertHealthFollowsBlock(database, "exclusive", "%read_at%");
    }

    @Test
    void health_fails_while_an_idle_poll_is_blocked_and_recovers_afterwards() throws Exception {
        assertHealthFollowsBlock(Sql.sampleDatabase(), "access exclusive", "%transaction_isolation%");
    }

    /** Cuts the network while a query of the dispatcher is waiting for a table lock. */
    private static void assertHealthFollowsBlock(Sql database, String lockMode, String query)
            throws IOException, SQLException {
        try (Connection connection = DriverManager.getConnection(database.url());
                Statement locks = connection.createStatement();
                SilentProxy network = new SilentProxy(database.url())) {
            connection.setAutoCommit(false);
            locks.execute("select from email_outbox for update"); // a due email stays due
            try (TestService service = new TestService(network.url(), 4)) {
                locks.execute("lock table email_outbox in " + lockMode + " mode");
                Eventually.until(() -> database.count("pg_stat_activity where datname = current_database()"
                                + " and wait_event_type = 'Lock' and query ilike '" + query + "'")
                        > 0);
                network.silence();
                connection.rollback();
                for (int status : List.of(503, 200)) {
                    Eventually.within(
                            Duration.ofSeconds(90),
                            () -> service.anonymous().get("/health/live").status() == status);
                }
            }
        }
    }
}
