package dev.bookpost.spring;

import static java.util.Objects.requireNonNullElse;

import dev.bookpost.outbox.JdbcMailOutbox;
import dev.bookpost.outbox.MailOutbox;
import dev.bookpost.outbox.MailOutboxBuilder;
import dev.bookpost.outbox.MailServerSource;
import dev.bookpost.outbox.OutboxMetrics;
import dev.bookpost.outbox.OutboxTracing;
import dev.bookpost.smtp.outbox.OAuthTokens;
import dev.bookpost.spring.internal.actuator.MailOutboxEndpoint;
import dev.bookpost.spring.internal.async.AsyncMailPostProcessor;
import dev.bookpost.spring.internal.config.OutboxProperties;
import dev.bookpost.spring.internal.config.OutboxSetupException;
import dev.bookpost.spring.internal.config.SendingProperties;
import dev.bookpost.spring.internal.config.SpringMailProperties;
import dev.bookpost.spring.internal.config.Switch;
import dev.bookpost.spring.internal.schema.ApplicationMigrations;
import dev.bookpost.spring.internal.schema.FlywayHistory;
import dev.bookpost.spring.internal.schema.PendingMigrations;
import dev.bookpost.spring.internal.sender.MailSenders;
import dev.bookpost.spring.internal.sender.MailServerSetup;
import dev.bookpost.spring.internal.sender.MessageStep;
import dev.bookpost.spring.internal.sender.OutboxBean;
import dev.bookpost.spring.internal.sender.SenderReport;
import dev.bookpost.spring.internal.transaction.DataSources;
import dev.bookpost.spring.internal.transaction.OutboxConnections;
import dev.bookpost.spring.internal.transaction.OutsideJta;
import dev.bookpost.spring.internal.transaction.TransactionStates;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.observation.ObservationRegistry;
import jakarta.mail.MessagingException;
import java.sql.SQLException;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import javax.sql.DataSource;
import org.jspecify.annotations.NullMarked;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.beans.factory.SmartInitializingSingleton;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.boot.SpringBootVersion;
import org.springframework.boot.actuate.autoconfigure.endpoint.condition.ConditionalOnAvailableEndpoint;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.context.ApplicationContext;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Import;
import org.springframework.context.annotation.ImportSelector;
import org.springframework.context.annotation.Lazy;
import org.springframework.core.env.Environment;
import org.springframework.core.type.AnnotationMetadata;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.mail.javamail.JavaMailSender;
import org.springframework.mail.javamail.JavaMailSenderImpl;
import org.springframework.transaction.TransactionExecutionListener;

/**
 * Sets up the outbox on the application's data source, for Spring Boot 3 and 4. It declares a
 * {@link TransactionalOutbox} and a {@link JdbcMailOutbox}, unless the application has its own, and sends in the
 * background while the application runs.
 *
 * <p>Spring Boot applies it by itself. Configure it with the {@code bookpost.outbox} and {@code spring.mail} properties
 * or a {@link MailOutboxCustomizer}, and turn it off with {@code bookpost.outbox.enabled=false}.
 *
 * <p>With {@code bookpost.outbox.migrate=false}, the outbox lets the application start while the database is
 * unavailable. Add {@code bookpost.outbox.dispatch=false} for a run that has no database, such as one that builds a
 * class data sharing (CDS) archive.
 */
@AutoConfiguration(
        afterName = {
            "org.springframework.boot.autoconfigure.mail.MailSenderAutoConfiguration",
            "org.springframework.boot.mail.autoconfigure.MailSenderAutoConfiguration",
            "org.springframework.boot.autoconfigure.mail.MailSenderValidatorAutoConfiguration",
            "org.springframework.boot.mail.autoconfigure.MailSenderValidatorAutoConfiguration"
        },
        beforeName = {
            "org.springframework.boot.actuate.autoconfigure.mail.MailHealthContributorAutoConfiguration",
            "org.springframework.boot.mail.autoconfigure.MailHealthContributorAutoConfiguration"
        })
@ConditionalOnSwitch(Switch.ENABLED)
@Import({
    OutboxHealth.Boot3.class,
    OutboxHealth.Boot4.class,
    Webhooks.Servlet.class,
    Webhooks.Report.class,
    Webhooks.Reactive.class,
    MailOutboxAutoConfiguration.ImportsByName.class
})
@NullMarked
public class MailOutboxAutoConfiguration {

