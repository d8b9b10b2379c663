package dev.bookpost.http.outbox.webhook;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpServer;
import dev.bookpost.application.outbox.alerts.AlertPoster;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.time.InstantSource;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.slf4j.LoggerFactory;

@Tag("slow")
class AlertWebhookTest {
    @Test
    void a_webhook_that_answers_after_twelve_seconds_gets_one_copy() throws IOException {
        AtomicInteger copies = new AtomicInteger();
        HttpServer server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.createContext("/", exchange -> {
            try (exchange) {
                copies.incrementAndGet();
                exchange.sendResponseHeaders(
                        new CompletableFuture<Integer>()
                                .completeOnTimeout(200, 12, TimeUnit.SECONDS)
                                .join(),
                        -1);
            }
        });
        server.start();
        try {
            URI url = URI.create("http://127.0.0.1:" + server.getAddress().getPort());
            AlertPoster poster = new AlertPoster(new AlertWebhook(url, ""), InstantSource.system());

            assertThat(poster.post("Report", LoggerFactory.getLogger(getClass())))
                    .as("delivered, and so never offered again")
                    .isTrue();
            assertThat(copies).hasValue(1);
        } finally {
            server.stop(0);
        }
    }
}
