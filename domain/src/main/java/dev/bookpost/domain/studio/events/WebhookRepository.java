package dev.bookpost.domain.studio.events;

import java.time.Instant;
import java.util.Optional;
import java.util.UUID;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** Stores how far the event webhook has come. All processes share it, and a lease lets one of them post at a time. */
@NullMarked
public interface WebhookRepository {
    /**
     * The webhook's progress.
     *
     * @param failures how many attempts in a row have failed
     * @param nextAttemptAt null for at once
     */
    record State(
            EventCursor cursor,
            int failures,
            @Nullable Instant nextAttemptAt,
            @Nullable Attempt lastAttempt) {}

    /** One POST, and when it ended. */
    record Attempt(Instant at, WebhookEndpoint.Result result) {}

    /** What the operator is told about. */
    enum Alert {
        FAILING,
        GAP
    }

    /** Stores the first cursor, unless there is one. */
    void start(EventCursor first);

    Optional<State> find();

    /** Takes or renews the lease, unless another holder has it or the next attempt is not due. */
    Optional<State> claim(UUID holder, Instant now, Instant until);

    /** Saves the state and releases the lease. Returns false, and saves nothing, if another holder has taken over. */
    boolean settle(UUID holder, State state);

    void retryNow();

    /** Sets when an alert is due, or withdraws it with null. */
    void schedule(Alert alert, @Nullable Instant dueAt);

    /** Returns whether the alert is due. If so, it is put off, so that no other process posts it meanwhile. */
    boolean claimAlert(Alert alert, Instant now, Instant until);
}
