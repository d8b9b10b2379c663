package dev.bookpost.tests.spring.packaged;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.bookpost.tests.install.Shell;
import dev.bookpost.tests.jdbc.MysqlServer;
import dev.bookpost.tests.jdbc.Sql;
import dev.bookpost.tests.smtp.MockProvider;
import dev.bookpost.tests.spring.RecordingServer;
import dev.bookpost.tests.spring.shop.Messages;
import dev.bookpost.tests.spring.shop.Shop;
import java.io.IOException;
import java.net.http.HttpRequest;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.util.Comparator;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import java.util.zip.ZipFile;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Runs one application with and without the packaged starter, on the oldest and the newest Spring Boot. */
@Tag("full")
@Tag("spring")
class PackagedStarterTest {

    private static final String OLDEST = "3.2.12";
    private static final String NEWEST = "4.2.1";
    private static final Map<String, List<Path>> JARS = new HashMap<>();

    @TempDir
    static Path folder;

    private static RecordingServer server;

    private final Sql database = Sql.emptyDatabase();

    @BeforeAll
    static void publish() throws IOException, InterruptedException, GeneralSecurityException {
        PublishedLibrary.create();
        server = new RecordingServer(folder);
    }

    @AfterAll
    static void stopServer() {
        server.close();
    }

    @BeforeEach
    void forgetDeliveries() {
        server.deliveries.clear();
    }

    private ShopProcess start(String boot, boolean withStarter, String... properties)
            throws IOException, InterruptedException {
        return start(boot, withStarter, List.of(), properties);
    }

    private ShopProcess start(String boot, boolean withStarter, List<String> javaOptions, String... properties)
            throws IOException, InterruptedException {
        if (!JARS.containsKey(boot)) {
            Path target = PublishedLibrary.build(
                    Path.of("src/test/resources/shop"),
                    "shop-" + boot,
                    "dependency:copy-dependencies",
                    "-Dboot.version=" + boot,
                    boot.startsWith("4") ? "-Pboot4" : "-P!boot4");
            try (Stream<Path> jars = Files.list(target.resolve("dependency"))) {
                JARS.put(boot, jars.toList());
            }
        }
        List<Path> jars = JARS.get(boot).stream()
                .filter(jar -> withStarter || !jar.getFileName().toString().startsWith("bookpost"))
                .toList();
        return new ShopProcess(jars, database.url(), server, javaOptions, List.of(properties));
    }

    @ParameterizedTest
    @CsvSource({OLDEST + ", false", OLDEST + ", true", NEWEST + ", false", NEWEST + ", true"})
    void every_recipient_gets_the_same_message_as_without_the_starter(String boot, boolean ownBeansAndVirtualThreads)
            throws IOException, InterruptedException {
        String[] properties = {
            "shop.own-beans=" + ownBeansAndVirtualThreads, "spring.threads.virtual.enabled=" + ownBeansAndVirtualThreads
        };
        List<RecordingServer.Delivery> without = sendEverything(start(boot, false, properties));
        List<RecordingServer.Delivery> with = sendEverything(start(boot, true, properties));

        assertThat(without)
                .allMatch(delivery -> delivery.encrypted() == ownBeansAndVirtualThreads
                        && !delivery.login().isEmpty());
        for (int i = 0; i < without.size(); i++) {
            assertThat(with.get(i)).isEqualTo(without.get(i));
        }
        assertThat(database.count("bookpost.email where state = 'SENT'")).isEqualTo(without.size());
        assertThat(database.column("select distinct name from customer")).containsExactly("saved");
    }

    private List<RecordingServer.Delivery> sendEverything(ShopProcess shop) {
        server.deliveries.clear();
        try (shop) {
            for (Shop.Place place : Shop.Place.values()) {
                for (Messages message : EnumSet.complementOf(EnumSet.of(Messages.LARGE))) {
                    shop.send(shop.post("/send/" + place + "/" + message), 200).join();
                }
            }
            shop.await(() -> server.deliveries.size() >= 12 * Shop.Place.values().length);
            shop.send(shop.get("/actuator/health/email"), 200).join();
            shop.send(shop.get("/actuator/mailoutbox"), 404).join();
        }
        assertThat(server.deliveries).hasSize(12 * Shop.Place.values().length);
        return server.deliveries.stream()
                .sorted(Comparator.comparing(Object::toString))
                .toList();
    }

