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
import org.jspecify.annotations.NullMarked;

/** Posts alerts as {@code {"text": "..."}}, which Slack and compatible services accept. The URL is never logged. */
@NullMarked
public final class WebhookAlertChannel implements AlertChannel {

    private static final Duration TIMEOUT = Duration.ofSeconds(10);
    private static final JsonMapper JSON = new JsonMapper();

    private final HttpClient http = HttpClient.newBuilder()
            .version(HttpClient.Version.HTTP_1_1)
            .connectTimeout(TIMEOUT)
            .build();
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

    private int send(HttpRequest request) throws IOException {
        try {
            HttpResponse<InputStream> response = http.send(request, HttpResponse.BodyHandlers.ofInputStream());
            response.body().close(); // the timeout does not cover reading it
            return response.statusCode();
        } catch (IOException e) {
            throw new IOException("could not reach " + url.getHost(), e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IOException("interrupted", e);
        }
    }
}
