package dev.bookpost.spring;

import dev.bookpost.outbox.MailOutbox;
import dev.bookpost.outbox.MailOutboxBuilder;
import dev.bookpost.outbox.OutboxMetrics;
import dev.bookpost.outbox.PostgresMailOutbox;
import io.micrometer.core.instrument.MeterRegistry;
import javax.sql.DataSource;
import org.jspecify.annotations.NullMarked;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnProperty;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.boot.ssl.SslBundles;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Import;
import org.springframework.context.annotation.Primary;
import org.springframework.core.env.Environment;
import org.springframework.mail.javamail.JavaMailSender;

/** Sets up the outbox on the application's data source, for Spring Boot 3 and 4. */
@AutoConfiguration(
        beforeName = {
            "org.springframework.boot.autoconfigure.mail.MailSenderAutoConfiguration",
            "org.springframework.boot.mail.autoconfigure.MailSenderAutoConfiguration"
        })
@ConditionalOnProperty(name = "bookpost.outbox.enabled", havingValue = "true", matchIfMissing = true)
@Import({OutboxHealth.Boot3.class, OutboxHealth.Boot4.class})
@NullMarked
public class MailOutboxAutoConfiguration {

    @Bean
    @ConditionalOnMissingBean(MailOutbox.class)
    PostgresMailOutbox bookpostMailOutbox(
            DataSource dataSource,
            Environment environment,
            ObjectProvider<SslBundles> bundles,
            ObjectProvider<MailOutboxCustomizer> customizers) {
        MailOutboxBuilder builder = MailOutbox.builder(TransactionalOutbox.unwrap(dataSource));
        springMail(environment).applyTo(builder, bundles::getObject);
        Binder.get(environment)
                .bindOrCreate("bookpost.outbox", OutboxProperties.class)
                .applyTo(builder);
        customizers.orderedStream().forEach(customizer -> customizer.customize(builder));
        return builder.build();
    }

    @Bean
    @ConditionalOnMissingBean
    TransactionalOutbox bookpostTransactionalOutbox(MailOutbox outbox, DataSource dataSource) {
        return new TransactionalOutbox(outbox, dataSource);
    }

    @Bean
    @ConditionalOnBean(PostgresMailOutbox.class)
    @ConditionalOnProperty(name = "bookpost.outbox.dispatch", havingValue = "true", matchIfMissing = true)
    OutboxLifecycle bookpostOutboxLifecycle(PostgresMailOutbox outbox) {
        return new OutboxLifecycle(outbox);
    }

    @Bean
    @Primary
    @ConditionalOnProperty(name = "bookpost.outbox.mail-sender", havingValue = "true")
    JavaMailSender bookpostMailSender(TransactionalOutbox outbox, Environment environment) {
        return new OutboxMailSender(outbox, springMail(environment));
    }

    private static SpringMailProperties springMail(Environment environment) {
        return Binder.get(environment).bindOrCreate("spring.mail", SpringMailProperties.class);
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
