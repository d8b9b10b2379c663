package dev.bookpost.tests.spring.config;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.bookpost.outbox.JdbcMailOutbox;
import dev.bookpost.outbox.MailOutbox;
import dev.bookpost.spring.MailOutboxAutoConfiguration;
import dev.bookpost.spring.TransactionalOutbox;
import dev.bookpost.tests.Eventually;
import dev.bookpost.tests.http.LogRecorder;
import dev.bookpost.tests.spring.SpringHost;
import java.util.Map;
import java.util.UUID;
import java.util.stream.Stream;
import javax.management.MBeanServer;
import javax.management.MBeanServerFactory;
import javax.sql.DataSource;
import org.flywaydb.core.Flyway;
import org.flywaydb.core.api.configuration.Configuration;
import org.junit.jupiter.api.Named;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.beans.factory.FactoryBean;
import org.springframework.beans.factory.config.BeanDefinitionCustomizer;
import org.springframework.boot.actuate.autoconfigure.endpoint.EndpointAutoConfiguration;
import org.springframework.boot.actuate.autoconfigure.endpoint.jmx.JmxEndpointAutoConfiguration;
import org.springframework.boot.actuate.autoconfigure.health.HealthEndpointAutoConfiguration;
import org.springframework.boot.actuate.endpoint.InvalidEndpointRequestException;
import org.springframework.boot.actuate.endpoint.InvocationContext;
import org.springframework.boot.actuate.endpoint.SecurityContext;
import org.springframework.boot.actuate.endpoint.jmx.ExposableJmxEndpoint;
import org.springframework.boot.actuate.endpoint.jmx.JmxEndpointsSupplier;
import org.springframework.boot.actuate.health.HealthEndpoint;
import org.springframework.boot.actuate.health.HealthIndicator;
import org.springframework.boot.actuate.health.Status;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.autoconfigure.jmx.JmxAutoConfiguration;
import org.springframework.boot.autoconfigure.mail.MailSenderAutoConfiguration;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.DriverManagerDataSource;
import org.springframework.jdbc.datasource.lookup.AbstractRoutingDataSource;
import org.springframework.mail.SimpleMailMessage;
import org.springframework.mail.javamail.JavaMailSender;
import org.springframework.mail.javamail.JavaMailSenderImpl;
import org.springframework.mail.javamail.MimeMessageHelper;

/** A context that starts without the starter also starts with it, unless a setting asks for what cannot work. */
@Tag("slow")
class SpringSetupsTest {

    private static final AutoConfigurations STARTER = AutoConfigurations.of(MailOutboxAutoConfiguration.class);
    private static final String QUEUE = "bookpost.outbox.mail-sender=true";
    private static final ApplicationContextRunner APPLICATION = new ApplicationContextRunner()
            .withConfiguration(
                    AutoConfigurations.of(MailSenderAutoConfiguration.class, HealthEndpointAutoConfiguration.class));

    private static DataSource h2() {
        return new DriverManagerDataSource("jdbc:h2:mem:" + UUID.randomUUID() + ";DB_CLOSE_DELAY=60");
    }

    private static DataSource unavailable() {
        return new DriverManagerDataSource("jdbc:h2:mem:missing;IFEXISTS=TRUE");
    }

    private static ApplicationContextRunner on(DataSource database) {
        return APPLICATION.withBean("shop", DataSource.class, () -> database);
    }

    private static SimpleMailMessage message() {
        SimpleMailMessage message = new SimpleMailMessage();
        message.setFrom("hello@shop.example");
        message.setTo("ann@mail.example");
        message.setText("Hello");
        return message;
    }