    /** A class literal would load the class even in applications that do not enable it. */
    static final class ImportsByName implements ImportSelector {
        @Override
        public String[] selectImports(AnnotationMetadata importer) {
            return new String[] {"dev.bookpost.spring.ConsoleMount"};
        }
    }

    @Bean
    static OutboxActivation bookpostOutboxActivation(ConfigurableListableBeanFactory beans, Environment environment) {
        BootVersion.check(SpringBootVersion.getVersion());
        return new OutboxActivation(beans, environment);
    }

    @Bean
    static MailSenders bookpostMailSenders(ConfigurableListableBeanFactory beans, Environment environment) {
        OutboxBean<TransactionalOutbox> outbox =
                new OutboxBean<>(TransactionalOutbox.class, TransactionalOutbox::enqueueInCurrentOrNewTransaction);
        Supplier<List<MessageStep>> customizers = () -> beans.getBeanProvider(MessageCustomizer.class)
                .orderedStream()
                .<MessageStep>map(customizer -> customizer::customize)
                .toList();
        return new MailSenders(beans, OutboxProperties.of(environment), outbox, customizers, InstantSource.system());
    }

    @Bean
    static AsyncMailPostProcessor bookpostAsyncMailPostProcessor(ConfigurableListableBeanFactory beans) {
        return new AsyncMailPostProcessor(
                () -> Optional.ofNullable((OutboxConnections) beans.getSingleton(OutboxActivation.CONNECTIONS)));
    }

    /** Lazy, because an application that declares both outbox beans may have no primary data source. */
    @Bean
    @Lazy
    OutboxConnections bookpostOutboxConnections(ConfigurableListableBeanFactory beans, Environment environment) {
        OutboxProperties properties = OutboxProperties.of(environment);
        String name = DataSources.choose(beans, properties.dataSource(), true);
        beans.registerDependentBean(name, OutboxActivation.CONNECTIONS);
        return new OutboxConnections(
                beans.getBean(name, DataSource.class),
                properties.spareConnections(),
                new OutsideJta(beans)::isInJtaTransaction);
    }

    @Bean
    @ConditionalOnMissingBean(MailOutbox.class)
    JdbcMailOutbox bookpostMailOutbox(
            OutboxConnections connections, MailSenders senders, OutboxActivation activation, ApplicationContext context)
            throws SQLException {
        OutboxProperties properties = OutboxProperties.of(context.getEnvironment());
        MailServerSetup mail = new MailServerSetup(SpringMailProperties.of(context.getEnvironment()), senders);
        mail.refuseServerBesideUrl(properties, context);
        DataSource database = connections.open(properties.dispatch());
        MailOutboxBuilder builder = MailOutbox.builder(database);
        if (properties.dispatch()) {
            builder.sendsFor(context.getEnvironment().getProperty("spring.application.name", ""));
        }
        mail.setAddresses(builder);
        properties.applyTo(builder);
        SendingProperties sending = SendingProperties.of(context.getEnvironment());
        OAuthTokens oauth = sending.applyTo(builder, properties);
        mail.explainEnvelopeSender(properties, sending);
        builder.listener(context::publishEvent);
        context.getBeanProvider(MailOutboxCustomizer.class)
                .orderedStream()
                .forEach(customizer -> customizer.customize(builder));
        mail.setServerUnlessGiven(builder, oauth, context);
        activation.setHasServer(builder.hasServerOrGateway());
        try {
            connections.connect();
        } catch (SQLException | RuntimeException unavailable) {
            if (!properties.migratesAtStartup()) {
                return builder.build(); // it logs the reason, and detects the database at its first use
            }
            // For OutboxFailureAnalyzer. Spring's own report would blame the bean's type, which names PostgreSQL
            // whatever the database is.
            unavailable.addSuppressed(new OutboxSetupException(
                    "The outbox could not connect to its database: " + unavailable.getMessage(),
                    "Check the DataSource's URL, user and password, and that the database is running."));
            throw unavailable;
        }
        ApplicationMigrations migrations = new ApplicationMigrations(context, database);
        migrations.runBeforeMigrating();
        if (properties.migratesAtStartup()) {
            migrations.otherUser().ifPresent(builder::migrationDataSource);
        } else if (!builder.isMigrated()) {
            migrations.run(); // one of them may be the outbox's script
            if (!builder.isMigrated()) {
                throw PendingMigrations.writeOrExplain(builder, properties, migrations.isPostgres());
            }
        }
        return builder.build();
    }

