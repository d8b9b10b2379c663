package dev.bookpost.spring.internal.actuator;

import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.NullMarked;

/** The health of the outbox. A mail server outage only shows in the details, because a restart would not fix it. */
@NullMarked
public record HealthReport(String status, Map<String, Object> details) {
    HealthReport with(String detail, Object value) {
        Map<String, Object> all = new HashMap<>(details);
        all.put(detail, value);
        return new HealthReport(status, all);
    }
}
