package dev.bookpost.tests.network;

import java.io.IOException;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.SocketException;

/** Lets a mock server stop answering as soon as it is closed. */
public final class ServerSockets {

    private ServerSockets() {}

    /** Accepts a connection. Plain {@code accept} can still return one that was made just after the server was closed. */
    public static Socket acceptWhileOpen(ServerSocket server) throws IOException {
        Socket client = server.accept();
        if (server.isClosed()) {
            client.close();
            throw new SocketException("Socket closed");
        }
        return client;
    }
}
