package dev.bookpost.tests.spring.pools;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;

import com.alibaba.druid.pool.DruidDataSource;
import com.alibaba.druid.wall.WallConfig;
import com.alibaba.druid.wall.WallFilter;
import dev.bookpost.domain.outbox.MailState;
import dev.bookpost.outbox.JdbcMailOutbox;
import dev.bookpost.outbox.MailOutbox;
import dev.bookpost.outbox.MailOutboxBuilder;
import dev.bookpost.outbox.OutboxConsole;
import dev.bookpost.spring.MailOutboxAutoConfiguration;
import dev.bookpost.spring.MailOutboxCustomizer;
import dev.bookpost.tests.Eventually;
import dev.bookpost.tests.install.Shell;
import dev.bookpost.tests.jdbc.Dbms;
import dev.bookpost.tests.jdbc.Jdbc;
import dev.bookpost.tests.jdbc.OnDatabases;
import dev.bookpost.tests.operations.ConsoleClient;
import dev.bookpost.tests.outbox.FakeGateway;
import dev.bookpost.tests.resend.LossConsole;
import dev.bookpost.tests.spring.SpringHost;
import dev.bookpost.tests.store.StoreFixture;
import dev.bookpost.tests.store.StoreUnderTest;
import java.io.IOException;
import java.lang.reflect.Proxy;
import java.nio.file.Files;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javax.sql.DataSource;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.Parameter;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.aop.support.AopUtils;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.context.properties.bind.Bindable;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.boot.context.properties.source.MapConfigurationPropertySource;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.jdbc.datasource.DataSourceTransactionManager;
import org.springframework.jdbc.datasource.DelegatingDataSource;
import org.springframework.jdbc.datasource.DriverManagerDataSource;
import org.springframework.mail.javamail.JavaMailSender;
import org.springframework.transaction.support.TransactionTemplate;

/** Behind something that reads SQL, the outbox either sends or refuses to start. */
@Tag("slow")
@OnDatabases({Dbms.POSTGRESQL, Dbms.MARIADB, Dbms.MYSQL})
class FirewallContract {

    private static final String WALL_CONFIG = "spring.datasource.druid.filter.wall.config";
    private static final Pattern SETTING = Pattern.compile("([a-z-]+)=(true|false)");

    private final FakeGateway gateway = new FakeGateway();
    private String url;

    @Parameter
    Dbms dbms;

    @BeforeEach
    void create() {
        url = dbms.createDatabase();
    }

    private boolean isPostgres() {
        return url.startsWith("jdbc:postgresql");
    }

    private void createTables() {
        MailOutbox.builder(new DriverManagerDataSource(url)).build().close();
    }

    /** Returns Druid with {@code filters: stat,wall}, and these changes to the wall's defaults. */
    private DruidDataSource druid(Map<String, String> settings) throws SQLException {
        DruidDataSource pool = new DruidDataSource();
        pool.setUrl(url);
        pool.setTestWhileIdle(false);
        pool.setFilters("stat,wall");
        pool.init();
        WallConfig config = wallOf(pool).getConfig();
        config.setConditionAndAlwayTrueAllow(false); // the default of Druid 1.2.20
        new Binder(new MapConfigurationPropertySource(settings)).bind("", Bindable.ofInstance(config));
        return pool;
    }

    private static WallFilter wallOf(DruidDataSource pool) {
        return (WallFilter) pool.getProxyFilters().getLast();
    }

    private ApplicationContextRunner application(DataSource pool) {
        return new ApplicationContextRunner()
                .withConfiguration(AutoConfigurations.of(MailOutboxAutoConfiguration.class))
                .withBean(DataSource.class, () -> new DelegatingDataSource(pool)) // the context must not close it
                .withBean(MailOutboxCustomizer.class, () -> builder -> builder.gateway(gateway))
                .withPropertyValues("bookpost.outbox.mail-sender=true", "bookpost.outbox.keep-contents=1d");
    }

    /** Returns the settings that the failed start asks for on this database. */
    private Map<String, String> remedy() throws SQLException {
        try (DruidDataSource pool = druid(Map.of())) {
            String message = catchThrowable(
                            () -> MailOutbox.builder(pool).gateway(gateway).open())
                    .getMessage();
            String advice = message.substring(
                    message.indexOf(WALL_CONFIG), message.indexOf(isPostgres() ? "See docs" : "On PostgreSQL"));
            return SETTING.matcher(advice)
                    .results()
                    .collect(Collectors.toMap(found -> found.group(1), found -> found.group(2)));
        }
    }

    @ParameterizedTest
    @CsvSource({"false, true", "true, true", "true, false"})
    void druids_default_wall_stops_the_start_and_is_named(boolean hasTables, boolean migrate) throws SQLException {
        if (hasTables) {
            createTables();
        }
        try (DruidDataSource pool = druid(Map.of())) {
            application(pool)
                    .withPropertyValues("bookpost.outbox.migrate=" + migrate)
                    .run(context -> assertThat(context)
                            .getFailure()
                            .hasStackTraceContaining("Druid's wall filter")
                            .hasStackTraceContaining(WALL_CONFIG));
            try (Connection connection = pool.getConnection()) {
                assertThat(connection.getNetworkTimeout()).isZero();
            }
        }
    }

    @Test
    void with_the_remedy_from_the_message_emails_are_sent_and_the_console_works() throws SQLException, IOException {
        Map<String, String> remedy = remedy();
        String manual = Files.readString(Shell.PROJECT.resolve("docs/using/special-setups.md"));
        remedy.forEach((name, value) -> assertThat(manual).contains(WALL_CONFIG + "." + name + "=" + value));

        try (DruidDataSource pool = druid(remedy)) {
            application(pool).run(context -> {
                JavaMailSender sender = context.getBean(JavaMailSender.class);
                new TransactionTemplate(new DataSourceTransactionManager(context.getBean(DataSource.class)))
                        .executeWithoutResult(status -> sender.send(SpringHost.message(StoreFixture.ANN)));
                sender.send(SpringHost.message("bob@mail.example", "eve@mail.example"));
                operate(context.getBean(JdbcMailOutbox.class));
            });
            assertThat(wallOf(pool).getProvider().getViolationCount()).isZero();
        }
    }

