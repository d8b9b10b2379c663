package dev.bookpost.tests.http;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.contentOf;

import dev.bookpost.bootstrap.Cli;
import dev.bookpost.tests.Client;
import dev.bookpost.tests.Eventually;
import dev.bookpost.tests.TestDatabase;
import dev.bookpost.tests.network.Ports;
import dev.bookpost.tests.providers.StandIn;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Bodies that arrive before a login, in the heap that the packaged service gets on a machine with 512 MB. */
@Tag("full")
@Tag("load")
class UploadHeapTest {
    private static final String JSON = "application/json";

    private final StandIn ses = StandIn.of("ses");
    private int port;
    private Process service;

    @TempDir
    Path directory;

    @BeforeEach
    void start() throws IOException {
        port = Ports.next();
        ProcessBuilder command = Cli.process("154m", "serve", "--db-url", TestDatabase.create("upload_heap_" + port));
        command.command().add(1, "-XX:+ExitOnOutOfMemoryError");
        command.environment().put("BOOKPOST_SECRET_KEY", "a key for tests, long enough to be accepted");
        command.environment()
                .putAll(Map.of(
                        "BOOKPOST_HTTP_PORT",
                        String.valueOf(port),
                        "BOOKPOST_PUBLIC_URL",
                        "http://127.0.0.1:" + port,
                        "BOOKPOST_MAIL_URL",
                        ses.url(),
                        "BOOKPOST_MAIL_FROM",
                        "hello@shop.example",
                        "BOOKPOST_SECRET_KEY",
                        "a key for tests, long enough to be accepted",
                        "BOOKPOST_THROTTLE_FACTOR",
                        "100"));
        service = command.redirectOutput(directory.resolve("log").toFile()).start();
        Eventually.within(Duration.ofMinutes(2), () -> !service.isAlive() || log().contains("Listening"));
        assertThat(log()).contains("Listening");
    }

    @AfterEach
    void stop() {
        service.destroyForcibly().onExit().join();
        ses.close();
    }

    private String log() {
        return contentOf(directory.resolve("log").toFile());
    }

    /** Sends a webhook and an API request, and returns their statuses. */
    private List<Integer> probe() {
        String url = "http://127.0.0.1:" + port;
        assertThat(service.isAlive()).as(this::log).isTrue();
        StandIn.Email email = new StandIn.Email("id", "ann@mail.example", "");
        int webhook = ses.event(StandIn.Event.DELIVERED, email).postTo(url);
        int api = new Client(url, null).get("/api/resources").status();
        return List.of(webhook, api);
    }

    private void assertServes() {
        assertThat(probe()).as(this::log).containsOnly(200);
    }

    /**
     * A page reads the database before it reads its form, so hundreds that arrive at once can briefly overload the
     * service. It must recover before the server's 30-second timeout ends the remaining uploads.
     */
    private void assertServesAfterOverload() {
        Eventually.within(Duration.ofSeconds(20), () -> {
            List<Integer> statuses = probe();
            assertThat(statuses).as(this::log).isSubsetOf(200, 503);
            return !statuses.contains(503);
        });
    }

    private void upload(int count, String path, String type, String body, int usualStatus) throws IOException {
        try (LateUploads uploads = new LateUploads(port, count, path, type, body)) {
            if (type.equals(JSON)) {
                assertServes();
            } else {
                assertServesAfterOverload();
            }
            assertThat(uploads.finish()).as(this::log).isSubsetOf(usualStatus, 503, LateUploads.RESET);
        }
        assertServes();
    }

    @Test
    void webhooks_fit() throws IOException {
        upload(180, "/webhooks/ses", JSON, "x".repeat(1_000_000), 401);
        upload(8, "/webhooks/ses", JSON, "[" + "{},".repeat(340_000) + "{}]", 401);
        upload(180, "/webhooks/ses", JSON, "{\"Message\": \"" + "x".repeat(1_000_000) + "\"}", 401);
    }

    @Test
    void forms_and_json_fit() throws IOException {
        String fields = IntStream.range(0, 15_000)
                .mapToObj(i -> Integer.toString(i, 36))
                .collect(Collectors.joining("&"));
        upload(900, "/sign-in", "application/x-www-form-urlencoded", fields, 401);
        upload(1_500, "/api/sessions", JSON, "x".repeat(65_000), 400);
        String parts = "--a\r\nContent-Disposition: form-data; name=\"a\"\r\n\r\n" + "x".repeat(200_000) + "\r\n--a--";
        upload(900, "/sign-in", "multipart/form-data; boundary=a", parts, 401);
    }

    /** Jackson keeps the field names that it has read for later documents. */
    @Test
    void long_field_names_are_not_kept() throws IOException {
        for (String path : new String[] {"/api/sessions", "/webhooks/ses"}) {
            for (int i = 0; i < 2_500; i++) {
                String body = "{\"" + i + "x".repeat(45_000) + "\": 1}";
                try (LateUploads upload = new LateUploads(port, 1, path, JSON, body)) {
                    assertThat(upload.finish()).as(this::log).isSubsetOf(400, 401);
                }
            }
        }
        assertServes();
    }
}
