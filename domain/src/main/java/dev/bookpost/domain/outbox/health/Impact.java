package dev.bookpost.domain.outbox.health;

import dev.bookpost.domain.outbox.RelayState;
import dev.bookpost.domain.outbox.Stats;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/**
 * How far an apparent stop reaches. The statistics show the worst state of any dispatcher, but sending has stopped only if a new,
 * good email would not be sent now.
 */
@NullMarked
public enum Impact {
    /** Nothing shows that a new email would be sent. */
    ALL_EMAILS,
    /** One dispatcher is failing, and another has been sending in its place. */
    ONE_PROCESS,
    /** The refused emails were already failing while others were accepted. A process that has restarted cannot know that. */
    SOME_EMAILS,
    /** Emails from another process are waiting for a resting dispatcher. */
    UNTIL_NEXT_POLL;

    /** This many messages must be refused in a row before the server is said to reject every email. */
    private static final int IN_A_ROW = 3;

    /** Judges statistics that look like a stop. */
    public static Impact of(Stats stats, ProblemRepository problems) {
        RelayState state = stats.relay().state();
        if (state == RelayState.UNKNOWN || state == RelayState.KEY_MISSING) {
            return ALL_EMAILS;
        }
        if (state.isUp()) {
            return waitsForPoll(stats, problems) ? UNTIL_NEXT_POLL : ALL_EMAILS;
        }
        if (state == RelayState.REJECTING && hasSentSinceRefusalsBegan(problems)) {
            return SOME_EMAILS;
        }
        return isAnotherSending(stats, problems, problems.now()) ? ONE_PROCESS : ALL_EMAILS;
    }

    /** When the server blames itself, one new email is enough for a stop, however many older ones are waiting. */
    private static boolean hasSentSinceRefusalsBegan(ProblemRepository problems) {
        List<FailureStart> failures = problems.failureStarts();
        return Stream.of(
                        startOfLatestFailures(IN_A_ROW, failures.stream()),
                        startOfLatestFailures(1, failures.stream().filter(FailureStart::isServerError)))
                .flatMap(Optional::stream)
                .max(Comparator.naturalOrder())
                .filter(problems::hasSentAfter)
                .isPresent();
    }

    private static boolean waitsForPoll(Stats stats, ProblemRepository problems) {
        return stats.relay().state() == RelayState.REACHABLE
                && stats.sending() + stats.published() == 0
                && problems.heartbeats().stream().anyMatch(Heartbeat::isResting);
    }

    /** A healthy report alone proves nothing, because an idle dispatcher or a Kafka publisher has not tried the mail server. */
    private static boolean isAnotherSending(Stats stats, ProblemRepository problems, Instant now) {
        Instant since = stats.relay().since();
        if (since == null
                || problems.heartbeats().stream().noneMatch(each -> each.state().isUp())
                || !problems.hasSentAfter(since)) {
            return false;
        }
        boolean isNothingLeftBehind = stats.due() + stats.published() == 0
                && startOfLatestFailures(1, problems.failureStarts().stream())
                        .map(problems::hasSentAfter)
                        .orElse(true);
        return isNothingLeftBehind || problems.hasSentAfter(now.minus(Duration.ofMinutes(1)));
    }

    /** Takes the emails that began to fail most recently, and returns when the first of them did. */
    private static Optional<Instant> startOfLatestFailures(int emails, Stream<FailureStart> failures) {
        return failures.map(FailureStart::at)
                .sorted(Comparator.reverseOrder())
                .limit(emails)
                .min(Comparator.naturalOrder());
    }
}
