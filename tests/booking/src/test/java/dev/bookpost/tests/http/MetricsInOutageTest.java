package dev.bookpost.tests.http;

import static org.assertj.core.api.Assertions.assertThat;

import dev.bookpost.bootstrap.Settings;
import dev.bookpost.tests.Client;
import dev.bookpost.tests.Eventually;
import dev.bookpost.tests.jdbc.SilentProxy;
import dev.bookpost.tests.jdbc.Sql;
import dev.bookpost.tests.jdbc.TestService;
import dev.bookpost.tests.network.Ports;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.URI;
import java.util.Set;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("slow")
class MetricsInOutageTest {
    private static final String DEAD = "bookpost_outbox_mails{state=\"dead\"} ";

    private final int port = Ports.next();
    private final Client monitor = new Client("http://127.0.0.1:" + port, null);

    @Test
    void the_services_metrics_answer_while_the_database_is_silent_and_then_stopped() throws IOException {
        SilentProxy network = new SilentProxy(Sql.sampleDatabase().url());
        TestService service = new TestService(network.url(), 4, settings -> {
            settings.roles = Set.of(Settings.ProcessRole.HTTP);
            settings.managementPort = port;
        });
        try (service) {
            Eventually.until(() -> metrics().contains(DEAD + "0"));

            network.close();
            ServerSocket silent = listenInPlaceOf(network);
            try (silent) {
                Eventually.until(() -> metrics().contains("jvm_memory_used_bytes") && isStillReading());
            }

            Eventually.until(() -> metrics().contains(DEAD + "NaN"));
            assertThat(metrics()).contains("jvm_memory_used_bytes", "bookpost_dispatcher_stalled 0");
            monitor.get("/health/live").expect(200);
        }
    }

    /** Listens on the closed proxy's port, once that is free. The system then accepts connections, and nobody answers them. */
    private static ServerSocket listenInPlaceOf(SilentProxy closed) {
        int databasePort = URI.create(closed.url().substring("jdbc:".length())).getPort();
        AtomicReference<ServerSocket> server = new AtomicReference<>();
        Eventually.until(() -> {
            try {
                server.set(new ServerSocket(databasePort, 50, InetAddress.getLoopbackAddress()));
                return true;
            } catch (IOException stillInUse) {
                return false;
            }
        });
        return server.get();
    }

    private String metrics() {
        return monitor.get("/metrics").expect(200).response().body();
    }

    /** Whether the scrape has been answered before its read has ended. */
    private static boolean isStillReading() {
        return Thread.getAllStackTraces().keySet().stream()
                .anyMatch(thread -> thread.getName().equals("outbox-monitoring"));
    }
}