    static Stream<Named<ApplicationContextRunner>> unusable() {
        AbstractRoutingDataSource tenants = new AbstractRoutingDataSource() {
            @Override
            protected Object determineCurrentLookupKey() {
                return null;
            }
        };
        tenants.setTargetDataSources(Map.of());
        return Stream.of(
                Named.of("no data source", APPLICATION),
                Named.of("two data sources", on(h2()).withBean("reports", DataSource.class, SpringSetupsTest::h2)),
                Named.of("an unavailable database", on(unavailable())),
                Named.of("a database for each tenant", on(tenants)),
                Named.of(
                        "two mail senders",
                        on(h2()).withBean("orders", JavaMailSenderImpl.class)
                                .withBean("news", JavaMailSenderImpl.class)),
                Named.of(
                        "a mail proxy",
                        on(h2()).withPropertyValues(
                                        "spring.mail.host=127.0.0.1",
                                        "spring.mail.properties.mail.smtp.proxy.host=127.0.0.1")));
    }

    @ParameterizedTest
    @MethodSource("unusable")
    void the_jar_alone_backs_off_with_one_line(ApplicationContextRunner application) {
        application.run(context -> assertThat(context).hasNotFailed());
        try (LogRecorder log = new LogRecorder("dev.bookpost.spring")) {
            application.withConfiguration(STARTER).run(context -> {
                assertThat(context).doesNotHaveBean(MailOutbox.class).doesNotHaveBean(TransactionalOutbox.class);
                assertThat(context.getBean(HealthEndpoint.class).health().getStatus())
                        .isNotEqualTo(Status.DOWN);
            });

            assertThat(log.messages()).singleElement().asString().startsWith("The outbox is off.");
        }
    }

    @Test
    void an_exposed_endpoint_that_outlives_the_outbox_says_that_it_is_off() {
        on(unavailable())
                .withConfiguration(STARTER)
                .withConfiguration(AutoConfigurations.of(
                        JmxAutoConfiguration.class,
                        EndpointAutoConfiguration.class,
                        JmxEndpointAutoConfiguration.class))
                .withBean("mbeanServer", MBeanServer.class, MBeanServerFactory::newMBeanServer)
                .withPropertyValues("spring.jmx.enabled=true", "management.endpoints.jmx.exposure.include=mailoutbox")
                .run(context -> assertThat(
                                context.getBean(JmxEndpointsSupplier.class).getEndpoints())
                        .flatExtracting(ExposableJmxEndpoint::getOperations)
                        .hasSize(3)
                        .allSatisfy(operation -> assertThatThrownBy(() -> operation.invoke(new InvocationContext(
                                        SecurityContext.NONE, Map.of("what", "emails", "action", "pause"))))
                                .isInstanceOf(InvalidEndpointRequestException.class)
                                .hasMessageStartingWith("The outbox is off")));
    }

    record Service(TransactionalOutbox outbox) {}

    @ParameterizedTest
    @MethodSource("unusable")
    void an_application_that_asks_for_the_outbox_does_not_start_without_it(ApplicationContextRunner application) {
        ApplicationContextRunner withStarter = application.withConfiguration(STARTER);

        withStarter.withPropertyValues(QUEUE).run(context -> assertThat(context).hasFailed());
        withStarter.withBean(Service.class).run(context -> assertThat(context).hasFailed());
    }

    @ParameterizedTest
    @ValueSource(strings = {"property", "name", "primary", "other is a fallback", "other is no candidate"})
    void one_of_several_data_sources_is_chosen(String by) {
        DataSource chosen = h2();
        BeanDefinitionCustomizer other = bean -> {
            bean.setFallback(by.equals("other is a fallback"));
            bean.setAutowireCandidate(!by.equals("other is no candidate"));
        };
        APPLICATION
                .withConfiguration(STARTER)
                .withBean("reports", DataSource.class, SpringSetupsTest::unavailable, other)
                .withBean(
                        by.equals("name") ? "dataSource" : "shop",
                        DataSource.class,
                        () -> chosen,
                        bean -> bean.setPrimary(by.equals("primary")))
                .withPropertyValues(QUEUE, "bookpost.outbox.data-source=" + (by.equals("property") ? "shop" : ""))
                .run(context -> context.getBean(JavaMailSender.class).send(message()));

        assertThat(new JdbcTemplate(chosen).queryForList("select id from bookpost_email"))
                .hasSize(1);
    }

