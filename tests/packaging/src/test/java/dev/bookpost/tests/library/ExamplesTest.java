package dev.bookpost.tests.library;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.bookpost.bootstrap.Cli;
import dev.bookpost.tests.Eventually;
import dev.bookpost.tests.TestDatabase;
import dev.bookpost.tests.install.Shell;
import dev.bookpost.tests.jdbc.Sql;
import dev.bookpost.tests.smtp.MockProvider;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.function.BooleanSupplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;
import org.assertj.core.api.Assertions;
import org.jooq.impl.DSL;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs the examples as processes of their own, on the packaged jars. It needs the package phase. */
@Tag("slow")
class ExamplesTest {

    private static final Path EXAMPLES = Shell.PROJECT.resolve("library/examples");
    private static final Duration TIMEOUT = Duration.ofMinutes(2);

    @TempDir
    Path folder;

    private final MockProvider provider = new MockProvider();
    private final String url = TestDatabase.createEmpty("example" + System.nanoTime());
    private Process process;

    private interface SignUp {
        boolean succeeds(String address) throws IOException;
    }

    @AfterEach
    void stop() throws IOException {
        if (process != null) {
            process.destroyForcibly().onExit().join();
        }
        provider.close();
    }

    @Test
    void plain_jdbc() throws IOException {
        check(jdbcExample(), this::type);
    }

    @Test
    @Tag("full")
    @Tag("crashes")
    void an_application_killed_in_the_middle_of_a_send_loses_nothing() throws IOException {
        CountDownLatch received = new CountDownLatch(1);
        provider.script = (stage, argument) -> {
            if (stage.equals("DOT") && received.getCount() > 0) {
                received.countDown();
                Thread.currentThread().join(); // never replies
            }
            return null;
        };
        ProcessBuilder application = jdbcExample();
        start(application);
        assertThat(type("ann@mail.example")).isTrue();
        await(() -> received.getCount() == 0);
        process.destroyForcibly().onExit().join();

        Sql database = new Sql(url);
        assertThat(database.column("select state from bookpost.email")).containsExactly("SENDING");
        database.execute("update bookpost.email_outbox set next_attempt_at = now()"); // ends the lease
        start(application);
        await(() -> database.count("bookpost.email where state = 'SENT' and uncertain") == 1);
        assertThat(provider.recipients()).containsExactly("ann@mail.example");
    }

    /** Each would add hundreds of classes to every start. */
    @Test
    void a_start_on_a_current_schema_sends_an_email_without_a_json_mapper_or_flyway() throws IOException {
        start(jdbcExample());
        assertThat(type("ann@mail.example")).isTrue();
        Sql database = new Sql(url);
        await(() -> database.count("bookpost.email where state = 'SENT'") == 1);
        process.destroyForcibly().onExit().join();
        Path classes = folder.resolve("classes");
        ProcessBuilder application = jdbcExample();
        application.environment().put("JDK_JAVA_OPTIONS", "\"-Xlog:class+load:file=" + classes + ":none\"");

        start(application);
        assertThat(type("bob@mail.example")).isTrue();
        await(() -> database.count("bookpost.email where state = 'SENT'") == 2);

        assertThat(Files.readAllLines(classes).stream().map(line -> line.split(" ", 2)[0]))
                .filteredOn(name -> name.matches(".*\\.(JsonFactory|ObjectMapper|Flyway)"))
                .containsExactly("dev.bookpost.shaded.jackson.core.JsonFactory");
    }

    @Test
    void a_missing_mail_library_is_named_with_advice() throws IOException {
        String jars = Stream.of(
                        EXAMPLES.resolve("jdbc/target/dependency").toFile().listFiles())
                .filter(jar -> !jar.getName().matches("(simple-java-mail|core-module).*"))
                .map(File::getAbsolutePath)
                .collect(Collectors.joining(":"));
        start(java("-cp", "jdbc/target/classes:" + jars, "example.jdbc.SignUp"));

        Eventually.within(TIMEOUT, () -> !process.isAlive());
        assertThat(log()).contains("org.simplejavamail:simple-java-mail", "test scope");
    }

    @Test
    void all_jars_can_be_on_the_module_path() throws IOException {
        start(java(
                "-p",
                "jdbc/target/dependency",
                "--add-modules",
                "ALL-MODULE-PATH",
                "-cp",
                "jdbc/target/classes",
                "example.jdbc.SignUp"));

        assertThat(type("ann@mail.example")).isTrue();
        await(() -> provider.accepted.size() == 1);
    }

    @Test
    void spring_boot_3() throws IOException {
        check(java("-jar", "spring-boot3/target/spring-boot3-example-1.jar"), this::type);
    }

    @Test
    @Tag("full")
    @Tag("crashes")
    void spring_boot_4() throws IOException {
        check(java("-jar", "spring/target/spring-example-1.jar"), this::type);
    }