    @ParameterizedTest
    @ValueSource(strings = {OLDEST, NEWEST})
    void two_hundred_requests_at_once_succeed_with_the_default_pool(String boot)
            throws IOException, InterruptedException {
        try (ShopProcess shop = start(boot, true)) {
            for (Shop.Place place : List.of(Shop.Place.OPEN_IN_VIEW, Shop.Place.READ_ONLY, Shop.Place.EVENT_LISTENER)) {
                server.deliveries.clear();
                Stream.generate(() -> shop.send(shop.post("/send/" + place + "/SIMPLE"), 200))
                        .limit(200)
                        .toList()
                        .forEach(CompletableFuture::join);

                shop.await(() -> database.count("bookpost.email_outbox") == 0);
                assertThat(server.deliveries).hasSize(200);
            }
        }
    }

    @Test
    void five_megabytes_for_sixty_recipients_are_stored_once_and_delivered() throws IOException, InterruptedException {
        try (ShopProcess shop = start(NEWEST, true, "management.endpoints.web.exposure.include=mailoutbox")) {
            shop.send(shop.post("/actuator/mailoutbox/pause"), 200).join();
            shop.send(shop.post("/send/TRANSACTION/LARGE"), 200).join();
            long bytes = Long.parseLong(database.value("select sum(pg_total_relation_size(oid)) from pg_class"
                    + " where relnamespace = 'bookpost'::regnamespace and relkind = 'r'"));
            assertThat(bytes).isLessThan(20_000_000);

            shop.send(shop.post("/actuator/mailoutbox/resume"), 200).join();
            shop.await(() -> server.deliveries.size() >= 60);
        }
        assertThat(server.deliveries)
                .hasSize(60)
                .extracting(RecordingServer.Delivery::message)
                .containsOnly(server.deliveries.getFirst().message());
        assertThat(database.count("bookpost.email_content")).isZero();
    }

