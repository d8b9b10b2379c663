package dev.bookpost.tests.spring.packaged;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.contentOf;

import dev.bookpost.tests.Eventually;
import java.io.File;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Every route of the packaged console in Tomcat, under the context path {@code /shop}, for every kind of visitor. */
@Tag("full")
@Tag("setups")
class PackagedConsoleTest {

    private static final String OLDEST = "3.2.12";
    private static final String NEWEST = "4.2.1";
    private static final String SECRET = "code-471100";
    private static final String LOGIN = "operator:correct-horse-battery";
    private static final String CONSOLE = " --bookpost.outbox.console.";
    private static final String PASSWORD = CONSOLE + "enabled=true" + CONSOLE + "password=correct-horse-battery";
    private static final String ROLE = CONSOLE + "enabled=true" + CONSOLE + "role=ADMIN";
    private static final String READER = CONSOLE + "read-only=true" + CONSOLE + "show-contents=true";
    private static final String TOKENS = " --host.tokens=/**";
    private static final String COMMON = "--server.address=127.0.0.1 --server.port=0 --management.server.port=0"
            + " --management.server.address=127.0.0.1 --server.servlet.context-path=/shop"
            + " --server.forward-headers-strategy=framework --bookpost.outbox.url=capture://default"
            + " --bookpost.outbox.from=hello@shop.example --bookpost.outbox.dispatch=false";
    private static final Pattern LINK = Pattern.compile("(?:href|src|action)=\"(?!data:|#)([^\"]+)");
    private static final Map<String, Path> BUILDS = new HashMap<>();

    @TempDir
    Path folder;

    private final HttpClient http =
            HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
    private Process process;

    @BeforeAll
    static void publish() throws IOException, InterruptedException {
        PublishedLibrary.create();
        for (String boot : List.of(OLDEST, NEWEST)) {
            BUILDS.put(
                    boot,
                    PublishedLibrary.build(
                            Path.of("src/test/resources/console"),
                            "console-" + boot,
                            "compile",
                            "dependency:copy-dependencies",
                            "-Dboot.version=" + boot));
        }
    }

    @AfterEach
    void stop() {
        http.shutdownNow();
        process.destroyForcibly().onExit().join();
    }

    /** Starts the applications in one process, and returns a stranger at each. */
    private List<ConsoleVisitor> start(String boot, boolean withSecurity, String... applications) throws IOException {
        List<String> command = new ArrayList<>(List.of(
                System.getProperty("java.home") + "/bin/java",
                "-XX:TieredStopAtLevel=1",
                "-XX:+UseSerialGC",
                "-Xlog:class+load:file=classes::filecount=0",
                "-cp"));
        try (Stream<Path> jars = Files.list(BUILDS.get(boot).resolve("dependency"))) {
            command.add(Stream.concat(Stream.of(BUILDS.get(boot).resolve("classes")), jars)
                    .filter(jar -> withSecurity || !jar.getFileName().toString().contains("security"))
                    .map(Path::toString)
                    .collect(Collectors.joining(File.pathSeparator)));
        }
        command.add("host.Host");
        Stream.of(applications).forEach(options -> command.add(COMMON + options));
        File log = folder.resolve("log").toFile();
        process = new ProcessBuilder(command)
                .directory(folder.toFile())
                .redirectErrorStream(true)
                .redirectOutput(log)
                .start();
        Supplier<List<ConsoleVisitor>> ready = () -> contentOf(log, UTF_8)
                .lines()
                .filter(line -> line.startsWith("READY"))
                .map(line -> new ConsoleVisitor(http, List.of(line.split(" ")), Map.of(), ""))
                .toList();
        Eventually.within(Duration.ofMinutes(5), () -> {
            assertThat(contentOf(log, UTF_8)).doesNotContain("FAILED TO START", "run failed", "Exception in thread");
            return ready.get().size() == applications.length;
        });
        return ready.get();
    }

    @ParameterizedTest
    @ValueSource(strings = {OLDEST, NEWEST})
    void without_spring_security(String boot) throws IOException {
        List<ConsoleVisitor> at = start(boot, false, PASSWORD, PASSWORD + READER);

        checkPassword(at.get(0), at.get(1));
    }

