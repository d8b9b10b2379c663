package dev.bookpost.bench;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.stream.Collectors;
import org.jspecify.annotations.NullMarked;

/** Connections that repeat a request as fast as they can, for a fixed time or a fixed number of times. */
@NullMarked
final class Load {

    interface Call {
        int send(HttpConnection http, int connection) throws IOException;
    }

    private record Response(int status, double millis) {}

    private final Queue<Response> responses = new ConcurrentLinkedQueue<>();
    private final List<Future<?>> clients = new ArrayList<>();
    private final long begin = System.nanoTime();
    private double seconds;

    /** Starts at once. */
    Load(int port, int connections, long millis, Call call) {
        this(List.of(port), connections, 1, millis, call);
    }

    /** Spreads the connections over the ports. Each stops once it has sent this many requests and the time is up. */
    Load(List<Integer> ports, int connections, int requests, long millis, Call call) {
        for (int i = 0; i < connections; i++) {
            int connection = i;
            FutureTask<Integer> client = new FutureTask<>(() -> {
                try (HttpConnection http = new HttpConnection(ports.get(connection % ports.size()))) {
                    for (int sent = 0; sent < requests || System.nanoTime() - begin < millis * 1_000_000; sent++) {
                        long start = System.nanoTime();
                        responses.add(new Response(call.send(http, connection), (System.nanoTime() - start) / 1e6));
                    }
                }
                return connection;
            });
            clients.add(client);
            Thread.ofPlatform().daemon().start(client);
        }
    }

    /** Waits for the end, and fails if any response had another status. */
    Load await(Integer... expected) throws ExecutionException, InterruptedException {
        for (Future<?> client : clients) {
            client.get();
        }
        seconds = (System.nanoTime() - begin) / 1e9;
        Set<Integer> seen = responses.stream().map(Response::status).collect(Collectors.toSet());
        BenchRun.check(Set.of(expected).containsAll(seen), "Unexpected HTTP status among " + seen);
        return this;
    }

    List<Double> millis(int status) {
        return responses.stream()
                .filter(response -> response.status() == status)
                .map(Response::millis)
                .toList();
    }

    double medianMillis(int status) {
        return BenchRun.median(millis(status));
    }

    double seconds() {
        return seconds;
    }

    double perSecond(int status) {
        return millis(status).size() / seconds;
    }
}