    @ParameterizedTest
    @ValueSource(strings = {QUEUE, "bookpost.outbox.data-source=typo"})
    void an_unclear_data_source_is_explained(String property) {
        on(h2()).withBean("reports", DataSource.class, SpringSetupsTest::h2)
                .withConfiguration(STARTER)
                .withPropertyValues(property)
                .run(context -> assertThat(context)
                        .getFailure()
                        .hasMessageContainingAll("shop", "reports", "bookpost.outbox.data-source"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"spring.mail.port=25", "spring.mail.host="})
    void the_jar_alone_starts_without_a_mail_server(String property) {
        on(h2()).withConfiguration(STARTER)
                .withPropertyValues(property)
                .run(context -> assertThat(
                                context.getBean(HealthEndpoint.class).health().getStatus())
                        .isEqualTo(Status.UP));
    }

    @ParameterizedTest
    @CsvSource({"spring.mail.port=25, DOWN", "spring.mail.host=, DOWN", "bookpost.outbox.dispatch=false, UP"})
    void without_a_mail_server_emails_wait_unclaimed(String property, String health) {
        try (LogRecorder log = new LogRecorder("dev.bookpost.spring")) {
            on(h2()).withConfiguration(STARTER)
                    .withPropertyValues(QUEUE, property, "management.endpoint.health.group.email.include=mail")
                    .run(context -> {
                        context.getBean(JavaMailSender.class).send(message());

                        assertThat(context.getBean(JdbcMailOutbox.class).isRunning())
                                .isFalse();
                        assertThat(context.getBean(JdbcMailOutbox.class).stats().due())
                                .isOne();
                        SpringHost.awaitHealth(context);
                        HealthEndpoint endpoint = context.getBean(HealthEndpoint.class);
                        Eventually.until(
                                () -> endpoint.health().getStatus().getCode().equals(health));
                        assertThat(endpoint.healthForPath("email").getStatus()).isEqualTo(Status.UP);
                    });

            assertThat(log.messages())
                    .filteredOn(line -> line.contains("spring.mail.host"))
                    .hasSize(health.equals("UP") ? 0 : 1);
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void without_migrations_the_start_needs_no_database(boolean dispatch) {
        on(unavailable())
                .withConfiguration(STARTER)
                .withPropertyValues(QUEUE, "bookpost.outbox.migrate=false", "bookpost.outbox.dispatch=" + dispatch)
                .run(context -> assertThat(context).hasSingleBean(TransactionalOutbox.class));
    }

    @ParameterizedTest
    @CsvSource({
        "allowed-recipients=*@shop.example, false, '[orders, news]'",
        "allowed-recipients=*@shop.example, true, [news]",
        "url=capture://default, true, [news]",
        "from=hello@shop.example, true,"
    })
    void senders_that_capture_cannot_protect_are_named(String property, boolean queues, String named) {
        try (LogRecorder log = new LogRecorder("dev.bookpost.spring")) {
            on(h2()).withConfiguration(STARTER)
                    .withBean("orders", JavaMailSenderImpl.class)
                    .withBean("news", JavaMailSenderImpl.class)
                    .withPropertyValues(
                            "bookpost.outbox.mail-sender=" + queues,
                            "bookpost.outbox.mail-sender-bean=orders",
                            "bookpost.outbox.dispatch=false",
                            "bookpost.outbox." + property)
                    .run(context -> assertThat(context).hasNotFailed());

            assertThat(log.messages())
                    .filteredOn(line -> !line.startsWith("No bean injects the queued mail sender 'orders'"))
                    .filteredOn(line -> !line.startsWith("Over SMTP, bookpost.outbox.from is also the envelope sender"))
                    .hasSize(named == null ? 0 : 1)
                    .allMatch(line -> line.contains(named + " bypass the outbox"));
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"spring.mail.port=25", "spring.mail.host=smtp.example"})
    void in_development_a_code_is_captured(String property) {
        on(h2()).withConfiguration(STARTER)
                .withPropertyValues(
                        QUEUE,
                        property,
                        "bookpost.outbox.url=capture://default",
                        "bookpost.outbox.from=hi@shop.example")
                .run(context -> {
                    context.getBean(JavaMailSender.class).send(message -> {
                        new MimeMessageHelper(message).setTo("ann@mail.example");
                        message.setText("123456");
                        message.setHeader("X-Bookpost-Expires-In", "5m");
                    });

                    JdbcMailOutbox outbox = context.getBean(JdbcMailOutbox.class);
                    Eventually.until(() -> !outbox.listCaptured(null, 1).items().isEmpty());
                    UUID id = outbox.listCaptured(null, 1).items().getFirst().id();
                    assertThat(outbox.readCaptured(id).orElseThrow().text()).contains("123456");
                });
    }

    @ParameterizedTest
    @ValueSource(strings = {"mail-sender", "mailSender", "mail_sender"})
    void turning_a_feature_off_does_not_ask_for_the_outbox(String spelling) {
        APPLICATION
                .withConfiguration(STARTER)
                .withPropertyValues("bookpost.outbox." + spelling + "=false")
                .run(context -> assertThat(context).hasNotFailed());
    }

    @Test
    void a_misspelled_allow_list_stops_the_start() {
        on(h2()).withConfiguration(STARTER)
                .withPropertyValues("bookpost.outbox.allowed-recipient=*@shop.example")
                .run(context ->
                        assertThat(context).getFailure().hasMessageContaining("allowed-recipient is not a property"));
    }

    @Test
    @ExtendWith(OutputCaptureExtension.class)
    void unknown_properties_are_logged(CapturedOutput output) {
        on(h2()).withConfiguration(STARTER)
                .withPropertyValues(Stream.of(
                                "retry-dely=secret",
                                "retryDelay=60s",
                                "lease=2m",
                                "shutdown-wait=0",
                                "dispatch=false",
                                "webhooks=false",
                                "console.enabled=false",
                                "console.read_only=true",
                                "hold-uncertain[0]=invoice",
                                "kafka.properties.security.protocol=SSL")
                        .map("bookpost.outbox."::concat)
                        .toArray(String[]::new))
                .run(context -> assertThat(context).hasNotFailed());

        assertThat(output.getAll().lines().filter(line -> line.contains("PropertyCheck")))
                .satisfiesExactlyInAnyOrder(line -> assertThat(line)
                        .contains("retry-dely is not a property")
                        .doesNotContain("secret"));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "retention=30",
                "retryDelay=+60",
                "keep-contents=007",
                "kafka.republish-after=5",
                "bounce-mailbox.poll-interval=60"
            })
    void a_duration_without_a_unit_stops_the_start(String property) {
        on(h2()).withConfiguration(STARTER)
                .withPropertyValues("bookpost.outbox." + property)
                .run(context -> assertThat(context).getFailure().hasMessageContaining("has no unit"));
    }

    /** Like a JNDI lookup, whose type is unknown until it has been created. */
    static class Lookup implements FactoryBean<Object> {
        @Override
        public Object getObject() {
            return h2();
        }

        @Override
        public Class<?> getObjectType() {
            return DataSource.class;
        }
    }

    @Test
    void a_data_source_from_an_untyped_factory_is_found() {
        APPLICATION
                .withConfiguration(STARTER)
                .withBean(Lookup.class)
                .withBean(Service.class)
                .run(context -> assertThat(context).hasSingleBean(TransactionalOutbox.class));
    }

    @Test
    void a_mocked_flyway_is_left_alone() {
        Flyway likeAMock = new Flyway(Flyway.configure()) {
            @Override
            public Configuration getConfiguration() {
                return null;
            }
        };

        on(h2()).withConfiguration(STARTER)
                .withBean(Flyway.class, () -> likeAMock)
                .run(context -> assertThat(context).hasSingleBean(MailOutbox.class));
    }

    @Test
    void the_outboxs_health_indicator_is_found_by_its_type() {
        on(h2()).withConfiguration(STARTER)
                .withPropertyValues(QUEUE, "bookpost.outbox.dispatch=false")
                .run(context -> assertThat(context.getBean(HealthIndicator.class))
                        .isSameAs(context.getBean("mailOutboxHealthIndicator")));
    }
}
