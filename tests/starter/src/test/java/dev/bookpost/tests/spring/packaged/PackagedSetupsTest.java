package dev.bookpost.tests.spring.packaged;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.json.JsonMapper;
import dev.bookpost.outbox.MailOutbox;
import dev.bookpost.tests.TestDatabase;
import dev.bookpost.tests.install.Shell;
import dev.bookpost.tests.jdbc.MysqlServer;
import dev.bookpost.tests.jdbc.Sql;
import dev.bookpost.tests.spring.job.AsyncSignUps;
import dev.bookpost.tests.spring.job.EveryOption;
import dev.bookpost.tests.spring.job.Invitations;
import dev.bookpost.tests.spring.job.JavaxMailUser;
import dev.bookpost.tests.spring.job.SendWhileReading;
import dev.bookpost.tests.spring.job.SignUpWithEmail;
import jakarta.mail.Message.RecipientType;
import jakarta.mail.internet.MimeMessage;
import java.io.ByteArrayInputStream;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.jar.JarEntry;
import java.util.jar.JarFile;
import java.util.zip.ZipFile;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.simplejavamail.api.email.AttachmentResource;
import org.simplejavamail.api.email.Email;
import org.simplejavamail.api.email.Recipient;
import org.simplejavamail.converter.EmailConverter;
import org.springframework.jdbc.datasource.DriverManagerDataSource;
import org.springframework.util.FileSystemUtils;

/** The rule of {@code SpringSetupsTest}, with the packaged starter and the real libraries of each set-up. */
@Tag("full")
@Tag("setups")
class PackagedSetupsTest extends PackagedJobFixture {

    /** Returns the log of the run with the jar. */
    private String assertStartsWithAndWithoutTheJar(List<String> setup) throws IOException, InterruptedException {
        run(false, setup);
        return run(true, setup);
    }

    private void assertQueues(List<String> setup) throws IOException, InterruptedException {
        String url = "bookpost.outbox.url=smtp://127.0.0.1:" + server.port() + "?security=none";

        String log = run(true, setup, QUEUE, url, "job.send");

        assertThat(server.recipients()).as(log).containsExactly("ann@mail.example");
    }

    private String h2() {
        return "jdbc:h2:" + folder.resolve("shop") + ";DB_CLOSE_ON_EXIT=FALSE";
    }

    @ParameterizedTest
    @CsvSource({OLDEST + ", !jdbc", NEWEST + ", r2dbc"})
    void without_jdbc_the_starter_backs_off(String boot, String profiles) throws IOException, InterruptedException {
        resolve(boot, profiles);

        assertThat(assertStartsWithAndWithoutTheJar(List.of())).containsOnlyOnce("The outbox is off.");
    }

    @ParameterizedTest
    @ValueSource(strings = {OLDEST, NEWEST})
    void neither_a_mail_server_nor_the_database_is_needed_to_start(String boot)
            throws IOException, InterruptedException {
        resolve(boot, "jdbc");
        List<String> unavailable = List.of("spring.datasource.url=" + h2() + ";IFEXISTS=TRUE");

        assertThat(assertStartsWithAndWithoutTheJar(unavailable)).containsOnlyOnce("The outbox is off.");
        run(true, unavailable, QUEUE, "bookpost.outbox.migrate=false", "bookpost.outbox.dispatch=false");
        assertThat(run(true, List.of(QUEUE, "job.send"))).containsOnlyOnce("this process sends none");
    }

