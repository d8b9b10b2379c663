package dev.bookpost.tests.operations;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.sun.net.httpserver.HttpServer;
import dev.bookpost.domain.outbox.MailState;
import dev.bookpost.domain.outbox.Reason;
import dev.bookpost.http.outbox.console.Console;
import dev.bookpost.outbox.JdbcMailOutbox;
import dev.bookpost.outbox.JdkConsoleHandler;
import dev.bookpost.outbox.MailOutboxBuilder;
import dev.bookpost.outbox.MailServer;
import dev.bookpost.outbox.OutboxConsole;
import dev.bookpost.outbox.OutgoingEmail;
import dev.bookpost.outbox.TestOutboxes;
import dev.bookpost.tests.jdbc.Dbms;
import dev.bookpost.tests.jdbc.Jdbc;
import dev.bookpost.tests.jdbc.OnDatabases;
import dev.bookpost.tests.smtp.MockProvider;
import dev.bookpost.tests.store.StoreFixture;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.ZoneId;
import java.util.Base64;
import java.util.List;
import java.util.UUID;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Who may use the library's console, on every route. None of it depends on the database. */
@OnDatabases(Dbms.H2)
class ConsoleGateTest extends StoreFixture {

    private static final String SECRET = "code-471100";

    private final ConsoleClient console = new ConsoleClient(() -> OutboxConsole.builder(outbox));
    private UUID dead;
    private UUID captured;

    @BeforeEach
    void addEmails() {
        outbox = TestOutboxes.builderFor(database.store)
                .url("capture://default")
                .from("hello@shop.example")
                .secretKey(Base64.getEncoder().encodeToString(new byte[32]))
                .build();
        Supplier<OutgoingEmail> secret = () -> welcome(ANN)
                .subject(SECRET)
                .text(SECRET)
                .html(SECRET + "<a target=_self href=x><img src=\"cid:logo.png\"></a>")
                .attach("logo.png", "image/png", SECRET.getBytes(UTF_8));
        captured = commit(secret.get());
        outbox.sendDue();
        dead = dead(secret.get(), Reason.NO_SUCH_ADDRESS, "550 5.1.1");
    }

    private Stream<String> urls(String method) {
        return new Console()
                .routes().stream()
                        .filter(route -> route.method().equals(method))
                        .map(route -> route.path()
                                .replaceFirst("^$", "/")
                                .replace("{id}", (route.path().startsWith("/inbox") ? captured : dead).toString())
                                .replace("{number}", "1"));
    }

    private Stream<OutboxConsole.Response> changes(ConsoleClient client) {
        return urls("POST").map(url -> client.post(url, "do=discard-all&address=" + ANN + "&to=" + ANN));
    }

    private Stream<OutboxConsole.Response> everything(ConsoleClient client) {
        return Stream.concat(
                Stream.concat(urls("GET"), Stream.of("/assets/console.css", "/unknown"))
                        .map(client::get),
                changes(client));
    }

    private void assertAll(Stream<OutboxConsole.Response> responses, int status) {
        assertThat(responses.map(OutboxConsole.Response::status)).isNotEmpty().containsOnly(status);
        assertThat(status(dead).state()).isEqualTo(MailState.DEAD);
        assertThat(outbox.suppressions(null, 1).items()).hasSize(1);
    }

    @Test
    void nothing_is_served_without_the_password() {
        assertAll(everything(console.with("Authorization", null)), 401);
        assertAll(everything(console.with("Authorization", "Bearer " + ConsoleClient.PASSWORD)), 401);
        assertAll(
                Stream.of(console.with("Authorization", ConsoleClient.basic("operator:wrong"))
                        .get("/")),
                401);
    }

    @Test
    void the_password_is_asked_for_only_below_the_consoles_path() {
        ConsoleClient stranger = console.with("Authorization", null);

        assertAll(Stream.of(stranger.get(""), stranger.post("", "do=pause")), 307);
        assertThat(stranger.get("?language=ko").headers())
                .containsEntry("Location", "./outbox/?language=ko")
                .doesNotContainKey("WWW-Authenticate");
        assertAll(Stream.of("es", ";a=b", "%2F").map(stranger::get), 404);
        assertThat(console.get("").status())
                .as("a script that sends the password at once")
                .isEqualTo(200);
    }

