package dev.bookpost.tests.operations;

import static org.assertj.core.api.Assertions.assertThat;

import dev.bookpost.db.LocalPostgres;
import dev.bookpost.outbox.JdbcMailOutbox;
import dev.bookpost.outbox.MailOutbox;
import dev.bookpost.outbox.OutboxConsole;
import dev.bookpost.tests.Eventually;
import dev.bookpost.tests.jdbc.Jdbc;
import dev.bookpost.tests.outbox.FakeGateway;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import javax.sql.DataSource;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** PostgreSQL's commits hang while a synchronous replica is missing. That is a setting of the server, so this test has its own. */
@Tag("full")
@Tag("crashes")
class MissingReplicaTest {

    @Test
    void an_idle_outbox_says_that_writes_hang_until_they_work_again() throws IOException {
        List<String> alerts = new CopyOnWriteArrayList<>();
        try (LocalPostgres server = LocalPostgres.temporary("synchronous_commit=on")) {
            DataSource database = server.dataSource("postgres");
            try (JdbcMailOutbox outbox = MailOutbox.builder(database)
                    .from("hello@shop.example")
                    .gateway(new FakeGateway())
                    .alerts(alerts::add)
                    .build()) {
                ConsoleClient console = new ConsoleClient(() -> OutboxConsole.builder(outbox));
                outbox.start();
                Eventually.until(() -> console.page("/").contains("Sending normally"));

                waitForReplicas(database, "missing");
                try {
                    Eventually.until(() -> console.page("/").contains("Writes to the database hang"));
                    // The alert is posted once the hang has lasted 30 seconds.
                    Eventually.within(Duration.ofSeconds(90), () -> !alerts.isEmpty());
                    assertThat(console.page("/")).doesNotContain("Sending normally", "No dispatcher");
                } finally {
                    waitForReplicas(database, "");
                }

                Eventually.until(() -> console.page("/").contains("Sending normally"));
                Eventually.until(() -> alerts.size() > 1);
                assertThat(alerts)
                        .satisfiesExactly(
                                first -> assertThat(first).contains("writes to the database hang"),
                                second -> assertThat(second).contains("accepts writes again"));
            }
        }
    }

    private static void waitForReplicas(DataSource database, String names) {
        Jdbc.query(database, "alter system set synchronous_standby_names = '" + names + "'");
        Jdbc.query(database, "select pg_reload_conf()");
    }
}
