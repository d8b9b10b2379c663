package dev.bookpost.spring;

import dev.bookpost.domain.outbox.MailDesk;
import dev.bookpost.outbox.MailOutbox;
import dev.bookpost.outbox.PostgresMailOutbox;
import java.util.Map;
import java.util.function.BiFunction;
import org.jspecify.annotations.NullMarked;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.boot.health.contributor.Health;
import org.springframework.boot.health.contributor.HealthIndicator;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;

/** The health of the outbox. A mail server outage only shows in the details, because a restart would not fix it. */
@NullMarked
record OutboxHealth(String status, Map<String, Object> details) {

    private static final String BEAN_NAME = "mailOutboxHealthIndicator";

    static OutboxHealth of(MailOutbox outbox) {
        if (!(outbox instanceof PostgresMailOutbox postgres)) {
            return new OutboxHealth("UNKNOWN", Map.of());
        }
        if (postgres.isStuck()) {
            return new OutboxHealth("DOWN", Map.of("dispatcher", "stuck"));
        }
        try {
            MailDesk.Stats stats = postgres.stats();
            return new OutboxHealth(
                    "UP",
                    Map.of(
                            "mailServer",
                            stats.relay().state(),
                            "paused",
                            stats.paused(),
                            "due",
                            stats.due(),
                            "dead",
                            stats.dead(),
                            "oldestDueSeconds",
                            stats.oldestDueSeconds()));
        } catch (RuntimeException e) {
            return new OutboxHealth("DOWN", Map.of("database", "unavailable"));
        }
    }

    /** Spring Boot 3 and 4 have the same health API in different packages, with no common supertype. */
    private <H> H map(BiFunction<String, Map<String, Object>, H> toSpring) {
        return toSpring.apply(status, details);
    }

    @Configuration(proxyBeanMethods = false)
    @ConditionalOnClass(org.springframework.boot.actuate.health.HealthIndicator.class)
    static class Boot3 {

        @Bean
        @ConditionalOnMissingBean(name = BEAN_NAME)
        org.springframework.boot.actuate.health.HealthIndicator mailOutboxHealthIndicator(MailOutbox outbox) {
            return () -> of(outbox)
                    .map((status, details) -> org.springframework.boot.actuate.health.Health.status(status)
                            .withDetails(details)
                            .build());
        }
    }

    @Configuration(proxyBeanMethods = false)
    @ConditionalOnClass(HealthIndicator.class)
    static class Boot4 {

        @Bean
        @ConditionalOnMissingBean(name = BEAN_NAME)
        HealthIndicator mailOutboxHealthIndicator(MailOutbox outbox) {
            return () -> of(outbox)
                    .map((status, details) ->
                            Health.status(status).withDetails(details).build());
        }
    }
}
