package dev.bookpost.domain.outbox.runtime;

import java.net.http.HttpClient;
import java.time.Duration;
import org.jspecify.annotations.NullMarked;

/** Replaces the JDK's HTTP client when its thread has died. Any error on that thread ends the client for good. */
@NullMarked
public final class LiveHttpClient implements AutoCloseable {

    private final HttpClient.Builder builder;
    private HttpClient client;
    private boolean closed;

    public LiveHttpClient(HttpClient.Builder builder) {
        this.builder = builder;
        client = builder.build();
    }

    /** Returns the client to use for one request. */
    public synchronized HttpClient get() {
        try {
            // Unlike isTerminated, this also sees a thread that died before it could clean up.
            if (!closed && client.awaitTermination(Duration.ZERO)) {
                client = builder.build();
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        return client;
    }

    @Override
    public synchronized void close() {
        closed = true;
        client.shutdownNow();
    }
}
