package dev.bookpost.application.outbox.internal.operations;

import dev.bookpost.domain.outbox.DeskTransactions;
import dev.bookpost.domain.outbox.OperatorRepository;
import dev.bookpost.domain.outbox.OperatorRepository.Act;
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
public record ActionLog(DeskTransactions transactions, Operator operator) {

    /** The changes that a store does not log by itself. No entry names an address. */
    public enum OtherChange {
        LIFTED,
        BULK_LIFTED,
        TESTED,
        ALERT_TESTED,
        CLEARED,
        ERASED
    }

    /** Adds an entry in this operator's name. */
    public void add(OtherChange kind) {
        operator.requireMayChange();
        transactions.manage(desk -> {
            desk.logChange(operator.name(), kind.name());
            return kind;
        });
    }

    /** Returns the latest entries of every kind: the {@link #acts} and the other changes. */
    public List<OperatorRepository.Change> changes() {
        return transactions.manage(desk -> desk.changes(Operations.MOST_SHOWN));
    }

    /** Returns only the latest pauses, retries, requeues and discards, which the store logs by itself. */
    public List<Act> acts() {
        return transactions.manage(desk -> desk.acts(Operations.MOST_SHOWN));
    }

    /** Returns what an operator last did with the email. */
    public Optional<Act> latestAct(UUID id) {
        return transactions.manage(desk -> desk.latestAct(id));
    }
}
