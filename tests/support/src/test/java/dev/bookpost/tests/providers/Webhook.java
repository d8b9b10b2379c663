package dev.bookpost.tests.providers;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;

/** A request that a provider makes to report an event. */
public record Webhook(String provider, Map<String, String> headers, String body) {

    private static final HttpClient CLIENT =
            HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();

    /** Looks up a header, ignoring case. */
    public String header(String name) {
        return headers.entrySet().stream()
                .filter(header -> header.getKey().equalsIgnoreCase(name))
                .map(Map.Entry::getValue)
                .findFirst()
                .orElse(null);
    }

    public byte[] bytes() {
        return body.getBytes(UTF_8);
    }

    public Webhook withBody(String other) {
        return new Webhook(provider, headers, other);
    }

    /** A null value removes the header. */
    public Webhook withHeader(String name, String value) {
        Map<String, String> changed = new HashMap<>(headers);
        changed.compute(name, (key, old) -> value);
        return new Webhook(provider, changed, body);
    }

    /** Posts it to {@code baseUrl/webhooks/PROVIDER}, and returns the status. */
    public int postTo(String baseUrl) {
        HttpRequest.Builder request = HttpRequest.newBuilder(URI.create(baseUrl + "/webhooks/" + provider))
                .timeout(Duration.ofSeconds(15))
                .POST(HttpRequest.BodyPublishers.ofByteArray(bytes()));
        headers.forEach(request::header);
        try {
            return CLIENT.send(request.build(), HttpResponse.BodyHandlers.discarding())
                    .statusCode();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException(e);
        }
    }
}
