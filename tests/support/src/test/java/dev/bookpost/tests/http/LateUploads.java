package dev.bookpost.tests.http;

import static java.nio.charset.StandardCharsets.US_ASCII;

import dev.bookpost.tests.Eventually;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.net.SocketException;
import java.util.ArrayList;
import java.util.List;

/** Requests to a server on loopback that lack the last byte of their body. */
public final class LateUploads implements AutoCloseable {
    /** Stands for the status if the server closed the connection before its answer could be read. */
    public static final int RESET = 0;

    private final List<Socket> sockets = new ArrayList<>();

    public LateUploads(int port, int count, String path, String type, String body) throws IOException {
        byte[] request = ("POST " + path + " HTTP/1.1\r\nHost: localhost\r\nContent-Type: " + type
                        + "\r\nContent-Length: " + (body.length() + 1) + "\r\n\r\n" + body)
                .getBytes(US_ASCII);
        for (int i = 0; i < count; i++) {
            Socket socket = new Socket(InetAddress.getLoopbackAddress(), port);
            socket.setSoTimeout(120_000);
            sockets.add(socket);
            write(socket, request);
        }
    }

    private static void write(Socket socket, byte[] bytes) throws IOException {
        try {
            socket.getOutputStream().write(bytes);
        } catch (SocketException refused) {
            // The status shows it.
        }
    }

    /** Sends the last bytes, and returns the statuses in the order in which the requests were started. */
    public List<Integer> finish() throws IOException {
        for (Socket socket : sockets) {
            write(socket, new byte[] {' '});
        }
        List<Integer> statuses = new ArrayList<>();
        for (int i = 0; i < sockets.size(); i++) {
            statuses.add(statusOf(i));
        }
        return statuses;
    }

    /** Waits until the server has answered one of the incomplete requests. */
    public void awaitAnswer() {
        Eventually.until(() -> sockets.stream().anyMatch(LateUploads::isAnswered));
    }

    private static boolean isAnswered(Socket socket) {
        try {
            return socket.getInputStream().available() > 0;
        } catch (IOException e) {
            return true;
        }
    }

    private int statusOf(int index) throws IOException {
        try {
            String line = new String(sockets.get(index).getInputStream().readNBytes(12), US_ASCII);
            return line.isEmpty() ? RESET : Integer.parseInt(line.substring("HTTP/1.1 ".length()));
        } catch (SocketException e) {
            return RESET;
        }
    }

    @Override
    public void close() throws IOException {
        for (Socket socket : sockets) {
            socket.close();
        }
    }
}
