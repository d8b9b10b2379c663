package dev.bookpost.bench;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.time.Duration;
import java.util.Arrays;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.NullMarked;

/** A proxy on loopback that delays every byte as a long network path would, and counts round trips. */
@NullMarked
final class DelayedLink implements AutoCloseable {

    private static final ThreadFactory DAEMONS = Thread.ofPlatform().daemon().factory();

    private final ServerSocket server = new ServerSocket(0, 0, InetAddress.getLoopbackAddress());
    private final ExecutorService readers = Executors.newCachedThreadPool(DAEMONS);
    private final ScheduledExecutorService writer = Executors.newSingleThreadScheduledExecutor(DAEMONS);
    private final AtomicInteger roundTrips = new AtomicInteger();
    private final Duration oneWay;

    DelayedLink(int targetPort, Duration roundTrip) throws IOException {
        oneWay = roundTrip.dividedBy(2);
        inBackground(() -> {
            while (true) {
                connect(server.accept(), new Socket(InetAddress.getLoopbackAddress(), targetPort));
            }
        });
    }

    int port() {
        return server.getLocalPort();
    }

    /** Returns how often, since the last call, the server has answered something that a client had sent. */
    int takeRoundTrips() {
        return roundTrips.getAndSet(0);
    }

    private void connect(Socket client, Socket target) {
        AtomicBoolean isAsked = new AtomicBoolean(true); // connecting asks for the greeting
        inBackground(() -> forward(client, target, () -> isAsked.set(true)));
        inBackground(() -> forward(target, client, () -> roundTrips.addAndGet(isAsked.getAndSet(false) ? 1 : 0)));
    }

    private boolean forward(Socket from, Socket to, Runnable onData) throws IOException {
        to.setTcpNoDelay(true);
        byte[] buffer = new byte[1 << 16];
        try {
            for (int read; (read = from.getInputStream().read(buffer)) > 0; ) {
                onData.run();
                byte[] data = Arrays.copyOf(buffer, read);
                later(() -> to.getOutputStream().write(data));
            }
            return true;
        } finally {
            later(to::close);
        }
    }

    private interface Write {
        void run() throws IOException;
    }

    @SuppressWarnings("FutureReturnValueIgnored") // A failure means that one side has closed its connection.
    private void later(Write write) {
        writer.schedule(
                () -> {
                    write.run();
                    return true;
                },
                oneWay.toNanos(),
                TimeUnit.NANOSECONDS);
    }

    @SuppressWarnings("FutureReturnValueIgnored") // A failure means that one side has closed its connection.
    private void inBackground(Callable<Boolean> task) {
        readers.submit(task);
    }

    @Override
    public void close() throws IOException {
        server.close();
    }
}