    @ParameterizedTest
    @ValueSource(strings = {OLDEST, NEWEST})
    void with_stateless_tokens_and_no_csrf_check(String boot) throws IOException {
        List<ConsoleVisitor> at = start(
                boot,
                true,
                TOKENS + PASSWORD,
                TOKENS + PASSWORD + READER,
                TOKENS + ROLE,
                TOKENS + ROLE + READER + " --host.open=/**",
                " --host.tokens=/api/**" + ROLE);

        checkPassword(at.get(0), at.get(1));
        assertRefused(at.get(0).with("Authorization", "Bearer ann"), 401);
        for (ConsoleVisitor stranger : at.subList(2, 4)) {
            assertRefused(stranger, 401);
            assertRefused(stranger.with("Authorization", "Bearer wrong"), 401);
            assertRefused(stranger.with("Authorization", "Bearer bob"), 403);
        }
        assertRefused(at.get(4), 403); // No chain covers the console there.
        checkOperator(at.get(2).with("Authorization", "Bearer ann"), at.get(3).with("Authorization", "Bearer ann"));
    }

    @ParameterizedTest
    @ValueSource(strings = {OLDEST, NEWEST})
    void an_authority_or_a_role_from_the_hierarchy_gets_in_and_the_log_explains_a_refusal(String boot)
            throws IOException {
        List<ConsoleVisitor> at = start(boot, true, TOKENS + ROLE, TOKENS + ROLE.replace("role=", "authority="));

        assertThat(at)
                .map(console -> Stream.of("ann", "bob", "cy", "di")
                        .filter(user -> isConsole(
                                console.with("Authorization", "Bearer " + user).get("/shop/outbox/")))
                        .toList())
                .containsExactly(List.of("ann", "di"), List.of("cy"));
        assertThat(contentOf(folder.resolve("log").toFile(), UTF_8))
                .contains(
                        "authorities [ADMIN], because bookpost.outbox.console.role requires ROLE_ADMIN",
                        "The outbox console is at /outbox/",
                        "Bookpost's tables: Successfully applied")
                .doesNotContain("Migrating schema");
    }

    @ParameterizedTest
    @ValueSource(strings = {OLDEST, NEWEST})
    void with_the_default_form_login(String boot) throws IOException {
        List<ConsoleVisitor> at = start(boot, true, PASSWORD, PASSWORD + READER, ROLE, ROLE + READER);
        ConsoleVisitor stranger = at.get(2);
        ConsoleVisitor ann = stranger.signIn("ann", "secret").withTokenOf("/shop/outbox");

        checkPassword(at.get(0), at.get(1));
        assertRefused(stranger, 302, 401, 403);
        assertThat(stranger.get("/shop/outbox").headers().firstValue("Location").orElseThrow())
                .contains("/shop/login");
        assertRefused(stranger.signIn("ann", "wrong"), 302);
        assertRefused(stranger.signIn("bob", "secret"), 403);
        assertStatus(ann.withoutToken().all("POST"), 403);
        checkOperator(ann, at.get(3).signIn("ann", "secret"));
    }

    @ParameterizedTest
    @ValueSource(strings = {OLDEST, NEWEST})
    void an_application_that_does_not_enable_it_loads_none_of_its_classes(String boot) throws IOException {
        ConsoleVisitor stranger = start(boot, false, "").getFirst();

        assertThat(stranger.getFromManagementPort("/actuator/health").statusCode())
                .isEqualTo(200);
        assertStatus(stranger.withPassword(LOGIN).everything(), 404);
        assertThat(Files.readAllLines(folder.resolve("classes")).stream()
                        .filter(line -> line.matches(".*(dev\\.bookpost|jte)\\S* source.*")))
                .anyMatch(line -> line.contains("JdbcMailOutbox"))
                .noneMatch(
                        line -> line.matches(
                                ".*(Console|FormBody|\\.jte\\.|http\\.outbox\\.(?!webhook\\.WebhookAlertChannel))\\S* source.*"));
    }

    private static void checkPassword(ConsoleVisitor stranger, ConsoleVisitor strangerAtReadOnly) {
        assertRefused(stranger, 401);
        assertStatus(stranger.withPassword("operator:wrong").everything(), 401);
        assertThat(stranger.get("/shop/outbox").headers().firstValue("Location"))
                .contains("./outbox/");
        assertThat(stranger.get("/shop/outbox/")
                        .headers()
                        .firstValue("WWW-Authenticate")
                        .orElseThrow())
                .contains("Outbox");
        checkOperator(stranger.withPassword(LOGIN), strangerAtReadOnly.withPassword(LOGIN));
    }

    private static void assertStatus(List<HttpResponse<String>> responses, Integer... expected) {
        assertThat(responses)
                .isNotEmpty()
                .allSatisfy(response -> assertThat(response.statusCode()).isIn((Object[]) expected));
    }

