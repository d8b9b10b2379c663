package dev.bookpost.application.outbox.events;

import dev.bookpost.domain.outbox.Mail;
import dev.bookpost.domain.outbox.events.EmailEvent;
import dev.bookpost.domain.outbox.store.OperatorRepository;
import dev.bookpost.domain.outbox.store.OutboxRepository;
import java.util.List;
import java.util.UUID;
import org.jspecify.annotations.NullMarked;

/** What a transaction that ends an email without sending it must do for the listeners. */
@NullMarked
public interface FailureEvents {

    /** For a process without listeners, which stores nothing. */
    FailureEvents NONE = new FailureEvents() {
        @Override
        public void storeFailures(OutboxRepository outbox, List<Mail> emails) {}

        @Override
        public List<EmailEvent> storeDiscards(OperatorRepository repository, List<UUID> ids) {
            return List.of();
        }

        @Override
        public void afterCommit(List<EmailEvent> events) {}
    };

    /** Takes emails in the state that they are about to be saved in. The dispatcher's observer reports the commit. */
    void storeFailures(OutboxRepository outbox, List<Mail> emails);

    /** Takes emails that this transaction has tried to discard, and returns the events to pass to {@link #afterCommit}. */
    List<EmailEvent> storeDiscards(OperatorRepository repository, List<UUID> ids);

    /** Has the listeners called, without waiting for them. */
    void afterCommit(List<EmailEvent> events);
}
