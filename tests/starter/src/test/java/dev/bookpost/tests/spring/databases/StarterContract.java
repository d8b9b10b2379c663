package dev.bookpost.tests.spring.databases;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.zaxxer.hikari.HikariDataSource;
import dev.bookpost.domain.outbox.MailState;
import dev.bookpost.outbox.JdbcMailOutbox;
import dev.bookpost.spring.MailOutboxAutoConfiguration;
import dev.bookpost.spring.MailOutboxCustomizer;
import dev.bookpost.tests.Eventually;
import dev.bookpost.tests.jdbc.Dbms;
import dev.bookpost.tests.jdbc.Jdbc;
import dev.bookpost.tests.jdbc.OnDatabases;
import dev.bookpost.tests.outbox.FakeGateway;
import dev.bookpost.tests.spring.SpringHost;
import dev.bookpost.tests.store.StoreFixture;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import javax.sql.DataSource;
import org.flywaydb.core.Flyway;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.params.AfterParameterizedClassInvocation;
import org.junit.jupiter.params.BeforeParameterizedClassInvocation;
import org.junit.jupiter.params.Parameter;
import org.springframework.boot.Banner;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.actuate.health.Status;
import org.springframework.boot.autoconfigure.ImportAutoConfiguration;
import org.springframework.boot.autoconfigure.flyway.FlywayMigrationInitializer;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.support.GenericApplicationContext;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.DataSourceTransactionManager;
import org.springframework.jdbc.datasource.lookup.AbstractRoutingDataSource;
import org.springframework.mail.SimpleMailMessage;
import org.springframework.mail.javamail.JavaMailSender;
import org.springframework.transaction.support.TransactionSynchronization;
import org.springframework.transaction.support.TransactionSynchronizationManager;
import org.springframework.transaction.support.TransactionTemplate;

