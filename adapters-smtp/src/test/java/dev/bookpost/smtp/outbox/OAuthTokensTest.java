package dev.bookpost.smtp.outbox;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;

import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.function.IntSupplier;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class OAuthTokensTest {

    private final List<String> requests = new CopyOnWriteArrayList<>();
    private volatile IntSupplier status = () -> 200;
    private HttpServer endpoint;
    private OAuthTokens tokens;

    @BeforeEach
    void fetchTokenForAnHour() throws IOException {
        endpoint = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        endpoint.createContext("/", exchange -> {
            try (exchange) {
                requests.add(new String(exchange.getRequestBody().readAllBytes(), UTF_8));
                exchange.sendResponseHeaders(status.getAsInt(), 0);
                String body = "{\"access_token\": \"token-" + requests.size() + "\", \"expires_in\": 3600}";
                exchange.getResponseBody().write(body.getBytes(UTF_8));
            }
        });
        endpoint.start();
        tokens = OAuthTokens.refreshToken(
                URI.create("http://127.0.0.1:" + endpoint.getAddress().getPort()), "id", "", "refresh");
        tokenAtSecond(0);
    }

    @AfterEach
    void stopEndpoint() {
        endpoint.stop(0);
    }

    private String tokenAtSecond(int second) throws IOException {
        return tokens.get(System.nanoTime() + TimeUnit.MINUTES.toNanos(1), TimeUnit.SECONDS.toNanos(second));
    }

    @ParameterizedTest
    @ValueSource(ints = {400, 429, 503})
    void a_token_that_cannot_be_renewed_is_used_until_it_expires(int failure) throws IOException {
        status = () -> failure;
        assertThat(List.of(tokenAtSecond(3000), tokenAtSecond(3001))).containsOnly("token-1");
        assertThat(requests).hasSize(2);
        assertThat(tokenAtSecond(3599)).isEqualTo("token-1");
        assertThatIOException().isThrownBy(() -> tokenAtSecond(3600)).withMessageContaining("HTTP " + failure);
    }

    @Test
    void the_renewal_is_tried_again_before_the_token_expires() throws IOException {
        status = () -> requests.size() == 2 ? 503 : 200;
        assertThat(List.of(tokenAtSecond(3000), tokenAtSecond(3060))).containsExactly("token-1", "token-3");
    }

    @Test
    void a_token_that_the_mail_server_rejected_is_not_used_again() {
        status = () -> 503;
        tokens.invalidate();
        assertThatIOException().isThrownBy(() -> tokenAtSecond(1));
    }

    @Test
    void other_connections_do_not_wait_for_a_slow_renewal() throws Exception {
        CompletableFuture<Boolean> asked = new CompletableFuture<>();
        CompletableFuture<Integer> answer = new CompletableFuture<>();
        status = () -> {
            asked.complete(true);
            return answer.join();
        };
        FutureTask<String> renewal = new FutureTask<>(() -> tokenAtSecond(3000));
        Thread.ofVirtual().start(renewal);
        asked.join();
        try {
            assertThat(tokens.get(System.nanoTime(), TimeUnit.SECONDS.toNanos(3000)))
                    .isEqualTo("token-1");
        } finally {
            answer.complete(200);
        }
        assertThat(renewal.get()).isEqualTo("token-2");
    }

    @Test
    void a_client_without_a_secret_sends_none() {
        assertThat(requests.getFirst()).contains("client_id=id").doesNotContain("client_secret");
    }
}
