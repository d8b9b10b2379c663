package dev.bookpost.http.outbox.webhook;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.bookpost.application.outbox.alerts.SlowRetryException;
import dev.bookpost.domain.outbox.AlertChannel;
import dev.bookpost.domain.outbox.Reply;
import dev.bookpost.domain.outbox.health.AlertText;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.Objects;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.stream.Stream;

/**
 * Posts alerts to a chat service. The URL is a secret, so no answer or error contains more of it than the host.
 *
 * <p>The service has 25 seconds to answer. A slower one may show the same alert again for each retry.
 */
public final class AlertWebhook implements AlertChannel {
    private static final Duration TIME_TO_CONNECT = Duration.ofSeconds(10);

    /** Just below the 30 seconds for which other processes leave an alert to this one. */
    private static final Duration TIME_TO_ANSWER = Duration.ofSeconds(25);

    private static final Duration TIME_FOR_BODY = Duration.ofSeconds(2);
    private static final int MAX_TEXT_LENGTH = 1_899;
    private static final int MAX_ANSWER_BYTES = 4_096;
    private static final int SHORTEST_SECRET = 6;

    private final URI url;
    private final String consoleUrl;

    /** Takes the link that ends each message, which may be empty. */
    public AlertWebhook(URI url, String consoleUrl) {
        this.url = url;
        this.consoleUrl = consoleUrl;
    }

    @Override
    public void post(String message) throws IOException {
        postForAnswer(message);
    }

    @Override
    public boolean redactsErrors() {
        return true;
    }

    @Override
    public String postForAnswer(String message) throws IOException {
        String text = ("Bookpost: " + AlertText.inert(message) + "\n" + consoleUrl).strip();
        HttpRequest.Builder request = HttpRequest.newBuilder()
                .header("Content-Type", "application/json")
                .POST(HttpRequest.BodyPublishers.ofString(
                        AlertBodies.of(url, AlertText.shorten(text, MAX_TEXT_LENGTH))));
        HttpClient.Builder http = HttpClient.newBuilder().connectTimeout(TIME_TO_CONNECT);
        // Alerts are rare, so each has a client of its own, whose threads end with it.
        try (WebhookClient client = new WebhookClient(url, http, WebhookClient.configuredProxies(), TIME_TO_CONNECT)) {
            return answerIn(client.send(request, HttpResponse.BodyHandlers.ofInputStream(), TIME_TO_ANSWER));
        } catch (TimeoutException e) {
            throw new SlowRetryException(
                    "the webhook did not answer within " + TIME_TO_ANSWER.toSeconds() + " seconds");
        } catch (ExecutionException e) {
            if (WebhookClient.is204WithBody(e)) {
                return "HTTP 204";
            }
            throw new IOException("could not reach " + url.getHost(), e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IOException("interrupted", e);
        }
    }

    private String answerIn(HttpResponse<InputStream> response) throws IOException, InterruptedException {
        int status = response.statusCode();
        // A proxy's request for a login comes without a body.
        String body = response.body() == null ? "" : startOf(response.body());
        String answer = new Reply(status, "HTTP " + status + " " + withoutSecrets(body)).text();
        if (status / 100 == 2) {
            return answer;
        }
        String error = "the webhook answered with " + answer;
        throw status >= 500 ? new IOException(error) : new SlowRetryException(error);
    }

    /** Returns an empty string if the body is slow or broken, because the status alone decides. */
    private static String startOf(InputStream body) throws IOException, InterruptedException {
        FutureTask<byte[]> read = new FutureTask<>(() -> body.readNBytes(MAX_ANSWER_BYTES));
        try (body) {
            Thread.ofPlatform().daemon().name("outbox-alerts").start(read);
            return new String(read.get(TIME_FOR_BODY.toSeconds(), TimeUnit.SECONDS), UTF_8);
        } catch (ExecutionException | TimeoutException e) {
            return "";
        } finally {
            read.cancel(true);
        }
    }

    /** An error page often quotes the path that was requested. */
    private String withoutSecrets(String body) {
        return Stream.of(url.getRawPath(), url.getPath(), url.getRawQuery(), url.getQuery())
                .filter(Objects::nonNull)
                .flatMap(part -> Stream.of(part.split("[/&=:]", -1)))
                .filter(part -> part.length() >= SHORTEST_SECRET)
                .reduce(body, (text, secret) -> text.replace(secret, "..."));
    }
}
