package dev.bookpost.http.outbox.webhook;

import static java.util.Objects.requireNonNull;

import dev.bookpost.domain.outbox.providers.Proxies;
import java.net.ConnectException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpConnectTimeoutException;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import javax.net.ssl.SSLHandshakeException;
import org.jspecify.annotations.Nullable;

/**
 * Posts to one webhook, and follows no redirect. It uses {@code HTTPS_PROXY} only if it cannot connect without it, because
 * a receiver on the local network may be missing from {@code NO_PROXY}. It then stays with the proxy until that fails.
 *
 * <p>It uses the same proxy settings as the providers.
 */
public final class WebhookClient implements AutoCloseable {

    private static final int PROXY_LOGIN_REQUIRED = 407;

    private final URI url;
    private final Proxies proxies;
    private final HttpClient direct;
    private final @Nullable HttpClient proxied;
    private volatile boolean prefersProxy;

    /** Takes the time after which a direct connection is given up, if there is a proxy to try. */
    public WebhookClient(URI url, HttpClient.Builder http, Proxies proxies, Duration timeToConnect) {
        this.url = url;
        this.proxies = proxies;
        boolean hasProxy = proxies.usesEnvironmentFor(url);
        http.version(HttpClient.Version.HTTP_1_1).followRedirects(HttpClient.Redirect.NEVER);
        direct = (hasProxy ? http.connectTimeout(timeToConnect) : http).build();
        proxied = hasProxy ? http.proxy(proxies).build() : null;
    }

    /** Returns this process's proxies. An unsupported {@code HTTPS_PROXY}, such as SOCKS, must not stop a direct webhook. */
    public static Proxies configuredProxies() {
        try {
            return Proxies.fromEnvironment();
        } catch (IllegalArgumentException unsupported) {
            return new Proxies(null, Map.of());
        }
    }

    /** Sends the request to the webhook's URL. The timeout covers both routes. */
    public <T> HttpResponse<T> send(HttpRequest.Builder request, HttpResponse.BodyHandler<T> body, Duration timeout)
            throws ExecutionException, InterruptedException, TimeoutException {
        long deadline = System.nanoTime() + timeout.toNanos();
        request.uri(url);
        if (!prefersProxy) {
            try {
                return await(direct.sendAsync(request.build(), body), deadline);
            } catch (ExecutionException e) {
                if (proxied == null || !failedToConnect(e)) {
                    throw e;
                }
            }
        }
        prefersProxy = false;
        proxies.authorizationFor(url).ifPresent(login -> request.header("Proxy-Authorization", login));
        HttpResponse<T> response = await(requireNonNull(proxied).sendAsync(request.build(), body), deadline);
        prefersProxy = response.statusCode() != PROXY_LOGIN_REQUIRED;
        return response;
    }

    /** A request's own timeout would not cover a body that never ends, and depends on the client's thread, which may die. */
    private static <T> T await(Future<T> response, long deadline)
            throws ExecutionException, InterruptedException, TimeoutException {
        try {
            return response.get(deadline - System.nanoTime(), TimeUnit.NANOSECONDS);
        } finally {
            if (!response.isDone()) {
                response.cancel(true);
            }
        }
    }

    /** Whether nothing was sent, so that another route cannot cause a duplicate. */
    private static boolean failedToConnect(ExecutionException failure) {
        return failure.getCause() instanceof ConnectException
                || failure.getCause() instanceof HttpConnectTimeoutException
                || failure.getCause() instanceof SSLHandshakeException;
    }

    /** Whether the receiver answered 204 with a body, as Django can. The JDK rejects that, and only its message tells why. */
    public static boolean is204WithBody(ExecutionException failure) {
        return String.valueOf(failure.getCause()).endsWith("unexpected content length header with 204 response");
    }

    @Override
    public void close() {
        direct.shutdownNow();
        if (proxied != null) {
            proxied.shutdownNow();
        }
    }
}