    @Bean
    @ConditionalOnMissingBean
    TransactionalOutbox bookpostTransactionalOutbox(
            MailOutbox outbox, OutboxConnections connections, ApplicationContext context) {
        if (outbox instanceof JdbcMailOutbox) {
            connections.prepareSpares();
        }
        return new TransactionalOutbox(outbox, connections, new OutsideJta(context));
    }

    @Bean
    @ConditionalOnBean(JdbcMailOutbox.class)
    OutboxLifecycle bookpostOutboxLifecycle(
            JdbcMailOutbox outbox, OutboxActivation activation, ConfigurableApplicationContext context) {
        return new OutboxLifecycle(
                outbox, OutboxProperties.of(context.getEnvironment()).shutdownWait(), activation.mustSend(), context);
    }

    @Bean
    SmartInitializingSingleton bookpostCaptureCheck(
            ObjectProvider<JdbcMailOutbox> outbox,
            MailSenders senders,
            ConfigurableListableBeanFactory beans,
            Environment environment) {
        return () -> {
            beans.getBeanProvider(MailServerSource.class).getIfAvailable(); // several of them stop the start
            outbox.forEach(each -> OutboxProperties.of(environment).requireCaptureIn(each.captureMode()));
            senders.routeSpies();
            new SenderReport(beans, senders).log();
        };
    }

    /** For an application without Spring Boot's mail support. Like any other sender, it is made to enqueue. */
    @Bean
    @ConditionalOnMissingBean
    @ConditionalOnSwitch(Switch.MAIL_SENDER)
    JavaMailSender bookpostMailSender(Environment environment) throws MessagingException {
        SpringMailProperties properties = SpringMailProperties.of(environment);
        JavaMailSenderImpl sender = properties.toSender();
        if (properties.testConnection()) {
            sender.testConnection();
        }
        return sender;
    }

    @Configuration(proxyBeanMethods = false)
    @ConditionalOnClass(name = ApplicationMigrations.FLYWAY)
    static class Flyway {

        private Flyway() {}

        @Bean
        static FlywayHistory bookpostFlywayHistory(Environment environment) {
            return new FlywayHistory(
                    requireNonNullElse(OutboxProperties.of(environment).schema(), "bookpost") + "_");
        }
    }

    @Configuration(proxyBeanMethods = false)
    @ConditionalOnClass({JdbcTemplate.class, TransactionExecutionListener.class})
    static class Transactions {
        private Transactions() {}

        @Bean
        static TransactionStates bookpostTransactionStates() {
            return new TransactionStates();
        }
    }

    @Configuration(proxyBeanMethods = false)
    @ConditionalOnClass(ObservationRegistry.class)
    @ConditionalOnSwitch(Switch.TRACING)
    static class Tracing {

        @Bean
        MailOutboxCustomizer bookpostOutboxTracing(ObjectProvider<ObservationRegistry> registries) {
            return builder -> registries.ifUnique(registry -> builder.tracing(new OutboxTracing(registry)));
        }
    }

    @Configuration(proxyBeanMethods = false)
    @ConditionalOnClass(ConditionalOnAvailableEndpoint.class)
    static class Actuator {

        @Bean
        @ConditionalOnAvailableEndpoint
        MailOutboxEndpoint mailOutboxEndpoint(ObjectProvider<JdbcMailOutbox> outbox) {
            return new MailOutboxEndpoint(outbox);
        }
    }

    @Configuration(proxyBeanMethods = false)
    @ConditionalOnClass(MeterRegistry.class)
    static class Micrometer {

        @Bean
        MailOutboxCustomizer bookpostOutboxMetrics(ObjectProvider<MeterRegistry> registries) {
            return builder -> registries.ifUnique(registry -> builder.metrics(new OutboxMetrics(registry)));
        }
    }
}
