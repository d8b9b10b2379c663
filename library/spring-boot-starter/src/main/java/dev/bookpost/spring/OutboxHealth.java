package dev.bookpost.spring;

import dev.bookpost.spring.internal.actuator.HealthCheck;
import dev.bookpost.spring.internal.actuator.HealthReport;
import dev.bookpost.spring.internal.config.Switch;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.boot.context.properties.bind.Bindable;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.boot.context.properties.bind.DefaultValue;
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

    /**
     * Obeys Boot's switches, with one exception. Boot refuses to start if a health group names a missing indicator, so the switch for
     * all indicators leaves ours on while a group names it.
     */
    static final class IsEnabled implements Condition {
        @Override
        public boolean matches(ConditionContext context, AnnotatedTypeMetadata metadata) {
            Environment environment = context.getEnvironment();
            return Switch.read(environment, "management.health.mail-outbox.enabled")
                    .orElseGet(() -> Switch.read(environment, "management.health.defaults.enabled")
                                    .orElse(true)
                            || isInGroup(environment));
        }

        private static boolean isInGroup(Environment environment) {
            return Binder.get(environment)
                    .bind("management.endpoint.health.group", Bindable.mapOf(String.class, Group.class))
                    .orElseGet(Map::of)
                    .values()
                    .stream()
                    .flatMap(group -> Stream.concat(group.include().stream(), group.exclude().stream()))
                    .anyMatch(name -> name.strip().equals("mailOutbox"));
        }
    }

    /** The members of a health group. */
    record Group(
            @DefaultValue List<String> include,
            @DefaultValue List<String> exclude) {}

    private OutboxHealth() {}

    @Configuration(proxyBeanMethods = false)
    @ConditionalOnClass(org.springframework.boot.actuate.health.HealthIndicator.class)
    static class Boot3 {
        private final HealthCheck check;

        Boot3(ApplicationContext context) {
            check = new HealthCheck(context);
        }

        @Bean
        @Fallback
        @ConditionalOnMissingBean(name = {"mailHealthIndicator", "mailHealthContributor"})
        @Conditional(ReplacesMailIndicator.class)
        org.springframework.boot.actuate.health.HealthIndicator mailHealthIndicator() {
            return () -> org.springframework.boot.actuate.health.Health.up()
                    .withDetails(check.run().details())
                    .build();
        }

        @Bean
        @ConditionalOnMissingBean(name = "mailOutboxHealthIndicator")
        @Conditional(IsEnabled.class)
        org.springframework.boot.actuate.health.HealthIndicator mailOutboxHealthIndicator() {
            return () -> {
                HealthReport health = check.run();
                return org.springframework.boot.actuate.health.Health.status(health.status())
                        .withDetails(health.details())
                        .build();
            };
        }
    }

    @Configuration(proxyBeanMethods = false)
    @ConditionalOnClass(org.springframework.boot.health.contributor.HealthIndicator.class)
    static class Boot4 {
        private final HealthCheck check;

        Boot4(ApplicationContext context) {
            check = new HealthCheck(context);
        }

        @Bean
        @Fallback
        @ConditionalOnMissingBean(name = {"mailHealthIndicator", "mailHealthContributor"})
        @Conditional(ReplacesMailIndicator.class)
        org.springframework.boot.health.contributor.HealthIndicator mailHealthIndicator() {
            return () -> org.springframework.boot.health.contributor.Health.up()
                    .withDetails(check.run().details())
                    .build();
        }

        @Bean
        @ConditionalOnMissingBean(name = "mailOutboxHealthIndicator")
        @Conditional(IsEnabled.class)
        org.springframework.boot.health.contributor.HealthIndicator mailOutboxHealthIndicator() {
            return () -> {
                HealthReport health = check.run();
                return org.springframework.boot.health.contributor.Health.status(health.status())
                        .withDetails(health.details())
                        .build();
            };
        }
    }
}
