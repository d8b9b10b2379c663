package dev.bookpost.tests.spring.operations;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertTimeoutPreemptively;

import com.zaxxer.hikari.HikariDataSource;
import dev.bookpost.spring.MailOutboxAutoConfiguration;
import dev.bookpost.tests.Eventually;
import dev.bookpost.tests.jdbc.SilentProxy;
import dev.bookpost.tests.spring.SpringHost;
import io.micrometer.prometheusmetrics.PrometheusConfig;
import io.micrometer.prometheusmetrics.PrometheusMeterRegistry;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Collectors;
import javax.sql.DataSource;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.springframework.boot.actuate.autoconfigure.health.HealthContributorAutoConfiguration;
import org.springframework.boot.actuate.autoconfigure.health.HealthEndpointAutoConfiguration;
import org.springframework.boot.actuate.autoconfigure.jdbc.DataSourceHealthContributorAutoConfiguration;
import org.springframework.boot.actuate.autoconfigure.metrics.MetricsAutoConfiguration;
import org.springframework.boot.actuate.autoconfigure.metrics.SystemMetricsAutoConfiguration;
import org.springframework.boot.actuate.health.CompositeHealth;
import org.springframework.boot.actuate.health.HealthEndpoint;
import org.springframework.boot.actuate.health.Status;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.context.ApplicationContext;

/** Compares an application's metrics and health during an outage of its database, with and without the starter. */
class DatabaseOutageTest extends SpringHost {
    private static final String DEAD = "bookpost_outbox_mails{state=\"dead\"} ";

    enum Outage {
        STOPPED,
        SILENT
    }

    /** The pool waits for an hour, so an endpoint that waits for it cannot pass on any machine. */
    @ParameterizedTest
    @EnumSource
    @Tag("slow")
    void metrics_and_health_answer_as_they_do_without_the_starter(Outage outage) throws IOException {
        SilentProxy network = closeLater(new SilentProxy(DATABASE_URL));
        HikariDataSource database = pool(network.url(), 2);
        database.setConnectionTimeout(Duration.ofHours(1).toMillis());
        ApplicationContextRunner application = application(database, "management.health.db.enabled=false");

        application.run(plain -> withStarter(application).run(ours -> {
            begin(outage, network, database);

            assertTimeoutPreemptively(Eventually.LONGEST, () -> {
                assertThat(ownMetrics(ours)).isNotEmpty().isEqualTo(ownMetrics(plain));
                assertThat(scrape(ours)).contains(DEAD + "NaN", "bookpost_dispatcher_stalled 0");
                assertThat(health(ours).getStatus()).isEqualTo(health(plain).getStatus());
                assertThat(indicators(ours))
                        .containsAllEntriesOf(indicators(plain))
                        .containsEntry("mail", Status.UP)
                        .containsEntry("mailOutbox", Status.UNKNOWN);
            });
        }));
    }

    @ParameterizedTest
    @EnumSource
    @Tag("slow")
    void the_outage_is_named_once_the_pool_gives_up(Outage outage) throws IOException {
        SilentProxy network = closeLater(new SilentProxy(DATABASE_URL));
        HikariDataSource database = pool(network.url(), 2);
        database.setConnectionTimeout(250);
        database.setInitializationFailTimeout(-1);
        ApplicationContextRunner application = application(database, "bookpost.outbox.migrate=false");

        application.run(plain -> withStarter(application).run(ours -> {
            Eventually.until(() -> scrape(ours).contains(DEAD + "0"));
            begin(outage, network, database);

            Eventually.until(() -> scrape(ours).contains(DEAD + "NaN"));
            Eventually.until(() -> Status.DOWN.equals(indicators(ours).get("mailOutbox")));
            assertThat(indicators(ours)).containsAllEntriesOf(indicators(plain)).containsEntry("db", Status.DOWN);
        }));
    }

    @ParameterizedTest
    @CsvSource({
        "management.health.mailOutbox.enabled=false, other=, false",
        "management.health.mail-outbox.enabled=no, other=, false",
        "management.health.defaults.enabled=false, other=, false",
        "management.health.defaults.enabled=false, management.health.mailOutbox.enabled=true, true",
        "management.health.defaults.enabled=false, management.endpoint.health.group.a.include=*, false",
        "management.health.defaults.enabled=false, 'management.endpoint.health.group.a.include=*, mailOutbox', true",
        "management.health.defaults.enabled=false, management.endpoint.health.group.a.include[0]=mailOutbox, true",
        "management.health.defaults.enabled=false, management.endpoint.health.group.a.exclude=mailOutbox, true",
        "management.health.defaults.enabled=false, management.endpoint.health.group.a.show-details=always, false"
    })
    void the_indicator_obeys_spring_boots_switches(String first, String second, boolean isOn) {
        withStarter(application(pool, first, second))
                .run(ours -> assertThat(ours.containsBean("mailOutboxHealthIndicator"))
                        .isEqualTo(isOn));
    }

    /** Listens on the closed proxy's port, once that is free. The system then accepts connections, and nobody answers them. */
    private static ServerSocket listenInPlaceOf(SilentProxy closed) {
        int port = URI.create(closed.url().substring("jdbc:".length())).getPort();
        AtomicReference<ServerSocket> server = new AtomicReference<>();
        Eventually.until(() -> {
            try {
                server.set(new ServerSocket(port, 50, InetAddress.getLoopbackAddress()));
                return true;
            } catch (IOException stillInUse) {
                return false;
            }
        });
        return server.get();
    }

    private void begin(Outage outage, SilentProxy network, HikariDataSource database) throws IOException {
        network.close();
        if (outage == Outage.SILENT) {
            closeLater(listenInPlaceOf(network));
        }
        database.getHikariPoolMXBean().softEvictConnections();
    }

    private static ApplicationContextRunner application(DataSource database, String... properties) {
        return new ApplicationContextRunner()
                .withInitializer(context -> context.getBeanFactory().registerSingleton("dataSource", database))
                .withBean(PrometheusMeterRegistry.class, () -> new PrometheusMeterRegistry(PrometheusConfig.DEFAULT))
                .withConfiguration(AutoConfigurations.of(
                        MetricsAutoConfiguration.class,
                        SystemMetricsAutoConfiguration.class,
                        HealthContributorAutoConfiguration.class,
                        DataSourceHealthContributorAutoConfiguration.class,
                        HealthEndpointAutoConfiguration.class))
                .withPropertyValues("management.endpoints.web.exposure.include=health")
                .withPropertyValues(properties);
    }

    private static ApplicationContextRunner withStarter(ApplicationContextRunner application) {
        return application
                .withConfiguration(AutoConfigurations.of(MailOutboxAutoConfiguration.class))
                .withPropertyValues("bookpost.outbox.mail-sender=true", "bookpost.outbox.dispatch=false");
    }

    private static String scrape(ApplicationContext context) {
        return context.getBean(PrometheusMeterRegistry.class).scrape();
    }

    private static List<String> ownMetrics(ApplicationContext context) {
        return scrape(context)
                .lines()
                .filter(line -> line.startsWith("# TYPE") && !line.contains("bookpost_"))
                .toList();
    }

    private static CompositeHealth health(ApplicationContext context) {
        return (CompositeHealth) context.getBean(HealthEndpoint.class).health();
    }

    private static Map<String, Status> indicators(ApplicationContext context) {
        return health(context).getComponents().entrySet().stream()
                .collect(Collectors.toMap(
                        Map.Entry::getKey, indicator -> indicator.getValue().getStatus()));
    }
}
