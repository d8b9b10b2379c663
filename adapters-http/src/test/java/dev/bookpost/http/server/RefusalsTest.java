package dev.bookpost.http.server;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;

import dev.bookpost.tests.http.LogRecorder;
import io.javalin.Javalin;
import jakarta.servlet.MultipartConfigElement;
import jakarta.servlet.ServletException;
import java.io.EOFException;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.file.AccessDeniedException;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RefusalsTest {

    private static final List<Exception> OUR_FAILURES = List.of(
            new IOException("No space left on device"),
            new EOFException("Our own file is truncated"),
            new ServletException(new AccessDeniedException("/var/tmp/upload")));

    private static final Javalin SERVER = Javalin.create(config -> {
                Jetty.configure(config);
                config.jetty.modifyHttpConfiguration(http -> http.addCustomizer((request, headers) -> {
                    if (request.getLength() > 3) { // the body will be late
                        request.getConnectionMetaData()
                                .getConnection()
                                .getEndPoint()
                                .setIdleTimeout(200);
                    }
                    return request;
                }));
                new Refusals(null).addTo(config.routes);
                config.routes.get("/api/fail/{index}", ctx -> {
                    throw OUR_FAILURES.get(Integer.parseInt(ctx.pathParam("index")));
                });
                config.routes.get("/api/type", ctx -> Json.read("{}".getBytes(US_ASCII), Runnable.class));
                config.routes.post("/api/body", ctx -> ctx.result(ctx.bodyAsBytes()));
                config.routes.post("/api/parts", ctx -> {
                    ctx.attribute("org.eclipse.jetty.multipartConfig", new MultipartConfigElement(""));
                    ctx.req().getParts();
                });
            })
            .start("127.0.0.1", 0);

    private final LogRecorder log = new LogRecorder(Refusals.class.getName());

    @AfterEach
    void stopRecording() {
        log.close();
    }

    @AfterAll
    static void stop() {
        SERVER.stop();
    }

    @Test
    void our_own_input_and_output_errors_are_logged_internal_errors() throws IOException {
        for (int i = 0; i < OUR_FAILURES.size(); i++) {
            assertThat(statusOf("GET /api/fail/" + i, 0, false)).isEqualTo(500);
            assertThat(log.events.get(i).getThrowableProxy().getMessage())
                    .isEqualTo(OUR_FAILURES.get(i).getMessage());
        }
    }

    @Test
    void a_type_that_cannot_be_read_from_json_is_our_bug() throws IOException {
        assertThat(statusOf("GET /api/type", 0, false)).isEqualTo(500);
        assertThat(log.events).hasSize(1);
    }

    @ParameterizedTest
    @CsvSource({"body,  100, false, 408", "parts, 100, false, 408", "body,  100, true,  408", "parts, 3, false, 400"})
    void a_body_that_is_late_or_malformed_is_the_clients_error(String path, int length, boolean ends, int status)
            throws IOException {
        assertThat(statusOf("POST /api/" + path, length, ends)).isEqualTo(status);
        assertThat(log.events).isEmpty();
    }

    /** Announces a body of the given length, and sends at most three bytes of it. */
    private static int statusOf(String request, int length, boolean ends) throws IOException {
        try (Socket socket = new Socket(InetAddress.getLoopbackAddress(), SERVER.port())) {
            String head = request + " HTTP/1.1\r\nHost: localhost\r\nContent-Length: " + length
                    + "\r\nContent-Type: multipart/form-data; boundary=a\r\n\r\n";
            socket.getOutputStream().write((head + (length > 0 ? "--a" : "")).getBytes(US_ASCII));
            if (ends) {
                socket.shutdownOutput();
            }
            String statusLine = new String(socket.getInputStream().readNBytes(12), US_ASCII);
            return Integer.parseInt(statusLine.substring("HTTP/1.1 ".length()));
        }
    }
}
