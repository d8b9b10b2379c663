package dev.bookpost.bench;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.BufferedInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.util.List;
import org.jspecify.annotations.NullMarked;

/** A minimal keep-alive client. The load generator shares the cores with the service, so it must cost little. */
@NullMarked
final class HttpConnection implements AutoCloseable {

    private final Socket socket;
    private final InputStream in;
    private String location = "";

    HttpConnection(int port) throws IOException {
        socket = new Socket(InetAddress.getLoopbackAddress(), port);
        socket.setTcpNoDelay(true);
        socket.setSoTimeout(60_000);
        in = new BufferedInputStream(socket.getInputStream());
    }

    /** Sends a request as the member with this number, reads the whole response and returns its status. */
    int send(int member, String methodAndPath, String json) throws IOException {
        return send(List.of("Authorization: Bearer " + member, "Cookie: session=" + member), methodAndPath, json);
    }

    int send(List<String> headers, String methodAndPath, String json) throws IOException {
        String request = methodAndPath + " HTTP/1.1\r\nHost: localhost\r\n" + String.join("\r\n", headers)
                + "\r\nContent-Type: application/json\r\nContent-Length: " + json.length() + "\r\n\r\n" + json;
        socket.getOutputStream().write(request.getBytes(UTF_8));
        int status = Integer.parseInt(readLine().substring(9, 12));
        int length = -1;
        boolean hasRetryAfter = false;
        for (String header = readLine(); !header.isEmpty(); header = readLine()) {
            hasRetryAfter |= header.startsWith("Retry-After:");
            if (header.startsWith("Location: ")) {
                location = header.substring("Location: ".length());
            }
            if (header.startsWith("Content-Length: ")) {
                length = Integer.parseInt(header.substring("Content-Length: ".length()));
            }
        }
        BenchRun.check(hasRetryAfter || (status != 429 && status != 503), "Retry-After is missing");
        if (length >= 0) {
            in.skipNBytes(length);
        } else {
            skipChunks();
        }
        return status;
    }

    /** Returns the latest {@code Location} header. */
    String location() {
        return location;
    }

    private void skipChunks() throws IOException {
        int size;
        do {
            size = Integer.parseInt(readLine(), 16);
            in.skipNBytes(size + 2L);
        } while (size > 0);
    }

    private String readLine() throws IOException {
        in.mark(8_192);
        byte[] ahead = new byte[512];
        int filled = 0;
        while (filled < ahead.length) {
            int read = in.read(ahead, filled, ahead.length - filled);
            if (read < 0) {
                break;
            }
            filled += read;
            String text = new String(ahead, 0, filled, StandardCharsets.ISO_8859_1);
            int end = text.indexOf("\r\n");
            if (end >= 0) {
                in.reset();
                in.skipNBytes(end + 2L);
                return text.substring(0, end);
            }
        }
        throw new EOFException("The response is incomplete, or has a very long header");
    }

    @Override
    public void close() throws IOException {
        socket.close();
    }
}
