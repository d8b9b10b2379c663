package dev.bookpost.domain.outbox.store;

import dev.bookpost.domain.outbox.Mail;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;

/** Chooses the emails that a dispatcher claims. Kafka's publisher and consumer each choose in their own way. */
@NullMarked
public interface ClaimSource {

    /** Takes the emails in the order of the queue. */
    ClaimSource QUEUE = new ClaimSource() {
        @Override
        public List<Mail> lockDue(OutboxRepository outbox, int limit) {
            return outbox.lockDue(limit);
        }

        @Override
        public Optional<Mail> lockAbandoned(OutboxRepository outbox) {
            return outbox.lockAbandoned();
        }
    };

    /** Locks the emails that are sent next. */
    List<Mail> lockDue(OutboxRepository outbox, int limit);

    /** Locks one email whose lease has expired. */
    Optional<Mail> lockAbandoned(OutboxRepository outbox);
}
