package dev.bookpost.tests.events;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.bookpost.tests.network.ServerSockets;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.UncheckedIOException;
import java.io.Writer;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.URI;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import javax.net.ServerSocketFactory;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLSocket;

/** Gives every request on loopback the same bytes, even invalid HTTP. As a proxy, it ends the tunnel itself and connects to nothing. */
final class CannedServer implements AutoCloseable {

    /** The first line of each request. */
    final List<String> requests = new CopyOnWriteArrayList<>();

    private final ServerSocket server;
    private final String response;
    private final SSLContext tunnel;

    CannedServer(String response) throws IOException {
        this(ServerSocketFactory.getDefault(), 0, response, null);
    }

    CannedServer(ServerSocketFactory sockets, int port, String response, SSLContext tunnel) throws IOException {
        server = sockets.createServerSocket(port, 50, InetAddress.getLoopbackAddress());
        this.response = "HTTP/1.1 "
                + response.replaceFirst("\n", "\nConnection: close\n").replace("\n", "\r\n");
        this.tunnel = tunnel;
        Thread.ofPlatform().daemon().start(() -> {
            while (!server.isClosed()) {
                try (Socket client = ServerSockets.acceptWhileOpen(server)) {
                    answer(client);
                } catch (IOException | UncheckedIOException closed) { // either side has finished
                }
            }
        });
    }

    URI url() {
        return URI.create("http://127.0.0.1:" + server.getLocalPort());
    }

    private void answer(Socket client) throws IOException {
        BufferedReader in = new BufferedReader(new InputStreamReader(client.getInputStream(), UTF_8));
        in.lines().takeWhile(line -> !line.isEmpty()).toList().stream().limit(1).forEach(requests::add);
        if (tunnel != null && !(client instanceof SSLSocket)) {
            client.getOutputStream().write("HTTP/1.1 200 OK\r\n\r\n".getBytes(UTF_8));
            answer(tunnel.getSocketFactory().createSocket(client, null, true));
        } else {
            client.getOutputStream().write(response.getBytes(UTF_8));
            in.transferTo(Writer.nullWriter());
        }
    }

    @Override
    public void close() throws IOException {
        server.close();
    }
}
