package dev.bookpost.tests.spring.packaged;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.contentOf;

import dev.bookpost.tests.Eventually;
import dev.bookpost.tests.TestDatabase;
import dev.bookpost.tests.install.Shell;
import dev.bookpost.tests.network.Ports;
import dev.bookpost.tests.smtp.MockProvider;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Builds the Quarkus example against the published library, which runs its own test, and then runs its packaged jar. */
@Tag("full")
@Tag("setups")
class QuarkusExampleTest {
    private static final String PASSWORD = "correct horse battery";

    @AutoClose
    private final MockProvider server = new MockProvider();

    @AutoClose
    private final HttpClient http = HttpClient.newHttpClient();

    private final int port = Ports.next();
    private final int consolePort = Ports.next();

    @Test
    void it_sends_what_commits_serves_the_console_and_drains_at_shutdown() throws Exception {
        PublishedLibrary.create();
        Path target = PublishedLibrary.build(
                Shell.PROJECT.resolve("library/examples/quarkus"),
                "quarkus",
                "package",
                "-Dquarkus.analytics.disabled=true");
        assertThat(target.resolve("surefire-reports/example.quarkus.SignUpsTest.txt"))
                .content()
                .contains("Tests run: 1");
        Path log = target.resolve("run.log");
        Process shop = start(target, log);
        try {
            Eventually.until(() -> !shop.isAlive() || contentOf(log.toFile()).contains("Listening on"));
            assertThat(signUp("ann")).isEqualTo(204);
            assertThat(signUp("ann")).isEqualTo(500);
            for (String page : List.of("/", "/mails", "/suppressions", "/relay")) {
                assertThat(open(page)).as(page).isEqualTo(200);
            }
            assertThat(signUp("bob")).isEqualTo(204);
            shop.destroy();
            Eventually.until(() -> !shop.isAlive());
        } finally {
            shop.destroyForcibly();
        }

        assertThat(server.recipients()).containsExactlyInAnyOrder("ann@mail.example", "bob@mail.example");
        assertThat(log).content().doesNotContainPattern("(WARN|ERROR) +\\[dev\\.boo");
    }

    private Process start(Path target, Path log) throws IOException {
        ProcessBuilder java = new ProcessBuilder(
                System.getProperty("java.home") + "/bin/java", "-jar", target + "/quarkus-app/quarkus-run.jar");
        java.environment()
                .putAll(Map.of(
                        "QUARKUS_DATASOURCE_JDBC_URL",
                        TestDatabase.createEmpty("quarkus"),
                        "QUARKUS_HTTP_PORT",
                        String.valueOf(port),
                        "SHOP_MAIL_URL",
                        "smtp://" + server.address() + "?security=none",
                        "SHOP_CONSOLE_PORT",
                        String.valueOf(consolePort),
                        "SHOP_CONSOLE_PASSWORD",
                        PASSWORD));
        return java.redirectErrorStream(true).redirectOutput(log.toFile()).start();
    }

    private int signUp(String name) throws IOException, InterruptedException {
        return statusOf(HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + port + "/members"))
                .header("Content-Type", "application/x-www-form-urlencoded")
                .POST(HttpRequest.BodyPublishers.ofString("email=" + name + "@mail.example")));
    }

    private int open(String page) throws IOException, InterruptedException {
        String login = Base64.getEncoder().encodeToString(("operator:" + PASSWORD).getBytes(UTF_8));
        return statusOf(HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + consolePort + "/outbox" + page))
                .header("Authorization", "Basic " + login));
    }

    private int statusOf(HttpRequest.Builder request) throws IOException, InterruptedException {
        return http.send(request.build(), HttpResponse.BodyHandlers.discarding())
                .statusCode();
    }
}
