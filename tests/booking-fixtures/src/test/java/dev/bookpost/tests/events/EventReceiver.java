package dev.bookpost.tests.events;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.standardwebhooks.Webhook;
import com.standardwebhooks.exceptions.WebhookVerificationException;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.util.Base64;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;

/** A site's webhook on loopback. It records the requests whose signature the Standard Webhooks library accepts. */
public final class EventReceiver implements AutoCloseable {
    static final byte[] KEY = "a key for tests, of 32 bytes ...".getBytes(UTF_8);
    public static final String SECRET = "whsec_" + Base64.getEncoder().encodeToString(KEY);

    public final List<JsonNode> events = new CopyOnWriteArrayList<>();
    volatile int status = 204;

    /** A request gets no answer until this is complete. */
    volatile CompletableFuture<Void> gate = CompletableFuture.completedFuture(null);

    private final Webhook verifier = new Webhook(SECRET);
    private final JsonMapper json = new JsonMapper();
    private final HttpServer server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);

    public EventReceiver() throws Exception {
        server.createContext("/", this::receive);
        server.start();
    }

    public URI url() {
        return URI.create("http://127.0.0.1:" + server.getAddress().getPort() + "/private-path");
    }

    private void receive(HttpExchange exchange) throws IOException {
        try (exchange) {
            String body = new String(exchange.getRequestBody().readAllBytes(), UTF_8);
            verifier.verify(body, exchange.getRequestHeaders());
            events.add(json.readTree(body));
            gate.join();
            exchange.getResponseHeaders().add("Location", url().toString());
            exchange.sendResponseHeaders(status, -1);
        } catch (WebhookVerificationException e) {
            throw new IOException(e);
        }
    }

    @Override
    public void close() {
        gate.complete(null);
        server.stop(0);
    }
}
