package dev.bookpost.bench;

import java.util.Arrays;
import static java.nio.charset.StandardCharsets.US_ASCII;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.time.Duration;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Collectors;

/** A relay that accepts every mail and forgets it. It offers pipelining, as most do. */
final class Sink {

    private static final String GO_ON = "354 go on";

    private final ServerSocket server = new ServerSocket(0, 0, InetAddress.getLoopbackAddress());
    private final ExecutorService threads = Executors.newCachedThreadPool(Thread.ofPlatform().daemon().factory());
    private final AtomicInteger accepted = new AtomicInteger();
    private volatile Duration latency = Duration.ZERO;
    private volatile long firstAcceptedAt;
    private volatile long lastAcceptedAt;

    Sink() throws IOException {
        threads.submit(() -> {
            while (true) {
                Socket client = server.accept();
                threads.submit(() -> serve(client));
            }
        });
    }

    /** Sets how long it takes to accept one email. */
    void setLatency(Duration latency) {
        this.latency = latency;
    }

    int port() {
        return server.getLocalPort();
    }

    /** Waits for so many mails, and returns when the last was accepted, on the clock of {@link System#nanoTime}. */
    long await(int mails) throws InterruptedException {
        long start = System.nanoTime();
        while (accepted.get() < mails) {
            if (System.nanoTime() - Math.max(start, lastAcceptedAt) > TimeUnit.MINUTES.toNanos(1)) {
                throw new IllegalStateException("Only " + accepted + " of " + mails + " emails arrived");
            }
            Thread.sleep(5);
        }
        accepted.addAndGet(-mails);
        return lastAcceptedAt;
    }

    long firstAcceptedAt() {
        return firstAcceptedAt;
    }

    /** Returns how many emails arrived that nobody has waited for. */
    int surplus() {
        return accepted.get();
    }

    private Void serve(Socket client) throws IOException {
        client.setTcpNoDelay(true);
        byte[] received = new byte[1 << 16];
        int size = 0;
        boolean mail = false;
        answer(client, "220 sink");
        for (int read; (read = client.getInputStream().read(received, size, received.length - size)) > 0; ) {
            size += read;
            if (size == received.length) {
                received = Arrays.copyOf(received, 2 * size);
            }
            String end = new String(received, Math.max(0, size - 5), Math.min(5, size), US_ASCII);
            if (end.endsWith(mail ? "\r\n.\r\n" : "\r\n")) {
                if (mail) {
                    LockSupport.parkNanos(latency.toNanos());
                    lastAcceptedAt = System.nanoTime();
                    if (accepted.incrementAndGet() == 1) {
                        firstAcceptedAt = lastAcceptedAt;
                    }
                }
                String replies = mail ? "250 accepted" : repliesTo(new String(received, 0, size, US_ASCII));
                mail = replies.endsWith(GO_ON);
                answer(client, replies);
                size = 0;
            }
        }
        return null;
    }

    private static String repliesTo(String commands) {
        return commands.lines()
                .map(command -> command.startsWith("EHLO") ? "250-sink\r\n250 PIPELINING"
                        : command.equals("DATA") ? GO_ON : "250 ok")
                .collect(Collectors.joining("\r\n"));
    }

    private static void answer(Socket client, String line) throws IOException {
        client.getOutputStream().write((line + "\r\n").getBytes(US_ASCII));
    }
}
