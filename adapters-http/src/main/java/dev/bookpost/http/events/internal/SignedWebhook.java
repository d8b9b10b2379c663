package dev.bookpost.http.events.internal;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.json.JsonMapper;
import dev.bookpost.domain.events.internal.StudioEvent;
import dev.bookpost.domain.events.internal.WebhookEndpoint;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.security.GeneralSecurityException;
import java.time.Clock;
import java.time.Duration;
import java.util.Base64;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;
import javax.net.ssl.SSLException;
import org.jspecify.annotations.NullMarked;

/** Posts events with the headers of the Standard Webhooks specification. It follows no redirect, and logs nothing. */
@NullMarked
public final class SignedWebhook implements WebhookEndpoint, AutoCloseable {

    private static final String ALGORITHM = "HmacSHA256";
    private static final JsonMapper JSON = new JsonMapper();

    private final HttpClient http = HttpClient.newBuilder()
            .version(HttpClient.Version.HTTP_1_1)
            .followRedirects(HttpClient.Redirect.NEVER)
            .build();
    private final URI url;
    private final SecretKeySpec key;
    private final Duration timeout;
    private final Clock clock;

    public SignedWebhook(URI url, byte[] key, Duration timeout, Clock clock) {
        this.url = url;
        this.key = new SecretKeySpec(key, ALGORITHM);
        this.timeout = timeout;
        this.clock = clock;
    }

    @Override
    public WebhookEndpoint.Result post(StudioEvent event) throws InterruptedException {
        Future<HttpResponse<Void>> response = http.sendAsync(request(event), HttpResponse.BodyHandlers.discarding());
        try {
            // The request's own timeout would not cover a body that never ends.
            return new WebhookEndpoint.Result(String.valueOf(
                    response.get(timeout.toMillis(), TimeUnit.MILLISECONDS).statusCode()));
        } catch (TimeoutException e) {
            return WebhookEndpoint.Result.TIMED_OUT;
        } catch (ExecutionException e) {
            return e.getCause() instanceof SSLException
                    ? WebhookEndpoint.Result.TLS_FAILED
                    : WebhookEndpoint.Result.UNREACHABLE;
        } finally {
            if (!response.isDone()) {
                response.cancel(true);
            }
        }
    }

    private HttpRequest request(StudioEvent event) {
        String body = JSON.valueToTree(EventJson.of(event)).toString();
        String timestamp = String.valueOf(clock.instant().getEpochSecond());
        return HttpRequest.newBuilder(url)
                .header("Content-Type", "application/json")
                .header("User-Agent", "Bookpost")
                .header("webhook-id", event.id().toString())
                .header("webhook-timestamp", timestamp)
                .header("webhook-signature", "v1," + sign(event.id() + "." + timestamp + "." + body))
                .POST(HttpRequest.BodyPublishers.ofString(body))
                .build();
    }

    private String sign(String content) {
        try {
            Mac mac = Mac.getInstance(ALGORITHM);
            mac.init(key);
            return Base64.getEncoder().encodeToString(mac.doFinal(content.getBytes(UTF_8)));
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("Every JDK has " + ALGORITHM, e);
        }
    }

    @Override
    public void close() {
        http.shutdownNow();
    }
}