    private void operate(JdbcMailOutbox outbox) {
        Eventually.until(
                () -> outbox.list(Set.of(MailState.SENT), null, 10).items().size() == 3);
        UUID id = gateway.given().getFirst().id();
        ConsoleClient console = new ConsoleClient(() -> OutboxConsole.builder(outbox));
        Stream.of("/", "/mails?state=DEAD", "/mails?state=UNDELIVERED", "/mails/" + id, "/suppressions")
                .forEach(console::page);
        assertThat(List.of("/mails", "/mails?q=ann", "/export?state=SENT"))
                .map(console::page)
                .allMatch(page -> page.contains(StoreFixture.ANN));

        outbox.pause();
        outbox.resend(id);
        outbox.resume();
        Eventually.until(() -> gateway.given().size() == 4);
        try (StoreUnderTest database = new StoreUnderTest(url)) {
            database.bounceAllSent();
        }
        LossConsole losses = new LossConsole(console);
        assertThat(console.page("/")).contains("Can be resent until");
        assertThat(losses.run("do=resend-all&q=bob@mail.example")).contains("1 copy was queued");
        assertThat(losses.run("do=dismiss-all&q=eve@mail.example")).contains("1 email was dismissed");
        outbox.erase("eve@mail.example");
    }

    @Test
    void with_only_a_part_of_the_remedy_a_start_that_succeeds_can_send() throws SQLException {
        Map<String, String> remedy = remedy();
        createTables();
        for (String missing : remedy.keySet()) {
            Map<String, String> others = new HashMap<>(remedy);
            others.remove(missing);
            try (DruidDataSource pool = druid(others);
                    JdbcMailOutbox outbox = builder(pool)
                            .skipMigrations()
                            .keepContents(Duration.ofDays(1))
                            .build()) {
                Throwable refusal = catchThrowable(outbox::start);
                if (refusal == null) {
                    assertSends(outbox, pool);
                } else {
                    assertThat(refusal).hasMessageContaining(missing);
                }
            }
        }
    }

    @Test
    void a_firewall_that_rejects_only_the_check_of_privileges_does_not_stop_the_start() throws SQLException {
        Map<String, String> settings = new HashMap<>(remedy());
        settings.put("select-all-column-allow", "false");
        createTables();

        try (DruidDataSource pool = druid(settings);
                JdbcMailOutbox outbox = builder(pool).skipMigrations().open()) {
            assertThat(outbox.isRunning()).isTrue();
        }
    }

    private MailOutboxBuilder builder(DataSource pool) {
        return MailOutbox.builder(pool).gateway(gateway).from("hello@shop.example");
    }

    private static void assertSends(JdbcMailOutbox outbox, DataSource pool) throws SQLException {
        try (Connection connection = Jdbc.begin(pool)) {
            UUID id = outbox.enqueue(connection, StoreFixture.welcome(StoreFixture.ANN));
            connection.commit();
            Eventually.until(() -> outbox.status(id).orElseThrow().state() == MailState.SENT);
        }
    }

    @ParameterizedTest
    @CsvSource({
        "syntax error, 42601, 0",
        "You have an error in your SQL syntax, 42000, 1064",
        "Query not allowed, 42000, 1148",
        "Statement was blocked by Firewall, 28000, 1045"
    })
    void another_parser_or_firewall_stops_the_start_with_its_own_words(String message, String state, int code) {
        createTables();
        try (JdbcMailOutbox outbox =
                builder(failing(() -> new SQLException(message, state, code))).build()) {
            assertThatThrownBy(outbox::start)
                    .isInstanceOf(IllegalStateException.class)
                    .hasMessageContainingAll(message, "firewall");
        }
    }

    @ParameterizedTest
    @CsvSource({
        "read-only transaction, 25006, 0",
        "running with the --read-only option, HY000, 1290",
        "lock timeout, 55P03, 0",
        "deadlock, 40001, 1213",
        "too many connections, 53300, 0",
        "exceeded max_user_connections, 42000, 1226",
        "access denied, 28000, 1045"
    })
    void an_outage_does_not_stop_the_start(String message, String state, int code) throws SQLException {
        createTables();
        AtomicReference<SQLException> outage = new AtomicReference<>(new SQLException(message, state, code));
        DataSource pool = failing(outage::get);
        try (JdbcMailOutbox outbox = builder(pool).open()) {
            outage.set(null);
            assertSends(outbox, pool);
        }
    }

    /** Fails the statements that lock emails, for as long as there is an error to throw. */
    private DataSource failing(Supplier<SQLException> error) {
        return (DataSource) intercept(DataSource.class, new DriverManagerDataSource(url), error);
    }

    private static Object intercept(Class<?> type, Object target, Supplier<SQLException> error) {
        return Proxy.newProxyInstance(
                FirewallContract.class.getClassLoader(), new Class<?>[] {type}, (self, method, arguments) -> {
                    SQLException failure = error.get();
                    if (failure != null
                            && arguments != null
                            && arguments[0] instanceof String sql
                            && sql.contains("skip locked")) {
                        throw failure;
                    }
                    Object result = AopUtils.invokeJoinpointUsingReflection(target, method, arguments);
                    return result instanceof Connection || result instanceof Statement
                            ? intercept(method.getReturnType(), result, error)
                            : result;
                });
    }
}
