package dev.bookpost.spring;

import dev.bookpost.domain.outbox.CaptureMode;
import dev.bookpost.domain.outbox.MailDesk;
import dev.bookpost.outbox.JdbcMailOutbox;
import dev.bookpost.outbox.MailOutbox;
import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.NullMarked;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.autoconfigure.condition.ConditionalOnExpression;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;

/** The health of the outbox. A mail server outage only shows in the details, because a restart would not fix it. */
@NullMarked
record OutboxHealth(String status, Map<String, Object> details) {

    /** Boot's {@code mail} indicator fails during a mail server outage, which no longer affects the application. */
    private static final String REPLACES_MAIL_INDICATOR =
            "${bookpost.outbox.mail-sender:false} and ${management.health.mail.enabled:${management.health.defaults.enabled:true}}";

    static OutboxHealth of(MailOutbox outbox) {
        if (!(outbox instanceof JdbcMailOutbox jdbc)) {
            return new OutboxHealth("UNKNOWN", Map.of());
        }
        OutboxHealth health = ofSending(jdbc);
        if (jdbc.captureMode() == CaptureMode.OFF) {
            return health;
        }
        Map<String, Object> details = new HashMap<>(health.details());
        details.put("capture", jdbc.captureMode());
        return new OutboxHealth(health.status(), details);
    }

    private static OutboxHealth ofSending(JdbcMailOutbox jdbc) {
        if (jdbc.isStuck()) {
            return new OutboxHealth("DOWN", Map.of("dispatcher", "stuck"));
        }
        if (jdbc.isStalled()) {
            return new OutboxHealth("DOWN", Map.of("dispatcher", "stalled"));
        }
        try {
            MailDesk.Stats stats = jdbc.stats();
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

    @Configuration(proxyBeanMethods = false)
    @ConditionalOnClass(org.springframework.boot.actuate.health.HealthIndicator.class)
    static class Boot3 {

        @Bean
        @ConditionalOnMissingBean(name = {"mailHealthIndicator", "mailHealthContributor"})
        @ConditionalOnExpression(REPLACES_MAIL_INDICATOR)
        org.springframework.boot.actuate.health.HealthIndicator mailHealthIndicator(MailOutbox outbox) {
            return () -> org.springframework.boot.actuate.health.Health.up()
                    .withDetails(of(outbox).details())
                    .build();
        }

        @Bean
        @ConditionalOnMissingBean(name = "mailOutboxHealthIndicator")
        org.springframework.boot.actuate.health.HealthIndicator mailOutboxHealthIndicator(MailOutbox outbox) {
            return () -> {
                OutboxHealth health = of(outbox);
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
        @ConditionalOnMissingBean(name = {"mailHealthIndicator", "mailHealthContributor"})
        @ConditionalOnExpression(REPLACES_MAIL_INDICATOR)
        org.springframework.boot.health.contributor.HealthIndicator mailHealthIndicator(MailOutbox outbox) {
            return () -> org.springframework.boot.health.contributor.Health.up()
                    .withDetails(of(outbox).details())
                    .build();
        }

        @Bean
        @ConditionalOnMissingBean(name = "mailOutboxHealthIndicator")
        org.springframework.boot.health.contributor.HealthIndicator mailOutboxHealthIndicator(MailOutbox outbox) {
            return () -> {
                OutboxHealth health = of(outbox);
                return org.springframework.boot.health.contributor.Health.status(health.status())
                        .withDetails(health.details())
                        .build();
            };
        }
    }
}
