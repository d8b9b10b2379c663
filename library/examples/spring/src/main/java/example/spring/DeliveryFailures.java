package example.spring;

import dev.bookpost.domain.outbox.Reason;
import dev.bookpost.outbox.OutboxEvent;
import java.util.Set;
import org.jspecify.annotations.NullMarked;
import org.springframework.context.event.EventListener;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.stereotype.Component;

/** Marks the members whose welcome email has not arrived. */
@Component
@NullMarked
class DeliveryFailures {

    private static final Set<OutboxEvent.Type> LOST = Set.of(
            OutboxEvent.Type.DEAD, OutboxEvent.Type.DISCARDED, OutboxEvent.Type.EXPIRED, OutboxEvent.Type.BOUNCED);

    private final JdbcTemplate jdbc;

    DeliveryFailures(JdbcTemplate jdbc) {
        this.jdbc = jdbc;
    }

    /** If this throws, or the process stops first, the event comes again. Handling it twice changes nothing. */
    @EventListener
    void onEvent(OutboxEvent event) {
        // A dead email is also discarded when an operator replaces it with a copy.
        if (LOST.contains(event.type()) && event.reason() != Reason.OPERATOR) {
            jdbc.update("update member set delivery_failed = true where email = ?", event.reference());
        }
    }
}
