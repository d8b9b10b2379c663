package dev.bookpost.spring.internal.transaction;

import dev.bookpost.application.outbox.provisional.ProvisionalMessage;
import dev.bookpost.outbox.JdbcMailOutbox;
import dev.bookpost.outbox.OutgoingEmail;
import dev.bookpost.outbox.ProvisionalOutbox;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.UUID;
import org.jspecify.annotations.NullMarked;
import org.springframework.jdbc.UncategorizedSQLException;

/** The emails of one call that wait for their {@link Trigger}, from their insert until their own transaction has committed. */
@NullMarked
final class ProvisionalSends {

    private final ProvisionalOutbox outbox;
    private final Trigger trigger;
    private final NonAtomicSends log;
    private final List<ProvisionalMessage> messages = new ArrayList<>();
    private Instant staleAt = Instant.MAX;

    ProvisionalSends(JdbcMailOutbox outbox, Trigger trigger, NonAtomicSends log) {
        this.outbox = new ProvisionalOutbox(outbox);
        this.trigger = trigger;
        this.log = log;
    }

    UUID enqueue(Connection connection, OutgoingEmail email) throws SQLException {
        ProvisionalMessage message = outbox.enqueue(connection, email);
        staleAt = Collections.min(List.of(staleAt, outbox.emails().postpone(connection, message)));
        messages.add(message);
        return message.ids().getFirst();
    }

    /** Keeps the emails of a long transaction from being due when it commits. */
    void postponeIfStale(Connection connection) {
        if (outbox.emails().hasPassed(staleAt)) {
            try {
                for (ProvisionalMessage message : messages) {
                    outbox.emails().postpone(connection, message);
                }
            } catch (SQLException e) {
                throw new UncategorizedSQLException("Postponing an email", null, e);
            }
        }
    }

    void onCommit() {
        messages.forEach(message -> outbox.emails().await(message, trigger.sends()));
        trigger.sends().thenAccept(sends -> {
            if (!sends) {
                log.onRollback(trigger.place());
            }
        });
    }
}
