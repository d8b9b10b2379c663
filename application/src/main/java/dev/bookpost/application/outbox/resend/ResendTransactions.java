package dev.bookpost.application.outbox.resend;

import dev.bookpost.domain.outbox.store.OperatorRepository;
import dev.bookpost.domain.outbox.store.OperatorTransactions;
import java.util.function.BiFunction;
import java.util.function.Function;
import org.jspecify.annotations.NullMarked;

/** Opens the transactions in which emails are resent. */
@NullMarked
public interface ResendTransactions extends OperatorTransactions {

    /** Commits when the work returns, and rolls back when it throws. The work may run again after a deadlock. */
    <R> R resending(BiFunction<OperatorRepository, ServiceEmails, R> work);

    @Override
    default <R> R manage(Function<OperatorRepository, R> work) {
        return resending((repository, service) -> work.apply(repository));
    }

    /** Returns those of a host that has no bookings. */
    static ResendTransactions of(OperatorTransactions transactions) {
        return new ResendTransactions() {
            @Override
            public <R> R resending(BiFunction<OperatorRepository, ServiceEmails, R> work) {
                return transactions.manage(repository -> work.apply(repository, ServiceEmails.REFUSED));
            }
        };
    }
}
