package dev.bookpost.bootstrap;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.bookpost.http.outbox.console.Console;
import dev.bookpost.tests.Eventually;
import dev.bookpost.tests.jdbc.Sql;
import dev.bookpost.tests.network.Ports;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.util.Base64;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** {@code serve} with a password for the console of another application's outbox. */
class ConsolePasswordTest {

    private static final String PASSWORD = "--console-password=correct-horse-battery";
    private static final String SCHEMA = "--outbox-schema=bookpost";
    private static final String LOGIN =
            "Basic " + Base64.getEncoder().encodeToString("operator:correct-horse-battery".getBytes(UTF_8));

    private static Settings parse(String arguments) throws IOException {
        TestInboxTest.Serve command = new TestInboxTest.Serve();
        Main.parser(command, SettingsSource.read(Map.of())).parseArgs(arguments.split(" "));
        return command.settings;
    }

    @ParameterizedTest
    @CsvSource({
        PASSWORD + ", needs BOOKPOST_OUTBOX_SCHEMA",
        SCHEMA + " --console-password=fifteen-letters, at least 16 characters",
        SCHEMA + " --console-read-only, need BOOKPOST_CONSOLE_PASSWORD",
        SCHEMA + " " + PASSWORD + " --admin-email=ann@shop.example, not both"
    })
    void a_setting_that_cannot_work_is_an_error(String arguments, String message) throws IOException {
        assertThat(parse(arguments).faults()).anyMatch(error -> error.contains(message));
    }

    @Test
    @Tag("slow")
    void it_serves_the_console_and_creates_no_booking_tables() throws IOException {
        Sql database = Sql.emptyDatabase();
        Settings settings =
                parse("--db-url=%s %s %s --http-port=0 --mail-url=capture://default --mail-from=a@shop.example"
                        .formatted(database.url(), SCHEMA, PASSWORD));
        assertThat(settings.check()).isTrue();

        try (Bookpost service = new Bookpost(settings, null);
                HttpClient http = HttpClient.newHttpClient()) {
            Visitor stranger = new Visitor(http, service.httpPort(), "Bearer none");
            Visitor operator = new Visitor(http, service.httpPort(), LOGIN);
            String id = database.value("select bookpost.outbox_enqueue('ann@mail.example', 'code-4711', 'code-4711')");
            Eventually.until(
                    () -> operator.send("GET", "/console/inbox", "").body().contains("ann@mail.example"));

            assertThat(new Console().routes()).allSatisfy(route -> {
                String path = "/console" + route.path().replace("{id}", id).replace("{number}", "1");
                assertThat(stranger.send(route.method(), path, "").statusCode())
                        .isEqualTo(route.path().isEmpty() ? 307 : 401);
                assertThat(operator.send("GET", path, "").body()).doesNotContain("code-4711");
            });
            assertThat(operator.send("GET", "/console/inbox", "").body())
                    .contains("BOOKPOST_CONSOLE_SHOW_CONTENTS=true");
            assertThat(operator.send("POST", "/console", "do=pause").statusCode())
                    .isEqualTo(303);
            assertThat(operator.send("GET", "/console", "").body()).contains("value=\"resume\"");
            assertThat(operator.send("POST", "/console/relay", "to=ann@mail.example")
                            .statusCode())
                    .isEqualTo(200);
            assertThat(stranger.send("GET", "/", "").headers().firstValue("Location"))
                    .contains("./console");
            assertThat(stranger.send("GET", "/health/live", "").statusCode()).isEqualTo(200);
            assertThat(stranger.send("POST", "/webhooks/ses", "").body()).contains("problem:not-found");
            assertThat(operator.send("GET", "/sign-in", "").statusCode()).isEqualTo(404);
            assertThat(operator.send("GET", "/api/outbox", "").statusCode()).isEqualTo(404);
        }
        assertThat(database.value(
                        "select string_agg(tablename, ' ') from pg_tables where schemaname in ('bookpost', 'public')"))
                .contains("email_outbox")
                .doesNotContain("member", "booking");
    }

    @ParameterizedTest
    @Tag("slow")
    @CsvSource({"capture://default, 200", "smtp://127.0.0.1:%d, 403"})
    void the_sample_password_works_only_while_all_emails_are_captured(String mailUrl, int status) throws IOException {
        Settings settings = parse(
                "--db-url=%s %s --console-password=only-for-development --http-port=0 --roles=http --mail-url=%s --mail-from=a@shop.example"
                        .formatted(Sql.emptyDatabase().url(), SCHEMA, mailUrl.formatted(Ports.next())));
        assertThat(settings.check()).isTrue();
        String login = "Basic " + Base64.getEncoder().encodeToString("operator:only-for-development".getBytes(UTF_8));

        try (Bookpost service = new Bookpost(settings, null);
                HttpClient http = HttpClient.newHttpClient()) {
            assertThat(new Visitor(http, service.httpPort(), login)
                            .send("GET", "/console/", "")
                            .statusCode())
                    .isEqualTo(status);
        }
    }

    private record Visitor(HttpClient http, int port, String authorization) {
        HttpResponse<String> send(String method, String path, String form) {
            HttpRequest request = HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + port + path))
                    .header("Authorization", authorization)
                    .header("Content-Type", "application/x-www-form-urlencoded")
                    .method(method, HttpRequest.BodyPublishers.ofString(form))
                    .build();
            return http.sendAsync(request, HttpResponse.BodyHandlers.ofString()).join();
        }
    }
}
