package dev.bookpost.http.outbox;

import com.fasterxml.jackson.databind.json.JsonMapper;
import dev.bookpost.domain.outbox.AlertChannel;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.jspecify.annotations.NullMarked;

/** Posts alerts as {@code {"text": "..."}}, which Slack and compatible services accept. The URL is never logged. */
@NullMarked
public final class WebhookAlertChannel implements AlertChannel {

    private static final Duration TIMEOUT = Duration.ofSeconds(10);
    private static final JsonMapper JSON = new JsonMapper();

    private final URI url;
    private final String consoleUrl;

    public WebhookAlertChannel(URI url, String consoleUrl) {
        this.url = url;
        this.consoleUrl = consoleUrl;
    }

    @Override
    public void post(String message) throws IOException {
        String body = JSON.writeValueAsString(Map.of("text", ("Bookpost: " + message + "\n" + consoleUrl).strip()));
        int status = send(HttpRequest.newBuilder(url)
                .timeout(TIMEOUT)
                .header("Content-Type", "application/json")
                .POST(HttpRequest.BodyPublishers.ofString(body))
                .build());
        if (status / 100 != 2) {
            throw new IOException("the webhook answered with HTTP " + status);
        }
    }

    /** Alerts are rare, so each has a client of its own, whose threads end with it. */
    private int send(HttpRequest request) throws IOException {
        HttpClient http = HttpClient.newBuilder()
                .version(HttpClient.Version.HTTP_1_1)
                .connectTimeout(TIMEOUT)
                .build();
        try {
            Future<HttpResponse<InputStream>> pending =
                    http.sendAsync(request, HttpResponse.BodyHandlers.ofInputStream());
            // The request's own timeout depends on the client's thread, which may die meanwhile.
            HttpResponse<InputStream> response = pending.get(2 * TIMEOUT.toSeconds(), TimeUnit.SECONDS);
            response.body().close(); // the timeout does not cover reading it
            return response.statusCode();
        } catch (ExecutionException | TimeoutException e) {
            throw new IOException("could not reach " + url.getHost(), e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IOException("interrupted", e);
        } finally {
            http.shutdownNow();
        }
    }
}
