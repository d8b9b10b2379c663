package dev.bookpost.tests.providers;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.bookpost.tests.network.ServerSockets;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.URI;
import java.security.GeneralSecurityException;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Collectors;
import javax.net.ssl.SSLContext;

/** A proxy on loopback. It connects to nothing: it ends each tunnel's TLS itself, and passes the bytes to a stand-in. */
public final class TunnelProxy implements AutoCloseable {

    /** The head of each CONNECT request. */
    public final List<String> requests = new CopyOnWriteArrayList<>();

    /** The status line to answer with, or null to stay silent. */
    public volatile String status = "200 Connection established";

    private final ServerSocket server = new ServerSocket(0, 50, InetAddress.getLoopbackAddress());
    private final SSLContext tls = TestCertificate.SHARED.tls();
    private final int targetPort;

    public TunnelProxy(StandIn target) throws IOException, GeneralSecurityException {
        targetPort = URI.create(target.origin()).getPort();
        Thread.ofPlatform().daemon().start(() -> {
            try {
                while (true) {
                    Socket client = ServerSockets.acceptWhileOpen(server);
                    Thread.ofPlatform().daemon().start(() -> serve(client));
                }
            } catch (IOException closed) { // the test is over
            }
        });
    }

    public int port() {
        return server.getLocalPort();
    }

    /** Returns the stand-in's URL with an endpoint that only this proxy can reach. */
    public static String urlOf(StandIn standIn) {
        return standIn.url().replace(standIn.origin(), "https://" + TestCertificate.HOST);
    }

    private void serve(Socket client) {
        try (client) {
            requests.add(new BufferedReader(new InputStreamReader(client.getInputStream(), UTF_8))
                    .lines()
                    .takeWhile(line -> !line.isEmpty())
                    .collect(Collectors.joining("\n")));
            String answer = status;
            if (answer != null) {
                client.getOutputStream()
                        .write(("HTTP/1.1 " + answer + "\r\nContent-Length: 0\r\n\r\n").getBytes(UTF_8));
            }
            if (answer != null && answer.startsWith("200")) {
                tunnel(tls.getSocketFactory().createSocket(client, null, true));
            } else {
                client.getInputStream().transferTo(OutputStream.nullOutputStream());
            }
        } catch (IOException | UncheckedIOException closed) { // either side ended the connection
        }
    }

    private void tunnel(Socket client) throws IOException {
        try (Socket target = new Socket(InetAddress.getLoopbackAddress(), targetPort)) {
            Thread.ofPlatform().daemon().start(() -> {
                try (client) {
                    target.getInputStream().transferTo(client.getOutputStream());
                } catch (IOException closed) { // either side ended the connection
                }
            });
            client.getInputStream().transferTo(target.getOutputStream());
        }
    }

    @Override
    public void close() throws IOException {
        server.close();
    }
}