    @Test
    void the_sample_password_works_only_while_all_emails_are_captured() {
        assertThat(withSamplePassword(outbox).status()).isEqualTo(200);

        for (MailOutboxBuilder sender : List.of(builder(), builder().allowedRecipients("*@shop.example"))) {
            try (JdbcMailOutbox sending = sender.build()) {
                OutboxConsole.Response response = withSamplePassword(sending);
                assertThat(response.status()).isEqualTo(403);
                assertThat(response.body()).asString(UTF_8).contains("sample password");
            }
        }
    }

    private static OutboxConsole.Response withSamplePassword(JdbcMailOutbox outbox) {
        String login = "Basic " + Base64.getEncoder().encodeToString("operator:only-for-development".getBytes(UTF_8));
        return OutboxConsole.builder(outbox)
                .password("operator", "only-for-development")
                .build()
                .handle(OutboxConsole.Request.of(
                        "GET",
                        "/outbox/",
                        null,
                        name -> name.equals("Authorization") ? login : null,
                        InputStream.nullInputStream()));
    }

    @Test
    void behind_the_hosts_login_only_its_operators_get_in_and_forms_carry_its_token() {
        OutboxConsole own = OutboxConsole.builder(outbox).behindOwnLogin().build();

        assertAll(
                Stream.of("GET", "POST")
                        .flatMap(method -> urls(method).map(url -> own.handle(console.request(method, url, "")))),
                403);

        assertThat(urls("GET")
                        .map(url -> ConsoleClient.textOf(own.handle(console.request("GET", url + "?state=DEAD", "")
                                .signedInAs("ann")
                                .withCsrfToken("_csrf", "t")))))
                .anyMatch(page -> page.contains("method=\"post\""))
                .allSatisfy(page -> assertThat(page.split("method=\"post\"", -1))
                        .hasSameSizeAs(page.split("name=\"_csrf\" value=\"t\"", -1)));
    }

    @Test
    void a_read_only_console_changes_nothing_and_offers_nothing() {
        ConsoleClient reader =
                new ConsoleClient(() -> OutboxConsole.builder(outbox).readOnly(true));

        assertAll(changes(reader), 403);
        assertAll(
                Stream.of("PUT", "DELETE", "get").map(method -> reader.send(method, "/mails/" + dead, "do=discard")),
                403);
        assertThat(urls("GET").map(url -> ConsoleClient.textOf(reader.get(url + "?state=DEAD"))))
                .noneMatch(page -> page.contains("<button") && !page.contains("role=\"search\""))
                .noneMatch(page -> page.contains("name=\"do\" value=\"discard"));
    }

    @ParameterizedTest
    @CsvSource({
        "Sec-Fetch-Site, cross-site",
        "Sec-Fetch-Site, same-site",
        "Origin, https://evil.example",
        "Origin, null",
        "Origin, https://shop.example.evil.example",
        "Origin, https://shop.example:8443"
    })
    void another_site_changes_nothing(String header, String value) {
        assertAll(changes(console.with(header, value)), 403);
    }

    @Test
    void its_own_pages_may_post_also_through_a_proxy() {
        assertThat(List.of(
                        console.with("Origin", "https://shop.example"),
                        console.with("Origin", "https://admin.example").with("Sec-Fetch-Site", "same-origin"),
                        console.with("Origin", "http://admin.example").with("X-Forwarded-Host", "admin.example")))
                .allSatisfy(client ->
                        assertThat(client.post("/", "do=resume").status()).isEqualTo(303));
    }

    @Test
    void contents_are_hidden_unless_they_are_enabled() {
        ConsoleClient trusted =
                new ConsoleClient(() -> OutboxConsole.builder(outbox).showContents(true));
        List<String> showing = urls("GET")
                .filter(url -> ConsoleClient.textOf(trusted.get(url)).contains(SECRET))
                .toList();

        assertThat(showing).hasSize(7);
        assertThat(everything(console).map(ConsoleClient::textOf))
                .noneMatch(page -> page.contains(SECRET) || page.contains("logo.png"));
        assertThat(console.page("/inbox")).contains("showContents(true)");
        assertThat(new ConsoleClient(() -> OutboxConsole.builder(outbox).namingSpringProperties()).page("/inbox"))
                .contains("bookpost.outbox.console.show-contents=true");
        assertThat(trusted.page("/inbox/" + captured + "/html"))
                .contains("<base target=\"_blank\">", "target=_blank", "src=\"data:image/png;base64,");
    }

