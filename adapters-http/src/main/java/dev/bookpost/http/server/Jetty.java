package dev.bookpost.http.server;

import io.javalin.config.JavalinConfig;
import java.time.Duration;
import org.eclipse.jetty.http.HttpHeader;
import org.eclipse.jetty.io.Content;
import org.eclipse.jetty.server.NetworkConnectionLimit;
import org.eclipse.jetty.server.Server;
import org.eclipse.jetty.server.handler.QoSHandler;

/** Keeps what strangers send, and how much of it, within what a process can bear. */
final class Jetty {

    private static final int MOST_CONNECTIONS = 2_000;
    private static final int MOST_REQUESTS_AT_ONCE = 1_000; // also those whose senders are slow
    private static final int MOST_REQUESTS_WAITING = 1_000;
    private static final Duration LONGEST_WAIT = Duration.ofSeconds(10);
    private static final int MAX_HEAD_BYTES = 8 * 1024;
    private static final Duration STOP_TIMEOUT = Duration.ofSeconds(10);

    private Jetty() {}

    static void configure(JavalinConfig config) {
        config.startup.showJavalinBanner = false;
        config.concurrency.useVirtualThreads = true;
        config.jetty.modifyHttpConfiguration(http -> {
            http.setRequestHeaderSize(MAX_HEAD_BYTES);
            http.setSendServerVersion(false);
        });
        config.jetty.modifyServer(Jetty::limitRequests);
    }

    private static void limitRequests(Server server) {
        QoSHandler requests = new QoSHandler(new Uploads(MOST_REQUESTS_AT_ONCE / 2));
        requests.setMaxRequestCount(MOST_REQUESTS_AT_ONCE);
        requests.setMaxSuspendedRequestCount(MOST_REQUESTS_WAITING);
        requests.setMaxSuspend(LONGEST_WAIT);
        server.setHandler(requests);
        server.addBean(new NetworkConnectionLimit(MOST_CONNECTIONS, server));
        server.setStopTimeout(STOP_TIMEOUT.toMillis());
        // What never reaches a route: broken request lines, headers that are too long, too many requests.
        server.setErrorHandler((request, response, callback) -> {
            response.getHeaders().put(HttpHeader.CONNECTION, "close");
            response.getHeaders().put(HttpHeader.RETRY_AFTER, LONGEST_WAIT.toSeconds());
            Content.Sink.write(response, true, "", callback);
            return true;
        });
    }
}
