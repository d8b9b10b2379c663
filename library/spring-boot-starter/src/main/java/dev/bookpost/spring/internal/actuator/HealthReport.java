package dev.bookpost.spring.internal.actuator;

import dev.bookpost.domain.outbox.CaptureMode;
import dev.bookpost.domain.outbox.MailDesk;
import dev.bookpost.outbox.JdbcMailOutbox;
import dev.bookpost.outbox.MailOutbox;
import dev.bookpost.spring.internal.config.Switch;
import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.NullMarked;
import org.springframework.context.ApplicationContext;

/** The health of the outbox. A mail server outage only shows in the details, because a restart would not fix it. */
@NullMarked
public record HealthReport(String status, Map<String, Object> details) {
    public static HealthReport of(ApplicationContext context) {
        MailOutbox outbox = context.getBeanProvider(MailOutbox.class).getIfAvailable(); // the starter may back off
        if (!(outbox instanceof JdbcMailOutbox jdbc)) {
            return new HealthReport("UNKNOWN", Map.of());
        }
        HealthReport health = ofSending(
                jdbc,
                context.containsBean("bookpostOutboxLifecycle") && Switch.DISPATCH.isOn(context.getEnvironment()));
        if (jdbc.captureMode() == CaptureMode.OFF) {
            return health;
        }
        Map<String, Object> details = new HashMap<>(health.details());
        details.put("capture", jdbc.captureMode());
        return new HealthReport(health.status(), details);
    }

    private static HealthReport ofSending(JdbcMailOutbox jdbc, boolean dispatches) {
        if (jdbc.isStuck()) {
            return new HealthReport("DOWN", Map.of("dispatcher", "stuck"));
        }
        if (jdbc.isStalled()) {
            return new HealthReport("DOWN", Map.of("dispatcher", "stalled"));
        }
        try {
            MailDesk.Stats stats = jdbc.stats();
            if (dispatches && !jdbc.isRunning() && stats.due() > 0) {
                return new HealthReport("DOWN", Map.of("dispatcher", "not running", "due", stats.due()));
            }
            return new HealthReport(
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
            return new HealthReport("DOWN", Map.of("database", "unavailable"));
        }
    }
}