    /** Covers every route, and other ways to spell or reach one. */
    private static void assertRefused(ConsoleVisitor visitor, Integer... statuses) {
        assertStatus(visitor.everything(), statuses);
        Stream<HttpResponse<String>> detours = Stream.of("""
                /shop/%6futbox/mails /shop/outbox%2fmails /shop/outbox/%6dails /shop/%256futbox/mails /shop/OUTBOX/mails
                /shop/outbox;a/mails /shop;a/outbox/mails /shop/outbox/mails;a.css /shop/;/outbox/mails /%73hop/outbox/mails
                //shop/outbox/mails /shop//outbox/mails /shop/outbox//mails /shop/./outbox/mails /a/../shop/outbox/mails
                /shop/open/../outbox/mails /shop/open/..;/outbox/mails /shop/open/%2e%2e/outbox/mails
                /shop/outbox/assets/../mails /shop/outbox/mails/../../open/a
                /shop/outbox /shop/open/forward /shop/open/include /shop/open/async""".split("\\s+")).map(visitor::get);
        assertThat(Stream.concat(detours, managementPages(visitor))).noneMatch(PackagedConsoleTest::isConsole);
    }

    private static Stream<HttpResponse<String>> managementPages(ConsoleVisitor visitor) {
        return Stream.of("/outbox/mails", "/shop/outbox/mails", "/actuator/outbox/mails")
                .map(visitor::getFromManagementPort);
    }

    private static boolean isConsole(HttpResponse<String> response) {
        return response.body().contains("assets/console.css");
    }

    private static void checkOperator(ConsoleVisitor operator, ConsoleVisitor reader) {
        assertStatus(operator.with("Origin", "https://evil.example").all("POST"), 403);
        assertStatus(operator.with("Sec-Fetch-Site", "cross-site").all("POST"), 403);
        assertStatus(reader.all("POST"), 403);
        assertThat(List.of(operator, reader)).noneMatch(PackagedConsoleTest::isPaused);

        assertStatus(reader.all("GET"), 200, 303);
        assertThat(reader.all("GET"))
                .filteredOn(page -> page.body().contains(SECRET))
                .hasSizeGreaterThanOrEqualTo(6);
        assertThat(reader.all("GET"))
                .filteredOn(page -> page.uri().getPath().matches(".*/(preview|html)"))
                .hasSize(2)
                .allMatch(page -> page.headers()
                        .firstValue("Content-Security-Policy")
                        .orElseThrow()
                        .startsWith("sandbox"));
        assertThat(operator.everything()).noneMatch(page -> page.body().contains(SECRET) || page.statusCode() >= 500);
        assertThat(operator.get("/shop/outbox/inbox").body()).contains("bookpost.outbox.console.show-contents=true");
        assertThat(operator.get("/shop/outbox?language=ko").body()).contains("lang=\"ko\"");
        assertThat(managementPages(operator)).noneMatch(PackagedConsoleTest::isConsole);

        checkBehindProxy(operator.with("X-Forwarded-Prefix", "/edge/shop")
                .with("X-Forwarded-Host", "admin.example")
                .with("X-Forwarded-Proto", "https"));
    }

    private static boolean isPaused(ConsoleVisitor operator) {
        return operator.get("/shop/outbox").body().contains("value=\"resume\"");
    }

    /** The browser sees {@code https://admin.example/edge}, which the proxy removes. */
    private static void checkBehindProxy(ConsoleVisitor operator) {
        ConsoleVisitor browser = operator.with("Origin", "https://admin.example");
        assertStatus(operator.with("Origin", "https://evil.example").all("POST"), 403);
        for (String action : List.of("resume", "pause")) {
            HttpResponse<String> done = browser.post("/shop/outbox", "do=" + action);
            assertThat(URI.create("/edge/shop/outbox")
                            .resolve(done.headers().firstValue("Location").orElseThrow()))
                    .hasPath("/edge/shop/outbox/");
            assertThat(isPaused(browser)).isEqualTo(action.equals("pause"));
        }
        assertThat(browser.all("GET").stream()
                        .flatMap(page -> LINK.matcher(page.body())
                                .results()
                                .map(link -> URI.create("/edge" + page.uri().getPath())
                                        .resolve(link.group(1))
                                        .getPath())))
                .contains("/edge/shop/outbox/assets/console.css")
                .allMatch(path -> path.startsWith("/edge/shop/"));
    }
}
