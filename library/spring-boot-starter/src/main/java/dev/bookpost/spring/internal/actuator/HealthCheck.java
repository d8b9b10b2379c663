package dev.bookpost.spring.internal.actuator;

import dev.bookpost.domain.outbox.CaptureMode;
import dev.bookpost.domain.outbox.Stats;
import dev.bookpost.domain.outbox.runtime.BackgroundRead;
import dev.bookpost.outbox.JdbcMailOutbox;
import dev.bookpost.outbox.MailOutbox;
import dev.bookpost.spring.internal.config.Switch;
import java.time.Duration;
import java.util.Map;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import org.springframework.context.ApplicationContext;

/** Checks the outbox's health, without making the application's endpoint wait for the database. Both indicators share one. */
@NullMarked
public final class HealthCheck {
    private static final Duration LONGEST_WAIT = Duration.ofMillis(1_500);
    private static final HealthReport UNKNOWN = new HealthReport("UNKNOWN", Map.of());

    private final ApplicationContext context;
    private @Nullable BackgroundRead<HealthReport> reports;

    public HealthCheck(ApplicationContext context) {
        this.context = context;
    }

    /** Returns within two seconds. */
    public HealthReport run() {
        MailOutbox outbox = context.getBeanProvider(MailOutbox.class).getIfAvailable(); // the starter may back off
        if (!(outbox instanceof JdbcMailOutbox jdbc)) {
            return UNKNOWN;
        }
        HealthReport health = jdbc.isStuck() ? down("dispatcher", "stuck") : latest(jdbc);
        return jdbc.captureMode() == CaptureMode.OFF ? health : health.with("capture", jdbc.captureMode());
    }

    /** A slow answer may be a busy pool or a long queue. {@code UNKNOWN} does not change the application's status. */
    private HealthReport latest(JdbcMailOutbox outbox) {
        BackgroundRead.Answer<HealthReport> answer = reportsOf(outbox).get();
        if (answer instanceof BackgroundRead.Slow) {
            HealthReport last = answer.value().orElse(UNKNOWN);
            String status = last.status().equals("UP") ? UNKNOWN.status() : last.status();
            return new HealthReport(status, last.details()).with("database", "slow or not responding");
        }
        return answer.value().orElseGet(() -> down("database", "unavailable"));
    }

    private synchronized BackgroundRead<HealthReport> reportsOf(JdbcMailOutbox outbox) {
        if (reports == null) {
            reports = new BackgroundRead<>(() -> read(outbox), LONGEST_WAIT);
        }
        return reports;
    }

    private HealthReport read(JdbcMailOutbox outbox) {
        if (outbox.isStalled()) {
            return down("dispatcher", "stalled");
        }
        Stats stats = outbox.stats();
        boolean dispatches =
                context.containsBean("bookpostOutboxLifecycle") && Switch.DISPATCH.isOn(context.getEnvironment());
        if (dispatches && !outbox.isRunning() && stats.due() > 0) {
            return down("dispatcher", "not running").with("due", stats.due());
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
                        outbox.delayed().count(),
                        "oldestDueSeconds",
                        stats.oldestDueSeconds()));
    }

    private static HealthReport down(String part, String problem) {
        return new HealthReport("DOWN", Map.of(part, problem));
    }
}