/** The starter, with the same set-up as on PostgreSQL, in an application that has Flyway migrations of its own. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@OnDatabases({Dbms.H2, Dbms.MARIADB, Dbms.MYSQL})
public class StarterContract {

    @ImportAutoConfiguration(MailOutboxAutoConfiguration.class)
    static class Application {}

    private enum Route {
        PRIMARY,
        OTHER_URL,
        TENANT
    }

    private final FakeGateway gateway = new FakeGateway();
    private final Map<Route, HikariDataSource> pools = new EnumMap<>(Route.class);
    private final ThreadLocal<Route> route = ThreadLocal.withInitial(() -> Route.PRIMARY);
    private final AbstractRoutingDataSource routed = new AbstractRoutingDataSource() {
        @Override
        protected Object determineCurrentLookupKey() {
            return route.get();
        }
    };
    private ConfigurableApplicationContext context;
    private JdbcMailOutbox outbox;

    @Parameter
    Dbms dbms;

    @BeforeParameterizedClassInvocation
    void start() {
        String url = dbms.createDatabase();
        pools.put(Route.PRIMARY, Jdbc.pool(url, 4));
        pools.put(Route.OTHER_URL, Jdbc.pool(otherUrl(url), 1));
        pools.put(Route.TENANT, Jdbc.pool(dbms.createDatabase(), 2));
        routed.setTargetDataSources(Map.copyOf(pools));
        routed.afterPropertiesSet();
        context = run(routed, gateway);
        outbox = context.getBean(JdbcMailOutbox.class);
    }

    private static String otherUrl(String url) {
        return url.startsWith("jdbc:h2") ? url : url + "&connectTimeout=12345";
    }

    public static ConfigurableApplicationContext run(DataSource dataSource, FakeGateway gateway, String... arguments) {
        SpringApplication application = new SpringApplication(Application.class);
        application.setWebApplicationType(WebApplicationType.NONE);
        application.setBannerMode(Banner.Mode.OFF);
        application.setRegisterShutdownHook(false);
        application.setListeners(List.of()); // they would reset the logging of other tests
        application.addInitializers((GenericApplicationContext beans) -> {
            beans.getBeanFactory().registerSingleton("dataSource", dataSource);
            beans.registerBean(MailOutboxCustomizer.class, () -> builder -> builder.gateway(gateway));
            // Lazy, so that it runs early only if the starter asks for it.
            beans.registerBean(
                    FlywayMigrationInitializer.class,
                    () -> new FlywayMigrationInitializer(flyway(dataSource)),
                    definition -> definition.setLazyInit(true));
        });
        return application.run(Stream.concat(Stream.of("--bookpost.outbox.mail-sender=true"), Stream.of(arguments))
                .toArray(String[]::new));
    }

    private static Flyway flyway(DataSource dataSource) {
        return Flyway.configure()
                .dataSource(dataSource)
                .locations("classpath:databases/shop")
                .load();
    }

    @BeforeEach
    void forget() {
        gateway.given().clear();
        route.remove();
        Jdbc.query(routed, "delete from bookpost_email");
        Jdbc.query(routed, "delete from shop_order");
    }

    @AfterParameterizedClassInvocation
    void stop() {
        context.close();
        pools.values().forEach(HikariDataSource::close);
    }

    private void send() {
        SimpleMailMessage message = new SimpleMailMessage();
        message.setFrom("hello@shop.example");
        message.setTo(StoreFixture.ANN);
        message.setText("Hello");
        context.getBean(JavaMailSender.class).send(message);
    }

    private void order() {
        new JdbcTemplate(routed).update("insert into shop_order values (1)");
    }

    private static TransactionTemplate transaction(DataSource dataSource) {
        return new TransactionTemplate(new DataSourceTransactionManager(dataSource));
    }

    private static void afterCommit(Runnable work) {
        TransactionSynchronizationManager.registerSynchronization(new TransactionSynchronization() {
            @Override
            public void afterCommit() {
                work.run();
            }
        });
    }

    private void assertStored(long orders, long emails) {
        route.remove();
        assertThat(List.of(Jdbc.count(routed, "shop_order"), Jdbc.count(routed, "bookpost_email")))
                .containsExactly(orders, emails);
        Eventually.until(
                () -> outbox.list(Set.of(MailState.SENT), null, 10).items().size() == emails);
    }

    @Test
    void the_applications_migrations_run_first_and_stay_valid() {
        flyway(routed).validate();

        assertThat(flyway(routed).info().applied())
                .allMatch(migration -> !migration.getType().isBaseline());
    }

    @Test
    void an_email_commits_and_rolls_back_with_the_application() {
        for (boolean fails : List.of(true, false)) {
            transaction(routed).executeWithoutResult(status -> {
                order();
                send();
                if (fails) {
                    status.setRollbackOnly();
                }
            });
        }

        assertStored(1, 1);
        assertThat(SpringHost.awaitHealth(context).getStatus()).isEqualTo(Status.UP);
    }

    @Test
    void emails_can_be_sent_outside_a_transaction_in_a_read_only_one_and_after_a_commit() {
        send();
        TransactionTemplate readOnly = transaction(routed);
        readOnly.setReadOnly(true);
        readOnly.executeWithoutResult(status -> send());
        transaction(routed).executeWithoutResult(status -> afterCommit(this::send));

        assertStored(0, 3);
    }

    @Test
    void sending_never_commits_the_applications_pending_work() {
        transaction(routed).executeWithoutResult(status -> {
            order();
            // A manager without synchronization hides its transaction like this.
            TransactionSynchronizationManager.setActualTransactionActive(false);
            send();
            status.setRollbackOnly();
        });

        assertStored(0, 1);
    }

    @Test
    void the_commit_of_an_inner_transaction_on_another_database_does_not_commit_the_outer_one() {
        transaction(routed).executeWithoutResult(outer -> {
            order();
            transaction(pools.get(Route.TENANT)).executeWithoutResult(inner -> afterCommit(this::send));
            outer.setRollbackOnly();
        });
        assertStored(0, 0);

        transaction(pools.get(Route.TENANT))
                .executeWithoutResult(
                        outer -> transaction(routed).executeWithoutResult(inner -> afterCommit(this::send)));
        assertStored(0, 1);
    }

    @Test
    void another_url_for_the_same_database_is_accepted_and_another_database_is_refused() {
        route.set(Route.OTHER_URL);
        transaction(routed).executeWithoutResult(status -> send());

        route.set(Route.TENANT);
        assertThatThrownBy(() -> transaction(routed).executeWithoutResult(status -> send()))
                .hasMessageContaining("another database");
        assertStored(0, 1);
    }
}
