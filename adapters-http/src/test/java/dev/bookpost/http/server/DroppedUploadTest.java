package dev.bookpost.http.server;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.FutureTask;
import java.util.stream.Collectors;
import org.eclipse.jetty.server.Handler;
import org.eclipse.jetty.server.Request;
import org.eclipse.jetty.server.Response;
import org.eclipse.jetty.server.Server;
import org.eclipse.jetty.server.ServerConnector;
import org.eclipse.jetty.util.Callback;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The server has room for one arriving body, so each upload drops the one before it. */
class DroppedUploadTest {

    private final Server server = new Server(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0));
    private final CompletableFuture<Void> hasRead = new CompletableFuture<>();
    private final CompletableFuture<Void> mayAnswer = new CompletableFuture<>();

    /** What happens while a thread that is about to fail a request is descheduled. */
    private volatile Runnable beforeFailing = () -> {};

    @BeforeEach
    void start() throws Exception {
        Uploads uploads = new Uploads(1);
        uploads.setHandler(new Routes());
        server.setHandler(new Handler.Wrapper(uploads) {
            @Override
            public boolean handle(Request request, Response response, Callback callback) throws Exception {
                return super.handle(new SlowToFail(request), response, callback);
            }
        });
        server.start();
    }

    @AfterEach
    void stop() throws Exception {
        mayAnswer.complete(null);
        server.stop();
    }

    @Test
    void dropping_a_request_that_is_just_ending_affects_no_other() throws Exception {
        try (Socket first = connect();
                Socket second = connect()) {
            post(first, "/reads-one-byte", "a");
            hasRead.join();
            FutureTask<List<String>> ending = new FutureTask<>(() -> {
                first.getOutputStream().write('b');
                mayAnswer.complete(null);
                String own = responseHead(first);
                post(first, "/reads-nothing", "ab");
                return List.of(own, responseHead(first));
            });
            beforeFailing = ending;

            post(second, "/reads-all", "ab");

            assertThat(responseHead(second)).startsWith("HTTP/1.1 200");
            ending.run(); // unless it has run already
            assertThat(ending.get()).allMatch(head -> head.startsWith("HTTP/1.1 200"));
            post(first, "/reads-all", "ab");
            assertThat(responseHead(first)).startsWith("HTTP/1.1 200");
        }
    }

    @Test
    void a_dropped_request_stops_waiting_for_its_body_and_its_connection_is_not_offered_again() throws IOException {
        try (Socket first = connect();
                Socket second = connect()) {
            post(first, "/reads-all", "a");
            hasRead.join();

            post(second, "/reads-all", "ab");

            assertThat(responseHead(second)).startsWith("HTTP/1.1 200").doesNotContain("Connection: close");
            assertThat(responseHead(first)).startsWith("HTTP/1.1 503").contains("Connection: close");
        }
    }

    private Socket connect() throws IOException {
        ServerConnector connector = (ServerConnector) server.getConnectors()[0];
        connector.setIdleTimeout(0); // it would wake a reader too
        Socket socket = new Socket(InetAddress.getLoopbackAddress(), connector.getLocalPort());
        socket.setTcpNoDelay(true);
        socket.setSoTimeout(60_000);
        return socket;
    }

    /** The complete body has two bytes. */
    private static void post(Socket socket, String path, String body) throws IOException {
        String request = "POST " + path + " HTTP/1.1\r\nHost: localhost\r\nContent-Length: 2\r\n\r\n" + body;
        socket.getOutputStream().write(request.getBytes(US_ASCII));
    }

    private static String responseHead(Socket socket) throws IOException {
        return new BufferedReader(new InputStreamReader(socket.getInputStream(), US_ASCII))
                .lines()
                .takeWhile(line -> !line.isEmpty())
                .collect(Collectors.joining("\n"));
    }

    private final class SlowToFail extends Request.Wrapper {
        SlowToFail(Request request) {
            super(request);
        }

        @Override
        public void fail(Throwable failure) {
            beforeFailing.run();
            super.fail(failure);
        }
    }

    private final class Routes extends Handler.Abstract {
        @Override
        public boolean handle(Request request, Response response, Callback callback) throws IOException {
            String path = request.getHttpURI().getPath();
            InputStream body = Request.asInputStream(request);
            try {
                if (!path.equals("/reads-nothing")) {
                    assertThat(body.read()).isEqualTo('a');
                    hasRead.complete(null);
                }
                if (path.equals("/reads-all")) {
                    assertThat(body.readAllBytes()).containsExactly('b');
                } else {
                    mayAnswer.join();
                }
            } catch (Uploads.DroppedException e) {
                response.setStatus(503);
            }
            response.write(true, null, callback);
            return true;
        }
    }
}
