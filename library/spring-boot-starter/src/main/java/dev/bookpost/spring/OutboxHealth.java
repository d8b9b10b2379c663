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
import org.springframework.context.ApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Fallback;

/** The health of the outbox. A mail server outage only shows in the details, because a restart would not fix it. */
@NullMarked
record OutboxHealth(String status, Map<String, Object> details) {

    /**
     * Boot's {@code mail} indicator fails during a mail server outage, which no longer affects the application. Its
     * replacement is a fallback bean, so that a lookup by type finds the outbox's own.
     */
    private static final String REPLACES_MAIL_INDICATOR =
            "${bookpost.outbox.mail-sender:false} and ${management.health.mail.enabled:${management.health.defaults.enabled:true}}";

    static OutboxHealth of(ApplicationContext context) {
        MailOutbox outbox = context.getBeanProvider(MailOutbox.class).getIfAvailable(); // the starter may back off
        if (!(outbox instanceof JdbcMailOutbox jdbc)) {
            return new OutboxHealth("UNKNOWN", Map.of());
        }
        OutboxHealth health = ofSending(jdbc, context.containsBean("bookpostOutboxLifecycle"));
        if (jdbc.captureMode() == CaptureMode.OFF) {
            return health;
        }
        Map<String, Object> details = new HashMap<>(health.details());
        details.put("capture", jdbc.captureMode());
        return new OutboxHealth(health.status(), details);
    }

    private static OutboxHealth ofSending(JdbcMailOutbox jdbc, boolean dispatches) {
        if (jdbc.isStuck()) {
            return new OutboxHealth("DOWN", Map.of("dispatcher", "stuck"));
        }
        if (jdbc.isStalled()) {
            return new OutboxHealth("DOWN", Map.of("dispatcher", "stalled"));
        }
        try {
            MailDesk.Stats stats = jdbc.stats();
            if (dispatches && !jdbc.isRunning() && stats.due() > 0) {
                return new OutboxHealth("DOWN", Map.of("dispatcher", "not running", "due", stats.due()));
            }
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
                            "delayed",
                            jdbc.delayed().count(),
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
        @Fallback
        @ConditionalOnMissingBean(name = {"mailHealthIndicator", "mailHealthContributor"})
        @ConditionalOnExpression(REPLACES_MAIL_INDICATOR)
        org.springframework.boot.actuate.health.HealthIndicator mailHealthIndicator(ApplicationContext context) {
            return () -> org.springframework.boot.actuate.health.Health.up()
                    .withDetails(of(context).details())
                    .build();
        }

        @Bean
        @ConditionalOnMissingBean(name = "mailOutboxHealthIndicator")
        org.springframework.boot.actuate.health.HealthIndicator mailOutboxHealthIndicator(ApplicationContext context) {
            return () -> {
                OutboxHealth health = of(context);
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
        @ConditionalOnExpression(REPLACES_MAIL_INDICATOR)
        org.springframework.boot.health.contributor.HealthIndicator mailHealthIndicator(ApplicationContext context) {
            return () -> org.springframework.boot.health.contributor.Health.up()
                    .withDetails(of(context).details())
                    .build();
        }

        @Bean
        @ConditionalOnMissingBean(name = "mailOutboxHealthIndicator")
        org.springframework.boot.health.contributor.HealthIndicator mailOutboxHealthIndicator(
                ApplicationContext context) {
            return () -> {
                OutboxHealth health = of(context);
                return org.springframework.boot.health.contributor.Health.status(health.status())
                        .withDetails(health.details())
                        .build();
            };
        }
    }
}
