package dev.bookpost.application.outbox.internal;

import dev.bookpost.domain.outbox.Mail;
import dev.bookpost.domain.outbox.OutboxRepository;
import dev.bookpost.domain.outbox.OutboxTransactions;
import dev.bookpost.domain.outbox.internal.RecipientLimit;
import java.util.List;
import java.util.function.Function;
import org.jspecify.annotations.NullMarked;

/** A dispatcher's transactions, whose claims apply the limit per recipient if there is one. */
@NullMarked
public record LimitingTransactions(OutboxTransactions store, RecipientLimit limit) implements OutboxTransactions {
    @Override
    public <R> R call(Function<OutboxRepository, R> work) {
        return store.call(work);
    }

    @Override
    public List<Mail> screen(OutboxRepository outbox, List<Mail> locked) {
        return limit.max() == null ? locked : limit.apply(locked, outbox.tally().orElseThrow());
    }
}
