package dev.bookpost.tests.delivery;

import static org.assertj.core.api.Assertions.assertThat;

import com.zaxxer.hikari.HikariDataSource;
import dev.bookpost.bootstrap.Bookpost;
import dev.bookpost.bootstrap.Inbox;
import dev.bookpost.bootstrap.Settings;
import dev.bookpost.tests.Client;
import dev.bookpost.tests.Eventually;
import dev.bookpost.tests.Program;
import dev.bookpost.tests.TestDatabase;
import dev.bookpost.tests.database.SilentProxy;
import dev.bookpost.tests.database.Sql;
import dev.bookpost.tests.database.TestService;
import java.io.IOException;
import java.net.ServerSocket;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import org.jooq.SQLDialect;
import org.jooq.impl.DSL;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("full")
class StuckDispatcherTest {

    @Test
    void a_stall_fails_a_sending_process_and_alerts_but_leaves_bookings_online() throws IOException {
        Sql database = Sql.sampleDatabase();
        database.execute("create function refuse() returns trigger language plpgsql as 'begin raise disk_full; end'");
        database.execute("create trigger refuse before update on email_outbox execute function refuse()");
        int port;
        try (ServerSocket free = new ServerSocket(0)) {
            port = free.getLocalPort();
        }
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
                Eventually.within(
                        Duration.ofSeconds(90),
                        () -> webhook.requests.toString().contains("no progress"));
                worker.get("/health/live").expect(503);
                assertThat(worker.get("/metrics").response().body()).contains("bookpost_dispatcher_stalled 1");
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
                worker.get("/health/live").expect(200);
            }
        }
    }

    @Test
    void health_fails_while_the_dispatcher_is_blocked_and_recovers_afterwards() throws IOException {
        String url = TestDatabase.create("stuck");
        try (HikariDataSource pool = TestDatabase.pool(url);
                SilentProxy network = new SilentProxy(url);
                TestService service = new TestService(network.url(), 4)) {
            DSL.using(pool, SQLDialect.POSTGRES).transaction(tx -> {
                tx.dsl().execute("lock table email_outbox in exclusive mode");
                Eventually.until(() -> tx.dsl()
                        .fetch("select 1 from pg_locks where not granted and mode = 'RowShareLock'")
                        .isNotEmpty());
                network.silence(); // in the middle of a claim
            });
            for (int status : List.of(503, 200)) {
                Eventually.within(
                        Duration.ofSeconds(90),
                        () -> service.anonymous().get("/health/live").status() == status);
            }
        }
    }
}
