package dev.bookpost.tests.http;

import static org.assertj.core.api.Assertions.assertThat;

import dev.bookpost.domain.outbox.CaptureMode;
import dev.bookpost.http.server.DispatcherHealth;
import dev.bookpost.http.server.Monitoring;
import dev.bookpost.tests.Client;
import dev.bookpost.tests.network.Ports;
import io.micrometer.prometheusmetrics.PrometheusConfig;
import io.micrometer.prometheusmetrics.PrometheusMeterRegistry;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Test;

class LivenessTest {

    @Test
    void a_stalled_process_is_not_restarted_while_that_would_repeat_emails() throws Exception {
        AtomicBoolean hasUnwrittenResults = new AtomicBoolean(true);
        AtomicBoolean isStalled = new AtomicBoolean(true);
        int port = Ports.next();
        AutoCloseable server = new Monitoring(
                        () -> true,
                        new PrometheusMeterRegistry(PrometheusConfig.DEFAULT),
                        new DispatcherHealth(
                                () -> false,
                                isStalled::get,
                                hasUnwrittenResults::get,
                                false,
                                CaptureMode.OFF,
                                () -> 40))
                .serve("127.0.0.1", port);
        try (server) {
            Client probe = new Client("http://127.0.0.1:" + port, null);
            probe.get("/health/live").expect(200);
            probe.get("/health/sending").expect(503);

            hasUnwrittenResults.set(false);
            probe.get("/health/live").expect(503);

            isStalled.set(false);
            assertThat(probe.get("/health/sending")
                            .expect(200)
                            .json()
                            .at("/parts/delayedEmails")
                            .asText())
                    .as("delayed emails are only a detail")
                    .isEqualTo("40");
        }
    }
}