    /** Both Spring examples have the same sources. */
    @Test
    void the_spring_example_flags_only_the_member_whose_email_was_refused() throws IOException {
        provider.script = (stage, argument) ->
                stage.equals("RCPT") && argument.equals("bob@mail.example") ? "550 5.1.1 No such user" : null;
        start(java("-jar", "spring-boot3/target/spring-boot3-example-1.jar"));
        Sql database = new Sql(url);

        assertThat(type("ann@mail.example")).isTrue();
        await(() -> provider.accepted.size() == 1);
        assertThat(type("bob@mail.example")).isTrue();

        await(() -> database.count("member where delivery_failed") > 0);
        assertThat(database.column("select email from member where delivery_failed"))
                .containsExactly("bob@mail.example");
    }

    @Test
    void psql() throws IOException {
        Cli.on(url, "migrate", "--outbox-schema", "bookpost").succeeded();
        ProcessBuilder serve = Cli.process(
                "128m",
                "serve",
                "--outbox-schema=bookpost",
                "--roles=dispatcher",
                "--db-url=" + url,
                "--smtp-host=127.0.0.1",
                "--smtp-port=" + provider.port(),
                "--smtp-security=none",
                "--mail-from=hello@shop.example");
        check(
                serve,
                address -> new ProcessBuilder(
                                        "psql",
                                        "-X",
                                        "-v",
                                        "address=" + address,
                                        "-f",
                                        "psql/sign-up.sql",
                                        url.substring("jdbc:".length()))
                                .directory(EXAMPLES.toFile())
                                .start()
                                .onExit()
                                .join()
                                .exitValue()
                        == 0);
    }

    @Test
    void the_jar_has_no_booking_code_and_nothing_that_can_clash() throws IOException {
        File[] jars = EXAMPLES.resolve("jdbc/target/dependency").toFile().listFiles();
        assertThat(jars)
                .extracting(File::getName)
                .noneMatch(name -> name.matches("(jooq|flyway|jackson|logback|kafka|domain).*"));
        try (ZipFile jar = new ZipFile(Stream.of(jars)
                .filter(file -> file.getName().startsWith("bookpost"))
                .findAny()
                .orElseThrow())) {
            assertThat(jar.stream().map(ZipEntry::getName).filter(name -> name.matches(".*\\.(class|sql)")))
                    .allMatch(name -> name.startsWith("dev/bookpost/"))
                    .filteredOn(name -> !name.contains("/shaded/"))
                    .noneMatch(name -> name.matches("(?i).*(booking|member|studio).*"));
        }
    }

    private void check(ProcessBuilder application, SignUp signUp) throws IOException {
        start(application);
        try (var db = DSL.using(url)) {
            assertThat(signUp.succeeds("ann@mail.example")).isTrue();
            assertThat(signUp.succeeds("ann@mail.example")).as("a duplicate").isFalse();
            await(() -> db.fetch("select id from bookpost.email_outbox").isEmpty());

            provider.answer("MAIL", "421 4.3.2 Unavailable");
            assertThat(signUp.succeeds("bob@mail.example"))
                    .as("during an outage")
                    .isTrue();
            await(() -> db.fetch("select id from bookpost.email_outbox where log <> '[]'")
                    .isNotEmpty());

            process.destroyForcibly().onExit().join();
            provider.answer("MAIL", null);
            db.execute("update bookpost.email_outbox set next_attempt_at = now()"); // ends any lease
            process = application.start();
            await(() -> db.fetch("select id from bookpost.email_outbox").isEmpty());
        }
        assertThat(provider.recipients()).containsExactly("ann@mail.example", "bob@mail.example");
    }

    private void start(ProcessBuilder application) throws IOException {
        process = application
                .redirectErrorStream(true)
                .redirectOutput(folder.resolve("log").toFile())
                .start();
    }

    private ProcessBuilder jdbcExample() {
        return java("-cp", "jdbc/target/classes:jdbc/target/dependency/*", "example.jdbc.SignUp");
    }

    private ProcessBuilder java(String... arguments) {
        ProcessBuilder builder = new ProcessBuilder(
                System.getProperty("java.home") + "/bin/java",
                "-XX:TieredStopAtLevel=1",
                "-XX:+UseSerialGC",
                "-XX:MetaspaceSize=256m");
        builder.command().addAll(List.of(arguments));
        builder.environment().put("DATABASE_URL", url);
        builder.environment().put("SMTP_PORT", String.valueOf(provider.port()));
        return builder.directory(EXAMPLES.toFile());
    }

    private boolean type(String address) throws IOException {
        int before = answers().size();
        process.outputWriter(UTF_8).append(address).append('\n').flush();
        await(() -> answers().size() > before);
        return answers().getLast().startsWith("Signed up");
    }

    private List<String> answers() {
        return log().lines()
                .filter(line -> line.matches("(Signed up|Rolled back) .*"))
                .toList();
    }

    private void await(BooleanSupplier condition) {
        Eventually.within(TIMEOUT, () -> !process.isAlive() || condition.getAsBoolean());
        assertThat(process.isAlive()).as(this::log).isTrue();
    }

    private String log() {
        return Assertions.contentOf(folder.resolve("log").toFile(), UTF_8);
    }
}
