package dev.bookpost.providers.outbox.api;

import static java.util.Objects.requireNonNullElse;

import dev.bookpost.domain.outbox.providers.Proxies;
import dev.bookpost.domain.outbox.runtime.Causes;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.net.ConnectException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.ByteBuffer;
import java.nio.channels.UnresolvedAddressException;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Flow;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import javax.net.ssl.SSLException;
import org.jspecify.annotations.NullMarked;

/**
 * One request with a deadline. Exceptions do not tell whether a request was sent, so this watches its body instead: the
 * client asks for it only once the connection, the proxy's tunnel and TLS are established. The body is given out once,
 * and never after the deadline.
 */
@NullMarked
public final class HttpExchange {

    private static final long CHECK_EVERY_MILLIS = 100;
    private static final int PROXY_AUTHENTICATION_REQUIRED = 407;

    private enum Stage {
        CONNECTING,
        SENDING,
        ABANDONED
    }

    private final HttpClient client;
    private final Proxies proxies;
    private final long deadline;
    private final Duration finalReplyTimeout;
    private final BooleanSupplier mayKeepWaiting;
    private final AtomicReference<Stage> stage = new AtomicReference<>(Stage.CONNECTING);
    private volatile long sendingSince;

    HttpExchange(
            HttpClient client,
            Proxies proxies,
            Duration timeLimit,
            Duration finalReplyTimeout,
            BooleanSupplier mayKeepWaiting) {
        this.client = client;
        this.proxies = proxies;
        this.deadline = System.nanoTime() + timeLimit.toNanos();
        this.finalReplyTimeout = finalReplyTimeout;
        this.mayKeepWaiting = mayKeepWaiting;
    }

    long nanosLeft() {
        return deadline - System.nanoTime();
    }

    /** Returns whether the server may have received the body of a POST. */
    boolean mayHaveArrived() {
        return stage.get() == Stage.SENDING;
    }

    public HttpReply get(URI uri) throws IOException {
        return run(HttpRequest.newBuilder(uri), uri);
    }

    HttpReply post(URI uri, Map<String, String> headers, long length, Supplier<InputStream> body) throws IOException {
        Flow.Publisher<ByteBuffer> once = subscriber -> {
            sendingSince = System.nanoTime();
            boolean isFirst = stage.compareAndSet(Stage.CONNECTING, Stage.SENDING);
            // The client reports a missing stream as a failure of the request.
            HttpRequest.BodyPublishers.ofInputStream(() -> isFirst ? body.get() : null)
                    .subscribe(subscriber);
        };
        HttpRequest.Builder request =
                HttpRequest.newBuilder(uri).POST(HttpRequest.BodyPublishers.fromPublisher(once, length));
        headers.forEach(request::header);
        return run(request, uri);
    }

    private HttpReply run(HttpRequest.Builder request, URI uri) throws IOException {
        proxies.authorizationFor(uri).ifPresent(login -> request.header("Proxy-Authorization", login));
        LimitedBody body = new LimitedBody();
        Future<HttpResponse<byte[]>> pending = client.sendAsync(request.build(), head -> body);
        try {
            HttpResponse<byte[]> response = await(pending);
            if (response.statusCode() == PROXY_AUTHENTICATION_REQUIRED) {
                stage.set(Stage.ABANDONED);
                throw failure(
                        uri,
                        "the proxy requires a login. Put it in HTTPS_PROXY, and start Java with"
                                + " -Djdk.http.auth.tunneling.disabledSchemes=");
            }
            return new HttpReply(
                    response.statusCode(), response.headers(), requireNonNullElse(response.body(), new byte[0]));
        } catch (ExecutionException | TimeoutException e) {
            throw failure(uri, explain(e));
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw failure(uri, "interrupted");
        } finally {
            stage.compareAndSet(Stage.CONNECTING, Stage.ABANDONED);
            pending.cancel(true); // closes the connection unless the reply is complete
        }
    }

    private <T> T await(Future<T> pending) throws ExecutionException, InterruptedException, TimeoutException {
        while (true) {
            try {
                return pending.get(CHECK_EVERY_MILLIS, TimeUnit.MILLISECONDS);
            } catch (TimeoutException e) {
                if (nanosLeft() <= 0 && !mayWaitForReply()) {
                    throw e;
                }
            }
        }
    }

    private boolean mayWaitForReply() {
        return mayHaveArrived()
                && System.nanoTime() - sendingSince < finalReplyTimeout.toNanos()
                && mayKeepWaiting.getAsBoolean();
    }

    private IOException failure(URI uri, String why) {
        return new IOException(proxies.describeRoute(uri) + ": " + why);
    }

    /** For operators. Many of the client's exceptions have no message. */
    private static String explain(Throwable failure) {
        String why = "the connection failed";
        for (Throwable cause : Causes.of(failure)) {
            switch (cause) {
                case TimeoutException timeout -> {
                    return "timed out";
                }
                case UnresolvedAddressException unknown -> {
                    return "the host name cannot be resolved";
                }
                case SSLException tls -> {
                    return "TLS failed: " + tls.getMessage();
                }
                case EOFException closed -> why = "the connection was closed";
                case ConnectException refused -> why = requireNonNullElse(refused.getMessage(), "connection refused");
                case IOException other -> why = requireNonNullElse(other.getMessage(), why);
                default -> {}
            }
        }
        return why;
    }
}
