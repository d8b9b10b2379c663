package dev.bookpost.tests.jdbc;

import dev.bookpost.tests.network.ServerSockets;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;

/** A TCP proxy whose open connections can go silent, as they do when a firewall forgets them. */
public final class SilentProxy implements AutoCloseable {

    private static final String SYNC = "S\0\0\0\4";

    private final ServerSocket server = new ServerSocket(0, 50, InetAddress.getLoopbackAddress());
    private final List<Socket> sockets = new CopyOnWriteArrayList<>();
    private final AtomicInteger generation = new AtomicInteger();
    private final AtomicInteger requests = new AtomicInteger();
    private final URI target;

    public SilentProxy(String jdbcUrl) throws IOException {
        target = URI.create(jdbcUrl.substring("jdbc:".length()));
        Thread.startVirtualThread(this::accept);
    }

    public String url() {
        return "jdbc:" + target.toString().replace(target.getRawAuthority(), "localhost:" + server.getLocalPort());
    }

    /** Drops all further traffic on the connections that are open now. New connections work. */
    public void silence() {
        generation.incrementAndGet();
    }

    /** Returns how many Sync messages clients have sent. The driver waits for a reply after each. */
    int requests() {
        return requests.get();
    }

    private void accept() {
        while (!server.isClosed()) {
            try {
                Socket client = ServerSockets.acceptWhileOpen(server);
                sockets.add(client);
                Socket database = new Socket(target.getHost(), target.getPort());
                sockets.add(database);
                int opened = generation.get();
                Thread.startVirtualThread(() -> forward(client, database, opened, requests));
                Thread.startVirtualThread(() -> forward(database, client, opened, new AtomicInteger()));
            } catch (IOException e) {
                // The proxy was closed, or the database is down.
            }
        }
    }

    private void forward(Socket from, Socket to, int opened, AtomicInteger syncs) {
        byte[] buffer = new byte[16_384];
        try {
            to.setTcpNoDelay(true);
            InputStream in = from.getInputStream();
            for (int length = in.read(buffer); length >= 0; length = in.read(buffer)) {
                if (opened == generation.get()) {
                    syncs.addAndGet(
                            new String(buffer, 0, length, StandardCharsets.ISO_8859_1).split(SYNC, -1).length - 1);
                    to.getOutputStream().write(buffer, 0, length);
                }
            }
            if (opened == generation.get()) {
                to.close();
            }
        } catch (IOException e) {
            // One side has closed the connection.
        }
    }

    @Override
    public void close() throws IOException {
        server.close();
        for (Socket socket : sockets) {
            socket.close();
        }
    }
}
