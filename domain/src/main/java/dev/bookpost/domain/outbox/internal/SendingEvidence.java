package dev.bookpost.domain.outbox.internal;

import dev.bookpost.domain.outbox.ProblemRepository;
import dev.bookpost.domain.outbox.RelayState;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.NullMarked;

/** What shows whether a new email would be sent now. The built-in stores' {@link ProblemRepository} implements it. */
@NullMarked
public interface SendingEvidence {
    /**
     * What one running dispatcher has reported.
     *
     * @param isResting whether it is sleeping through a long poll interval, and its next poll is not overdue
     */
    record Heartbeat(RelayState state, boolean isResting) {}

    /**
     * When a waiting email first failed.
     *
     * @param cause the kind of failure for which it is waiting now
     */
    record FailureStart(Instant at, String cause) {
        /** Whether the server blamed itself, and not the email. */
        boolean isServerError() {
            return "SERVER_ERROR".equals(cause);
        }
    }

    List<Heartbeat> heartbeats();

    /** Whether any process has sent an email after this time. */
    boolean hasSentAfter(Instant time);

    /** Returns when each email that waits for a failure first failed, in any order. A store may read only a large sample. */
    List<FailureStart> failureStarts();
}
