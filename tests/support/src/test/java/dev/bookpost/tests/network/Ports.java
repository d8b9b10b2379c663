package dev.bookpost.tests.network;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.util.stream.IntStream;

/**
 * Ports for servers that a test starts later, or restarts. The system could give one of its ephemeral ports to any other
 * socket meanwhile, so these lie below that range. Each JVM reserves a block by listening on its first port.
 */
public final class Ports {

    private static final int FIRST = 12_000;
    private static final int BLOCKS = 32;
    private static final int BLOCK_SIZE = 250;
    private static final ServerSocket RESERVATION =
            listenOnAny(IntStream.range(0, BLOCKS).map(block -> FIRST + block * BLOCK_SIZE));

    private static int last = RESERVATION.getLocalPort();

    private Ports() {}

    /** Returns a free port that no other test has been given. */
    public static synchronized int next() {
        try (ServerSocket socket = listenOnAny(IntStream.range(last + 1, RESERVATION.getLocalPort() + BLOCK_SIZE))) {
            last = socket.getLocalPort();
            return last;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static ServerSocket listenOnAny(IntStream ports) {
        IOException failure = null;
        for (int port : ports.toArray()) {
            try {
                return new ServerSocket(port, 1, InetAddress.getLoopbackAddress());
            } catch (IOException inUse) {
                failure = inUse;
            }
        }
        throw new IllegalStateException("No port is left for the tests", failure);
    }
}