    @ParameterizedTest
    @ValueSource(strings = {OLDEST, NEWEST})
    void another_process_continues_the_trace_and_shows_the_email_in_actuator(String boot)
            throws IOException, InterruptedException {
        String trace = "4bf92f3577b34da6a3ce929d0e0e4736";
        try (ShopProcess web = start(boot, true, "bookpost.outbox.dispatch=false")) {
            web.send(
                            web.post("/send/TRANSACTION/SIMPLE")
                                    .header("traceparent", "00-" + trace + "-00f067aa0ba902b7-01"),
                            200)
                    .join();
        }
        try (ShopProcess worker = start(boot, true, "management.endpoints.web.exposure.include=mailoutbox")) {
            worker.await(() -> database.count("bookpost.email_history") == 1);

            assertThat(worker.log().lines().filter(line -> line.startsWith("SPAN")))
                    .singleElement()
                    .asString()
                    .contains(trace)
                    .doesNotContain("mail.example");
            assertThat(worker.send(worker.get("/actuator/mailoutbox"), 200).join())
                    .contains("\"dead\":0");
            assertThat(worker.send(worker.get("/actuator/mailoutbox/emails?state=sent"), 200)
                            .join())
                    .contains("ann@mail.example");
            worker.send(worker.get("/actuator/mailoutbox/" + UUID.randomUUID()), 404)
                    .join();
            worker.send(worker.post("/actuator/mailoutbox/requeue"), 400).join();
            String discard = "{\"filter\": \"kind=bug\", \"dryRun\": false, \"upTo\": 7, \"matched\": 0}";
            assertThat(worker.send(
                                    worker.post("/actuator/mailoutbox/discard-queued")
                                            .POST(HttpRequest.BodyPublishers.ofString(discard)),
                                    200)
                            .join())
                    .contains("\"discarded\":0");
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {OLDEST, NEWEST})
    void a_dead_emails_span_and_warning_are_found_from_the_requests_trace_id(String boot)
            throws IOException, InterruptedException {
        String trace = "5bf92f3577b34da6a3ce929d0e0e4736";
        try (MockProvider refusing = new MockProvider();
                ShopProcess shop = start(boot, true, "spring.mail.port=" + refusing.port())) {
            refusing.answer("RCPT", "550 5.1.1 No such user");
            shop.send(
                            shop.post("/send/TRANSACTION/SIMPLE")
                                    .header("traceparent", "00-" + trace + "-00f067aa0ba902b7-01"),
                            200)
                    .join();

            shop.await(() -> shop.log().contains("is dead"));

            assertThat(shop.log().lines().filter(line -> line.contains(trace)))
                    .anyMatch(line -> line.contains("WARN") && line.contains("is dead"))
                    .anyMatch(line -> line.startsWith("SPAN")
                            && line.contains("reply.code='550'")
                            && line.contains("SendFailure"));
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void under_the_opentelemetry_agent_the_manuals_sampler_keeps_only_the_queries_of_requests(boolean hasSampler)
            throws IOException, InterruptedException {
        Path agent = PublishedLibrary.build(
                        Path.of("src/test/resources/shop"),
                        "agent",
                        "dependency:copy",
                        "-Dboot.version=" + NEWEST,
                        "-Dartifact=io.opentelemetry.javaagent:opentelemetry-javaagent:2.34.0",
                        "-Dmdep.stripVersion")
                .resolve("dependency/opentelemetry-javaagent.jar");
        String manual = Files.readString(Shell.PROJECT.resolve("docs/using/special-setups.md"));
        String yaml =
                manual.split("```yaml\n(?=file_format)")[1].split("```")[0].replaceFirst("otlp_http:\n.*", "console:");
        Path settings = Files.writeString(folder.resolve("otel.yaml"), hasSampler ? yaml : yaml.split("  sampler:")[0]);
        String trace = "6bf92f3577b34da6a3ce929d0e0e4736";

        ShopProcess shop = start(NEWEST, true, List.of("-javaagent:" + agent, "-Dotel.config.file=" + settings));
        try (shop) {
            shop.send(
                            shop.post("/send/TRANSACTION/SIMPLE")
                                    .header("traceparent", "00-" + trace + "-00f067aa0ba902b7-01"),
                            200)
                    .join();
            shop.await(() -> database.count("bookpost.email_history") == 1);
            String heartbeat = "select max(written_at)::text from bookpost.outbox_dispatcher";
            String afterSending = database.value(heartbeat);
            shop.await(() -> !database.value(heartbeat).equals(afterSending)); // it has been idle until then
        }

        List<String> spans = shop.log()
                .lines()
                .filter(line -> line.contains("LoggingSpanExporter"))
                .toList();
        assertThat(spans).anyMatch(span -> span.contains(trace) && span.contains("db.sql.table=customer"));
        assertThat(spans.stream().filter(span -> !span.contains(trace)).toList())
                .matches(others -> others.isEmpty() == hasSampler, "is empty only with the sampler");
    }

    @ParameterizedTest
    @CsvSource({OLDEST + ", H2", NEWEST + ", H2", OLDEST + ", MARIADB", NEWEST + ", MARIADB", NEWEST + ", MYSQL"})
    void a_jpa_application_works_on_other_databases_and_its_schema_stays_valid(String boot, String product)
            throws IOException, InterruptedException {
        String url = "spring.datasource.url="
                + (product.equals("H2")
                        ? "jdbc:h2:" + folder.resolve("shop-" + boot) + ";DB_CLOSE_ON_EXIT=FALSE"
                        : MysqlServer.shared(MysqlServer.Product.valueOf(product))
                                .createDatabase());

        sendEverything(start(boot, true, url));

        try (ShopProcess shop = start(
                boot,
                true,
                url,
                "spring.jpa.hibernate.ddl-auto=validate",
                "management.endpoints.web.exposure.include=mailoutbox")) {
            assertThat(shop.send(shop.get("/actuator/mailoutbox/emails?state=sent"), 200)
                            .join())
                    .contains("ann@mail.example");
        }
    }

    @Test
    void an_older_spring_boot_is_refused_at_startup() {
        assertThatThrownBy(() -> start("3.1.12", true))
                .hasMessageContainingAll("APPLICATION FAILED TO START", "needs Spring Boot 3.2");
    }

    @Test
    void the_examples_build_against_the_repository_alone() throws IOException, InterruptedException {
        for (String example : List.of("jdbc", "spring", "spring-boot3", "reservations")) {
            Path target =
                    PublishedLibrary.build(Shell.PROJECT.resolve("library/examples/" + example), example, "package");

            assertThat(target.resolve("classes/example")).isNotEmptyDirectory();
        }
    }

    @ParameterizedTest
    @CsvSource({
        "outbox, outbox/MailOutbox",
        "outbox, domain/outbox/TrackedMail",
        "outbox, domain/Page",
        "outbox, smtp/outbox/OAuthTokens",
        "outbox-spring-boot-starter, spring/TransactionalOutbox",
        "outbox-testkit, testkit/RecordEmails"
    })
    void an_artifact_has_a_self_contained_pom_with_sources_and_javadoc(String artifact, String type)
            throws IOException {
        String base = "%s/dev/bookpost/bookpost-%2$s/0.13.0/bookpost-%2$s-0.13.0"
                .formatted(PublishedLibrary.REPOSITORY, artifact);

        assertThat(Files.readString(Path.of(base + ".pom")))
                .doesNotContain("<parent>", "${", "jte-runtime")
                .doesNotContainPattern("dev.bookpost</groupId>\\s*<artifactId>(?!bookpost-outbox)");
        try (ZipFile sources = new ZipFile(base + "-sources.jar");
                ZipFile javadoc = new ZipFile(base + "-javadoc.jar")) {
            assertThat(sources.getEntry("dev/bookpost/" + type + ".java")).isNotNull();
            assertThat(javadoc.getEntry("dev/bookpost/" + type + ".html")).isNotNull();
        }
    }
}