    @Test
    void every_link_is_relative_and_leads_to_a_route_in_both_languages() {
        ConsoleClient trusted = new ConsoleClient(
                        () -> OutboxConsole.builder(outbox).showContents(true).timeZone(ZoneId.of("Asia/Seoul")))
                .with("Accept-Language", "ko");
        Pattern link = Pattern.compile("(?:href|src|action)=\"([^\"#?][^\"?]*)");
        List<String> pages = Stream.concat(urls("GET"), Stream.of("/"))
                .filter(url -> !url.matches(".*/(alerts|check|export|preview|html|source|1)"))
                .toList();

        for (String url : pages) {
            String page = trusted.page(url);
            assertThat(page).contains("lang=\"ko\"", "Asia/Seoul").doesNotContain("BOOKPOST_");
            assertThat(link.matcher(page)
                            .results()
                            .map(found -> found.group(1))
                            .filter(target -> !target.startsWith("data:")))
                    .isNotEmpty()
                    .map(target -> URI.create("/proxy/app/outbox" + url)
                            .resolve(target)
                            .getPath())
                    .allSatisfy(target -> assertThat(target).startsWith("/proxy/app/outbox/"))
                    .allSatisfy(target -> assertThat(trusted.get(target.substring("/proxy/app/outbox".length()))
                                    .status())
                            .as(target)
                            .isIn(200, 303));
        }
        assertThat(trusted.get("/mails?language=en").headers().get("Set-Cookie"))
                .startsWith("bookpost_console_language=en;");
        assertThat(trusted.with("Cookie", "a=b; bookpost_console_language=en").page("/mails"))
                .contains("lang=\"en\">\n<head");
    }

    @Test
    void a_console_needs_exactly_one_way_to_sign_in() {
        assertThatThrownBy(OutboxConsole.builder(outbox)::build).hasMessageContaining("needs either password");
        assertThatThrownBy(
                        OutboxConsole.builder(outbox).behindOwnLogin().password("operator", ConsoleClient.PASSWORD)
                                ::build)
                .hasMessageContaining("not both");
        assertThatThrownBy(() -> OutboxConsole.builder(outbox).password("operator", "x".repeat(15)))
                .hasMessageContaining("at least 16");
        assertThatThrownBy(() -> OutboxConsole.builder(outbox).password("operator", null))
                .hasMessageContaining("The console's password");
        assertThatThrownBy(() -> OutboxConsole.builder(outbox).password(null, ConsoleClient.PASSWORD))
                .hasMessageContaining("The console's user");
    }

    @Test
    void the_jdks_server_serves_it_and_a_test_email_reaches_the_mail_server() throws IOException, InterruptedException {
        HttpServer server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        try (MockProvider provider = new MockProvider();
                HttpClient client = HttpClient.newHttpClient()) {
            outbox = TestOutboxes.builderFor(database.store)
                    .smtp(MailServer.unencrypted("127.0.0.1", provider.port()))
                    .build();
            server.createContext(
                    "/outbox",
                    new JdkConsoleHandler(OutboxConsole.builder(outbox)
                            .password("operator", ConsoleClient.PASSWORD)
                            .build()));
            server.start();

            HttpResponse<String> response = client.send(
                    HttpRequest.newBuilder(URI.create(
                                    "http://127.0.0.1:" + server.getAddress().getPort() + "/outbox/relay"))
                            .header("Authorization", console.headers().get("Authorization"))
                            .POST(HttpRequest.BodyPublishers.ofString("from=hello@shop.example&to=" + ANN))
                            .build(),
                    HttpResponse.BodyHandlers.ofString());

            assertThat(response.body()).contains("It works");
            assertThat(response.headers().firstValue("X-Frame-Options")).contains("DENY");
            assertThat(provider.accepted).hasSize(1);
        } finally {
            server.stop(0);
        }
    }

    @Test
    void the_booking_services_own_emails_are_hidden_too() {
        Jdbc.query(database.pool, "update bookpost_email set payload = stringtoutf8('{}') where state = 'DEAD'");

        assertThat(console.get("/mails/" + dead + "/preview").status()).isEqualTo(403);
    }
}
