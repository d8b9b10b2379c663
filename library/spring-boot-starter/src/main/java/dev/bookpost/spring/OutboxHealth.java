package dev.bookpost.spring;

import dev.bookpost.spring.internal.actuator.HealthReport;
import dev.bookpost.spring.internal.config.Switch;
import org.jspecify.annotations.NullMarked;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.context.ApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Condition;
import org.springframework.context.annotation.ConditionContext;
import org.springframework.context.annotation.Conditional;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Fallback;
import org.springframework.core.env.Environment;
import org.springframework.core.type.AnnotatedTypeMetadata;

/** Declares the health indicators, whose types differ between Spring Boot 3 and 4. */
@NullMarked
final class OutboxHealth {

    /**
     * Boot's {@code mail} indicator fails during a mail server outage, which no longer affects the application. Its
     * replacement is a fallback bean, so that a lookup by type finds the outbox's own.
     */
    static final class ReplacesMailIndicator implements Condition {
        @Override
        public boolean matches(ConditionContext context, AnnotatedTypeMetadata metadata) {
            Environment environment = context.getEnvironment();
            return Switch.MAIL_SENDER.isOn(environment)
                    && Switch.read(environment, "management.health.mail.enabled")
                            .or(() -> Switch.read(environment, "management.health.defaults.enabled"))
                            .orElse(true);
        }
    }

    private OutboxHealth() {}

    @Configuration(proxyBeanMethods = false)
    @ConditionalOnClass(org.springframework.boot.actuate.health.HealthIndicator.class)
    static class Boot3 {

        @Bean
        @Fallback
        @ConditionalOnMissingBean(name = {"mailHealthIndicator", "mailHealthContributor"})
        @Conditional(ReplacesMailIndicator.class)
        org.springframework.boot.actuate.health.HealthIndicator mailHealthIndicator(ApplicationContext context) {
            return () -> org.springframework.boot.actuate.health.Health.up()
                    .withDetails(HealthReport.of(context).details())
                    .build();
        }

        @Bean
        @ConditionalOnMissingBean(name = "mailOutboxHealthIndicator")
        org.springframework.boot.actuate.health.HealthIndicator mailOutboxHealthIndicator(ApplicationContext context) {
            return () -> {
                HealthReport health = HealthReport.of(context);
                return org.springframework.boot.actuate.health.Health.status(health.status())
                        .withDetails(health.details())
                        .build();
            };
        }
    }

    @Configuration(proxyBeanMethods = false)
    @ConditionalOnClass(org.springframework.boot.health.contributor.HealthIndicator.class)
    static class Boot4 {

        @Bean
        @Fallback
        @ConditionalOnMissingBean(name = {"mailHealthIndicator", "mailHealthContributor"})
        @Conditional(ReplacesMailIndicator.class)
        org.springframework.boot.health.contributor.HealthIndicator mailHealthIndicator(ApplicationContext context) {
            return () -> org.springframework.boot.health.contributor.Health.up()
                    .withDetails(HealthReport.of(context).details())
                    .build();
        }

        @Bean
        @ConditionalOnMissingBean(name = "mailOutboxHealthIndicator")
        org.springframework.boot.health.contributor.HealthIndicator mailOutboxHealthIndicator(
                ApplicationContext context) {
            return () -> {
                HealthReport health = HealthReport.of(context);
                return org.springframework.boot.health.contributor.Health.status(health.status())
                        .withDetails(health.details())
                        .build();
            };
        }
    }
}
