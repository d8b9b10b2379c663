package dev.bookpost.providers.outbox.api;

import dev.bookpost.domain.outbox.providers.Proxies;
import dev.bookpost.domain.outbox.runtime.LiveHttpClient;
import java.net.http.HttpClient;
import java.time.Duration;
import java.util.function.BooleanSupplier;
import javax.net.ssl.SSLContext;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** The JDK's HTTP client, with proxies and time limits. It keeps connections open, and follows no redirects. */
@NullMarked
public final class HttpTransport implements AutoCloseable {

    /** Unlike SMTP, HTTP does not notice a dead connection before the email is sent on it. */
    private static final Duration LONGEST_WAIT = Duration.ofMinutes(1);

    private final Proxies proxies;
    private final Duration deadline;
    private final Duration finalReplyTimeout;
    private final LiveHttpClient client;

    /** Without a TLS context, the JVM's default is used. */
    public HttpTransport(Proxies proxies, @Nullable SSLContext tls, Duration deadline, Duration finalReplyTimeout) {
        this.proxies = proxies;
        this.deadline = deadline;
        this.finalReplyTimeout = finalReplyTimeout.compareTo(LONGEST_WAIT) < 0 ? finalReplyTimeout : LONGEST_WAIT;
        HttpClient.Builder builder = HttpClient.newBuilder()
                .version(HttpClient.Version.HTTP_1_1) // with HTTP/2, one broken connection makes every send uncertain
                .followRedirects(HttpClient.Redirect.NEVER)
                .connectTimeout(deadline)
                .proxy(proxies);
        client = new LiveHttpClient(tls == null ? builder : builder.sslContext(tls));
    }

    /** Starts the clock for one request. */
    public HttpExchange begin(BooleanSupplier mayKeepWaiting) {
        return new HttpExchange(client.get(), proxies, deadline, finalReplyTimeout, mayKeepWaiting);
    }

    @Override
    public void close() {
        client.close();
    }
}
