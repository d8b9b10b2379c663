package dev.bookpost.domain.outbox;

import dev.bookpost.domain.Page;
import dev.bookpost.domain.outbox.internal.rules.RequeueRule;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.function.Function;
import org.jspecify.annotations.NullMarked;

/** A store that has a {@link OperatorRepository}, which the console, searches and bulk actions need. It uses the desk for the rest too. */
@NullMarked
public interface OperatorStore extends LibraryStore, DeskTransactions {

    /** The operator that the log of actions shows for an application's own calls. */
    String APPLICATION = "application@localhost.localdomain";

    @Override
    default Stats stats() {
        return manage(OperatorRepository::stats);
    }

    @Override
    default OutboxActivity activitySince(Instant since) {
        return OutboxActivity.of(manage(desk -> desk.overview(since)));
    }

    @Override
    default DelayedEmails delayed() {
        return manage(OperatorRepository::delayed);
    }

    @Override
    default <R> Optional<R> readProblems(Function<ProblemRepository, R> work) {
        return manage(desk -> desk.problems().map(work));
    }

    @Override
    default int applyRetention(Duration retention, int limit) {
        return manage(desk -> desk.forget(desk.now().minus(retention), limit));
    }

    @Override
    default Optional<TrackedMail> find(UUID id) {
        return manage(desk -> desk.find(id));
    }

    @Override
    default Page<TrackedMail> list(Set<MailState> states, Page.Request page) {
        return manage(desk -> desk.list(states, OperatorRepository.Filter.ANY, page));
    }

    @Override
    default boolean requeue(UUID id) {
        return manage(desk -> RequeueRule.requeue(desk, id, false, APPLICATION)) == ActionResult.DONE;
    }

    @Override
    default boolean discard(UUID id) {
        return manage(desk -> desk.discard(List.of(id), UUID.randomUUID(), APPLICATION)) > 0;
    }

    @Override
    default void setPaused(boolean paused) {
        manage(desk -> {
            desk.setPaused(paused, APPLICATION);
            return paused;
        });
    }

    @Override
    default boolean liftSuppression(EmailAddress address) {
        return manage(desk -> desk.liftSuppression(address));
    }
}
