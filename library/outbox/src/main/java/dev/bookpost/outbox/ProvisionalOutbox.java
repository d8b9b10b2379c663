package dev.bookpost.outbox;

import dev.bookpost.application.outbox.provisional.ProvisionalEmails;
import dev.bookpost.application.outbox.provisional.ProvisionalMessage;
import java.sql.Connection;
import java.sql.SQLException;
import org.jspecify.annotations.NullMarked;

/** Lets the starter store emails that wait for the outcome of another transaction. It is not part of the API. */
@NullMarked
public record ProvisionalOutbox(JdbcMailOutbox outbox) {

    /** Stores the email with its key pending. The caller must {@linkplain ProvisionalEmails#postpone postpone} it before it commits. */
    public ProvisionalMessage enqueue(Connection connection, OutgoingEmail email) throws SQLException {
        ProvisionalMessage message = outbox.firstEnqueue.run(() -> outbox.writer.enqueueProvisional(connection, email));
        boolean isScheduled = email.isDueAfter(outbox.clock.instant());
        message.ids().forEach(id -> outbox.runtime.onEnqueue(id, isScheduled));
        return message;
    }

    public ProvisionalEmails emails() {
        return outbox.provisional;
    }
}
