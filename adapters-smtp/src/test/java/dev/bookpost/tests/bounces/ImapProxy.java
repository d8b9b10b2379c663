package dev.bookpost.tests.bounces;

import static java.nio.charset.StandardCharsets.US_ASCII;

import dev.bookpost.tests.network.ServerSockets;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;

/** Stands in front of an IMAP server on loopback, and fails the commands that match a pattern. */
final class ImapProxy implements AutoCloseable {

    enum Failure {
        REFUSE,
        DISCONNECT
    }

    private final ServerSocket listener = new ServerSocket(0, 10, InetAddress.getLoopbackAddress());
    private volatile String pattern = "";
    private volatile Failure failure = Failure.REFUSE;

    ImapProxy(int serverPort) throws IOException {
        Thread.startVirtualThread(() -> {
            while (!listener.isClosed()) {
                serveOne(serverPort);
            }
        });
    }

    int port() {
        return listener.getLocalPort();
    }

    void fail(String commandPattern, Failure how) {
        pattern = commandPattern;
        failure = how;
    }

    private void serveOne(int serverPort) {
        try (Socket client = ServerSockets.acceptWhileOpen(listener);
                Socket server = new Socket(InetAddress.getLoopbackAddress(), serverPort)) {
            client.setTcpNoDelay(true);
            Thread.startVirtualThread(() -> copy(server, client));
            BufferedReader commands = new BufferedReader(new InputStreamReader(client.getInputStream(), US_ASCII));
            for (String line = commands.readLine(); line != null; line = commands.readLine()) {
                if (!line.matches(pattern)) {
                    server.getOutputStream().write((line + "\r\n").getBytes(US_ASCII));
                } else if (failure == Failure.REFUSE) {
                    client.getOutputStream().write((line.split(" ", 2)[0] + " NO Damaged\r\n").getBytes(US_ASCII));
                } else {
                    return;
                }
            }
        } catch (IOException disconnected) {
            // The next connection is served all the same.
        }
    }

    private static void copy(Socket from, Socket to) {
        try {
            from.getInputStream().transferTo(to.getOutputStream());
        } catch (IOException disconnected) {
            // There is nothing left to copy.
        }
    }

    @Override
    public void close() throws IOException {
        listener.close();
    }
}
