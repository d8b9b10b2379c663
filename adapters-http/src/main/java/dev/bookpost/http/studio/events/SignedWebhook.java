package dev.bookpost.http.studio.events;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.json.JsonMapper;
import dev.bookpost.domain.outbox.providers.RetryAfter;
import dev.bookpost.domain.studio.events.StudioEvent;
import dev.bookpost.domain.studio.events.WebhookEndpoint;
import dev.bookpost.http.outbox.webhook.WebhookClient;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.security.GeneralSecurityException;
import java.time.Clock;
import java.time.Duration;
import java.util.Base64;
import java.util.concurrent.ExecutionException;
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

    private final WebhookClient client;
    private final SecretKeySpec key;
    private final Duration timeout;
    private final Clock clock;

    public SignedWebhook(URI url, byte[] key, Duration timeout, Clock clock) {
        client = new WebhookClient(
                url, HttpClient.newBuilder(), WebhookClient.configuredProxies(), timeout.dividedBy(3));
        this.key = new SecretKeySpec(key, ALGORITHM);
        this.timeout = timeout;
        this.clock = clock;
    }

    @Override
    public WebhookEndpoint.Result post(StudioEvent event) throws InterruptedException {
        try {
            HttpResponse<Void> response = client.send(request(event), HttpResponse.BodyHandlers.discarding(), timeout);
            return new WebhookEndpoint.Result(
                    String.valueOf(response.statusCode()), RetryAfter.of(response.headers()::firstValue));
        } catch (TimeoutException e) {
            return WebhookEndpoint.Result.TIMED_OUT;
        } catch (ExecutionException e) {
            if (WebhookClient.is204WithBody(e)) {
                return new WebhookEndpoint.Result("204");
            }
            return e.getCause() instanceof SSLException
                    ? WebhookEndpoint.Result.TLS_FAILED
                    : WebhookEndpoint.Result.UNREACHABLE;
        }
    }

    private HttpRequest.Builder request(StudioEvent event) {
        String body = JSON.valueToTree(EventJson.of(event)).toString();
        String timestamp = String.valueOf(clock.instant().getEpochSecond());
        return HttpRequest.newBuilder()
                .header("Content-Type", "application/json")
                .header("User-Agent", "Bookpost")
                .header("webhook-id", event.id().toString())
                .header("webhook-timestamp", timestamp)
                .header("webhook-signature", "v1," + sign(event.id() + "." + timestamp + "." + body))
                .POST(HttpRequest.BodyPublishers.ofString(body));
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
        client.close();
    }
}
