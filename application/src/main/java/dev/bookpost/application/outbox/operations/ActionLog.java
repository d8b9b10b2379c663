package dev.bookpost.application.outbox.operations;

import dev.bookpost.domain.outbox.actionlog.LogEntry;
import dev.bookpost.domain.outbox.actionlog.LoggedAction;
import dev.bookpost.domain.outbox.store.OperatorTransactions;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import org.jspecify.annotations.NullMarked;

/**
 * The record of what operators have done.
 *
 * <p>The action log names a command's changes {@code shell@localhost.localdomain}. If no operator is known, it uses
 * {@code application@localhost.localdomain} for the library and {@code actuator} for Actuator.
 */
@NullMarked
public record ActionLog(OperatorTransactions transactions, Operator operator) {

    /** Adds an entry in this operator's name. */
    public void add(LoggedAction action) {
        operator.requireMayChange();
        transactions.manage(repository -> {
            repository.log(operator.name(), action);
            return action;
        });
    }

    /** Returns the latest entries, newest first. */
    public List<LogEntry> latest() {
        return transactions.manage(repository -> repository.latestLogEntries(Operations.MOST_SHOWN));
    }

    /** Returns what an operator last did with the email. */
    public Optional<LogEntry> latestAbout(UUID id) {
        return transactions.manage(repository -> repository.latestLogEntry(id));
    }
}