    @ParameterizedTest
    @CsvSource({OLDEST + ", jdbc liquibase", NEWEST + ", jdbc liquibase4"})
    void liquibase_can_drop_everything_first(String boot, String profiles) throws IOException, InterruptedException {
        resolve(boot, profiles);
        Files.copy(Path.of("src/test/resources/job/changelog.sql"), folder.resolve("changelog.sql"));
        List<String> setup =
                List.of("spring.liquibase.change-log=classpath:changelog.sql", "spring.liquibase.drop-first=true");

        assertStartsWithAndWithoutTheJar(setup);
        assertQueues(setup);
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void liquibase_applies_the_migration_script_as_the_manual_says(boolean isPostgres) throws Exception {
        resolve(NEWEST, "jdbc liquibase4");
        String url = isPostgres
                ? TestDatabase.createEmpty("liquibase")
                : MysqlServer.shared(MysqlServer.Product.MARIADB).createDatabase();
        Files.writeString(
                folder.resolve("outbox.sql"),
                MailOutbox.builder(new DriverManagerDataSource(url)).migrationSql());
        Files.writeString(folder.resolve("changelog.yaml"), """
                databaseChangeLog:
                - changeSet:
                    id: outbox
                    author: shop
                    changes:
                    - sqlFile:
                        path: outbox.sql
                        splitStatements: %s
                """.formatted(!isPostgres));

        assertQueues(List.of(
                "spring.datasource.url=" + url,
                "spring.liquibase.change-log=classpath:changelog.yaml",
                "bookpost.outbox.migrate=false"));
    }

    @Test
    void with_the_manuals_exclusion_no_class_is_in_two_jars() throws IOException, InterruptedException {
        resolve("3.5.16", "jdbc mail-without-duplicates");
        List<String> classes = new ArrayList<>();
        for (Path file : jars) {
            try (JarFile jar = new JarFile(file.toFile())) {
                jar.stream()
                        .map(JarEntry::getName)
                        .filter(name -> name.endsWith(".class") && !name.endsWith("module-info.class"))
                        .forEach(classes::add);
            }
        }

        assertThat(classes).contains("jakarta/mail/Session.class").doesNotHaveDuplicates();
        assertQueues(List.of());
    }

    @Test
    void a_full_pool_can_send_when_boot_fetches_connections_lazily() throws IOException, InterruptedException {
        resolve(NEWEST, "jdbc");
        String database = "spring.datasource.url=" + h2();
        run(true, List.of(QUEUE, database)); // migrating takes two connections

        String log = run(
                true,
                sendingFrom(SendWhileReading.class),
                database,
                "spring.datasource.connection-fetch=lazy",
                "spring.datasource.hikari.maximum-pool-size=1");

        assertThat(log).contains("Data source: LazyConnectionDataSourceProxy");
        assertThat(server.recipients()).as(log).containsExactly("ann@mail.example");
    }

    @Test
    void a_thread_that_mybatis_plus_routes_to_a_second_database_can_send() throws IOException, InterruptedException {
        resolve(OLDEST, "jdbc dynamic-datasource");

        String log = run(
                true,
                sendingFrom(SendWhileReading.class),
                "spring.datasource.dynamic.datasource.master.url=" + h2(),
                "spring.datasource.dynamic.datasource.reports.url=jdbc:h2:mem:reports",
                "job.route=reports");

        assertThat(server.accepted)
                .as(log)
                .singleElement()
                .satisfies(email -> assertThat(email.source()).contains("Read from REPORTS"));
    }

    @Test
    void micronaut_data_sends_what_commits_as_the_manual_says() throws IOException, InterruptedException {
        resolve(NEWEST, "jdbc micronaut");
        Path source = Path.of("src/test/resources/job/MicronautJob.java").toAbsolutePath();

        String log = runJava(true, List.of(source.toString(), "smtp://" + server.address() + "?security=none"));

        assertThat(source).content().contains("MailOutbox.builder(DelegatingDataSource.unwrapDataSource(dataSource))");
        assertThat(Shell.PROJECT.resolve("docs/using/special-setups.md"))
                .content()
                .contains("MailOutbox.builder(DelegatingDataSource.unwrapDataSource(dataSource))");
        assertThat(server.recipients()).as(log).containsExactly("ann@mail.example");
    }

    @ParameterizedTest
    @CsvSource({OLDEST + ", jdbc flyway", NEWEST + ", jdbc flyway4"})
    void flyway_can_follow_a_start_without_it_and_have_its_own_user(String boot, String profiles)
            throws IOException, InterruptedException, SQLException {
        resolve(boot, profiles);
        FileSystemUtils.copyRecursively(Path.of("src/test/resources/databases/shop"), folder.resolve("db/migration"));
        try (Connection connection = DriverManager.getConnection(h2(), "sa", "");
                Statement statement = connection.createStatement()) {
            statement.execute("create user app password 'secret'");
            statement.execute("grant select, insert, update, delete on schema public to app");
        }
        List<String> asOwner = List.of("spring.datasource.url=" + h2(), "spring.datasource.username=sa");
        run(true, asOwner, "spring.flyway.enabled=false");
        assertThat(run(true, asOwner)).contains("Successfully applied 1 migration");

        assertQueues(List.of(
                "spring.datasource.url=" + h2(),
                "spring.datasource.username=app",
                "spring.datasource.password=secret",
                "spring.flyway.user=sa",
                "spring.flyway.password=",
                "bookpost.outbox.schema=mail"));
    }

    @ParameterizedTest
    @ValueSource(strings = {OLDEST, NEWEST})
    void async_mail_methods_send_nothing_after_a_rollback(String boot) throws IOException, InterruptedException {
        resolve(boot, "jdbc");

        String log = run(
                true,
                List.of(
                        QUEUE,
                        "bookpost.outbox.shutdown-wait=2m",
                        "spring.mail.host=127.0.0.1",
                        "spring.mail.port=" + server.port(),
                        "spring.aop.proxy-target-class=false",
                        "spring.main.sources=" + AsyncSignUps.class.getName(),
                        "job.sign-ups=true"));

        assertThat(log).contains("55 members", "plain.welcome was not sent");
        assertThat(server.recipients()).containsExactlyInAnyOrderElementsOf(AsyncSignUps.committedRecipients());
    }

    @ParameterizedTest
    @ValueSource(strings = {OLDEST, NEWEST})
    void fifty_invitations_in_one_transaction_arrive_with_any_executor(String boot)
            throws IOException, InterruptedException {
        resolve(boot, "jdbc");

        for (Invitations.Setup setup : Invitations.Setup.values()) {
            server.accepted.clear();
            String log = run(
                    true,
                    sendingFrom(Invitations.class),
                    "spring.datasource.url=" + h2(), // the first run migrates it, which takes two connections
                    "spring.datasource.hikari.maximum-pool-size=" + (setup == Invitations.Setup.FULL_POOL ? 1 : 5),
                    "job.invitations=" + setup);

            assertThat(server.recipients())
                    .as(log)
                    .containsExactlyInAnyOrderElementsOf(Invitations.committedRecipients());
        }
    }

    private List<String> sendingFrom(Class<?> source) {
        return List.of(
                QUEUE,
                "bookpost.outbox.shutdown-wait=2m",
                "spring.mail.host=127.0.0.1",
                "spring.mail.port=" + server.port(),
                "spring.main.sources=" + source.getName());
    }

    @ParameterizedTest
    @CsvSource({"jdbc, simple-java-mail-8.12", "jdbc simple-java-mail-9, simple-java-mail-9."})
    void an_email_with_every_option_is_sent_with_either_version_of_simple_java_mail(String profiles, String jar)
            throws IOException, InterruptedException {
        resolve(NEWEST, profiles);
        assertThat(jars).anyMatch(path -> path.getFileName().toString().startsWith(jar));

        String log = run(true, sendingFrom(EveryOption.class));

        assertThat(log).doesNotContain("mail libraries", "Could not compose");
        assertThat(server.recipients())
                .as(log)
                .hasSize(6)
                .containsOnly("to@mail.example", "cc@mail.example", "bcc@mail.example");
        assertThat(server.accepted).allSatisfy(accepted -> {
            MimeMessage message = new MimeMessage(
                    null, new ByteArrayInputStream(accepted.source().getBytes(UTF_8)));
            Email email = EmailConverter.mimeMessageToEmail(message);
            assertThat(accepted.sender()).contains("bounces@shop.example");
            assertThat(email.getRecipients())
                    .extracting(Recipient::getName, Recipient::getAddress, Recipient::getType)
                    .containsExactly(
                            tuple("김, 민지", "to@mail.example", RecipientType.TO),
                            tuple("Cc Name", "cc@mail.example", RecipientType.CC));
            assertThat(email.getFromRecipient().getName()).isEqualTo("한강 가게");
            assertThat(message.getHeader("Reply-To")).containsExactly("reply+AbC9@shop.example");
            assertThat(message.getHeader("List-Unsubscribe")).containsExactly("<https://shop.example/unsubscribe>");
            assertThat(email.getSubject()).isEqualTo("주문 확정");
            assertThat(email.getPlainText()).isEqualTo("안녕하세요");
            assertThat(email.getEmbeddedImages())
                    .extracting(AttachmentResource::getName)
                    .containsExactly("logo.png");
            assertThat(email.getAttachments().getFirst().getName()).isIn("receipt.pdf", "영수증 1.pdf");
        });
    }

    @Test
    void mail_libraries_that_do_not_fit_cause_a_warning_and_lose_no_email() throws IOException, InterruptedException {
        String database = "spring.datasource.url=" + h2();
        resolve(NEWEST, "jdbc simple-java-mail-9 old-core-module");

        String log = run(
                true,
                sendingFrom(EveryOption.class).stream()
                        .filter(line -> !line.contains("shutdown-wait"))
                        .toList(),
                database,
                "bookpost.outbox.max-attempts=1",
                "bookpost.outbox.retry-delay=1s",
                "job.send");

        assertThat(log).containsPattern("WARN.*MailLibraryCheck.*Use Simple Java Mail 8.12 or 9");
        assertThat(server.recipients()).as(log).containsExactly("ann@mail.example");

        resolve(NEWEST, "jdbc simple-java-mail-9");
        run(true, sendingFrom(EveryOption.class), database); // the deduplication keys keep it from adding any
        assertThat(server.recipients()).hasSize(7);
    }

    @ParameterizedTest
    @ValueSource(strings = {"UTF8", "LATIN1"})
    void a_driver_that_releases_savepoints_loses_neither_the_member_nor_the_email(String encoding)
            throws IOException, InterruptedException {
        resolve(NEWEST, "jdbc pgjdbc-42.7.9");
        assertThat(jars).anyMatch(jar -> jar.endsWith("postgresql-42.7.9.jar"));
        Sql other = Sql.emptyDatabase();
        String name = other.value("select current_database()");
        other.execute("create database " + name + "_shop encoding '" + encoding + "' locale 'C' template template0");
        String url = other.url().replace("/" + name, "/" + name + "_shop") + "&autosave=always&cleanupSavepoints=true";

        String log = run(true, sendingFrom(SignUpWithEmail.class), "spring.datasource.url=" + url);

        assertThat(log).contains("subject is required", "Members: 1");
        assertThat(server.recipients()).containsExactly("ann@mail.example");
    }

    private void resolveWithJavaxMailFirst(String profiles) throws IOException, InterruptedException {
        resolve(OLDEST, profiles);
        jars = jars.stream()
                .sorted(Comparator.comparing(jar -> !jar.endsWith("jakarta.mail-1.6.7.jar")))
                .toList();
    }

    @Test
    void a_clash_with_javax_mail_causes_a_warning_whose_remedy_works() throws IOException, InterruptedException {
        resolveWithJavaxMailFirst("jdbc commons-email");
        assertThat(run(true, sendingFrom(JavaxMailUser.class))).contains("jakarta.activation-api 2.1.4");
        jars = jars.reversed();
        assertThat(run(true, sendingFrom(JavaxMailUser.class)))
                .contains("javax.mail throws java.lang.ClassCastException", "before Bookpost");

        resolveWithJavaxMailFirst("jdbc commons-email newer-mail");
        assertThat(run(true, sendingFrom(JavaxMailUser.class), "job.send"))
                .contains("javax.mail works")
                .doesNotContain("before Bookpost", "mail libraries");
        assertThat(server.recipients()).containsExactly("ann@mail.example");
    }

    @Test
    void the_ses_sender_of_spring_cloud_aws_is_replaced() throws IOException, InterruptedException {
        resolve(OLDEST, "jdbc ses");
        List<String> setup = List.of(
                "spring.cloud.aws.endpoint=http://127.0.0.1:" + server.port(),
                "spring.cloud.aws.region.static=us-east-1",
                "spring.cloud.aws.credentials.access-key=test",
                "spring.cloud.aws.credentials.secret-key=test");

        assertThat(run(true, setup)).doesNotContain("The outbox is off.");
        assertQueues(setup);
    }

    @Test
    void a_batch_step_without_a_database_transaction_can_send() throws IOException, InterruptedException {
        resolve(OLDEST, "jdbc batch");

        assertQueues(
                List.of(
                        "job.transaction-manager=org.springframework.batch.support.transaction.ResourcelessTransactionManager"));
    }

    @Test
    void a_jta_transaction_can_send() throws IOException, InterruptedException {
        resolve(OLDEST, "jdbc jta");
        List<String> setup = List.of(
                "spring.datasource.url=" + h2(),
                "atomikos.properties.transaction-manager-unique-name=job",
                "spring.jta.atomikos.properties.transaction-manager-unique-name=job",
                "spring.jta.atomikos.datasource.max-pool-size=8");

        assertThat(assertStartsWithAndWithoutTheJar(setup)).contains("Atomikos");
        assertQueues(setup);
    }

    @Test
    void java_17_can_load_the_check_that_refuses_it_and_gradle_is_told_the_same() throws IOException {
        String base = PublishedLibrary.REPOSITORY
                + "/dev/bookpost/bookpost-outbox-spring-boot-starter/0.13.0/bookpost-outbox-spring-boot-starter-0.13.0";
        try (ZipFile jar = new ZipFile(base + ".jar")) {
            byte[] check = jar.getInputStream(jar.getEntry("dev/bookpost/spring/JavaVersion.class"))
                    .readAllBytes();
            assertThat(check[7]).as("the class file's major version").isEqualTo((byte) 61);
        }
        JsonNode variants =
                new JsonMapper().readTree(new File(base + ".module")).get("variants");

        assertThat(Path.of(base + ".pom")).content().contains("published-with-gradle-metadata");
        assertThat(variants).hasSize(2).allSatisfy(variant -> {
            assertThat(variant.at("/attributes/org.gradle.jvm.version").asInt()).isEqualTo(25);
            assertThat(variant.get("dependencies").findValuesAsText("module"))
                    .contains("bookpost-outbox", "spring-context-support")
                    .doesNotContain("flyway-core");
        });
    }
}
