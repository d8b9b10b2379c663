package dev.bookpost.tests.store;

import static org.assertj.core.api.Assertions.assertThat;

import dev.bookpost.testkit.InMemoryMailOutbox;
import dev.bookpost.testkit.RecordingGateway;
import dev.bookpost.tests.install.Shell;
import dev.bookpost.tests.jdbc.MysqlServer;
import dev.bookpost.tests.jdbc.Sql;
import dev.bookpost.tests.providers.StandIn;
import dev.bookpost.tests.smtp.MockProvider;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Map;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Runs {@link LargestEmailApplication} in the smallest heap that allows each limit. */
@Tag("full")
@Tag("limits")
class LargestEmailTest {

    @TempDir
    Path folder;

    @AutoClose
    private final MockProvider server = new MockProvider();

    private String smtp() {
        return "smtp://127.0.0.1:" + server.port() + "?security=none";
    }

    private String run(int limit, String database, String provider) throws IOException, InterruptedException {
        return new Shell(folder, Map.of())
                .run(
                        System.getProperty("java.home") + "/bin/java",
                        "-Xmx" + 20 * limit + "m",
                        "-XX:+UseG1GC",
                        "-XX:+ExitOnOutOfMemoryError",
                        "-cp",
                        System.getProperty("java.class.path"),
                        LargestEmailApplication.class.getName(),
                        database,
                        provider,
                        String.valueOf(limit))
                .expect(0);
    }

    @ParameterizedTest
    @CsvSource({"10, Raise -Xmx", "25, Send a link"})
    void over_smtp(int limit, String advice) throws IOException, InterruptedException {
        assertThat(run(limit, Sql.emptyDatabase().url(), smtp())).contains(advice);
        assertThat(server.accepted)
                .map(sent -> sent.source().length())
                .hasSize(3)
                .allMatch(bytes -> bytes > (limit << 20) - 1_000);
    }

    @ParameterizedTest
    @ValueSource(strings = {"ses", "resend"})
    void through_an_api(String name) throws IOException, InterruptedException {
        try (StandIn provider = StandIn.of(name)) {
            provider.keepsRequests = false;
            run(25, Sql.emptyDatabase().url(), provider.url());
        }
    }

    @Test
    void captured() throws IOException, InterruptedException {
        run(25, Sql.emptyDatabase().url(), "capture://default");
    }

    @ParameterizedTest
    @EnumSource
    void on_mysql(MysqlServer.Product product) throws IOException, InterruptedException {
        try (MysqlServer database = new MysqlServer(product)) {
            database.query("set global max_allowed_packet = " + (64 << 20));
            run(25, database.createDatabase(), smtp());
        }
    }

    @Test
    void a_custom_gateway_can_read_it() {
        RecordingGateway gateway = new RecordingGateway();
        InMemoryMailOutbox outbox = new InMemoryMailOutbox(gateway, Instant.EPOCH);
        outbox.enqueue(
                null,
                StoreFixture.welcome(StoreFixture.ANN).attach("report.pdf", "application/pdf", new byte[18 << 20]));

        assertThat(outbox.sendDue()).isOne();
    }

    @Test
    void on_h2() throws IOException, InterruptedException {
        run(25, "jdbc:h2:" + folder.resolve("shop"), smtp());
    }
}
