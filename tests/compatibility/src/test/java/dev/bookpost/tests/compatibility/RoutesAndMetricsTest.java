package dev.bookpost.tests.compatibility;

import static org.assertj.core.api.Assertions.assertThat;

import dev.bookpost.bootstrap.Bookpost;
import dev.bookpost.bootstrap.Inbox;
import dev.bookpost.http.studio.pages.demo.InboxPages.Fault;
import dev.bookpost.tests.Eventually;
import dev.bookpost.tests.Program;
import dev.bookpost.tests.TestDatabase;
import dev.bookpost.tests.network.Ports;
import io.javalin.Javalin;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("slow")
class RoutesAndMetricsTest {

    private static final Pattern LABEL = Pattern.compile("(\\w+)=\"");
    private static final HttpClient HTTP = HttpClient.newHttpClient();
    private static final int MANAGEMENT_PORT = Ports.next();

    @AutoClose
    private static final Inbox INBOX = new Inbox();

    @AutoClose
    private static final Bookpost SERVICE = Program.start(
            TestDatabase.create("released_interface"), INBOX, settings -> settings.managementPort = MANAGEMENT_PORT);

    @Test
    void released_routes_still_exist() throws IOException {
        Javalin server =
                (Javalin) assertThat(SERVICE).extracting("http.javalin").actual();
        Released.assertKept(
                "routes.txt",
                server.unsafe.internalRouter.allHttpHandlers().stream()
                        .map(route ->
                                route.endpoint.method.name() + " " + route.endpoint.path.replaceAll("\\{\\w+}", "{}"))
                        .filter(route -> !route.matches("(BEFORE|AFTER).*"))
                        .toList());
    }

    @Test
    void released_metrics_keep_their_names_and_labels() throws IOException {
        // Some metrics appear only after the first sent email, others after the first dead one.
        signUp("known@mail.example");
        Eventually.until(() -> metrics().contains("outcome=\"SENT\""));
        INBOX.toShow("unused").pretend().accept(Fault.REFUSES_ADDRESS, "unknown@mail.example");
        signUp("unknown@mail.example");
        Eventually.until(() -> metrics().contains("bookpost_mails_dead_total"));

        // Garbage collection metrics depend on the collector, and on whether it has run.
        Released.assertKept(
                "metrics.txt",
                metrics()
                        .lines()
                        .filter(line -> !line.startsWith("#") && !line.startsWith("jvm_gc_"))
                        .flatMap(RoutesAndMetricsTest::nameAndLabels)
                        .toList());
    }

    private static Stream<String> nameAndLabels(String sample) {
        String name = sample.split("[{ ]")[0];
        return Stream.concat(
                Stream.of(name), LABEL.matcher(sample).results().map(label -> name + " " + label.group(1)));
    }

    private static void signUp(String email) {
        send(request(SERVICE.httpPort(), "/api/members")
                .POST(HttpRequest.BodyPublishers.ofString(
                        Program.signUpAs(email).replace('\'', '"'))));
    }

    private static String metrics() {
        return send(request(MANAGEMENT_PORT, "/metrics"));
    }

    private static HttpRequest.Builder request(int port, String path) {
        return HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + port + path));
    }

    private static String send(HttpRequest.Builder request) {
        var response = HTTP.sendAsync(request.build(), HttpResponse.BodyHandlers.ofString())
                .join();
        assertThat(response.statusCode()).isBetween(200, 201);
        return response.body();
    }
}
