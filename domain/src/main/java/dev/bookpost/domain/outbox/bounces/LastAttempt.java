package dev.bookpost.domain.outbox.bounces;

import dev.bookpost.domain.outbox.Attempt;
import dev.bookpost.domain.outbox.MailState;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * The accepted attempt of an email that may have been sent more than once. All its attempts have the same tracking code, so only the
 * time tells which of them a bounce is about.
 *
 * <p>For example, a receipt bounces at 9:00, and last night's backup is restored at 11:00. The bounce is read again, and an operator
 * resends the receipt at 11:30. The report is dated 9:00, so the receipt counts as sent. A report that is dated 11:31, or has no date and
 * is read at 11:31, makes it undelivered. A report's date is its {@code Arrival-Date}, or else its {@code Date}. A provider's event is
 * judged by its time only if it has another message id than the last attempt.
 */
@NullMarked
public record LastAttempt(Instant enqueuedAt, Instant startedAt) {
    /** Starts a line of the log that a provider's event has written. Its time is not that of an attempt. */
    public static final String FROM_EVENT = "An event from ";

    /** How far the clock of the server that wrote a report may differ from the database's. */
    private static final Duration CLOCK_TOLERANCE = Duration.ofMinutes(5);

    /** Returns nothing unless the email was sent after an attempt whose result is unknown. */
    public static Optional<LastAttempt> of(MailState state, boolean uncertain, Instant enqueuedAt, List<Attempt> log) {
        if (state != MailState.SENT || !uncertain || log.isEmpty()) {
            return Optional.empty();
        }
        Attempt last = log.getLast();
        return last.code() / 100 == 2 && !String.valueOf(last.text()).startsWith(FROM_EVENT)
                ? Optional.of(new LastAttempt(enqueuedAt, last.at()))
                : Optional.empty();
    }

    /** Whether a bounce is known to be about an earlier attempt. A date from before the email existed proves only a wrong clock. */
    public boolean outdates(Instant receivedAt, @Nullable Instant reportedAt) {
        return receivedAt.isBefore(startedAt)
                || (reportedAt != null
                        && reportedAt.isBefore(startedAt.minus(CLOCK_TOLERANCE))
                        && reportedAt.isAfter(enqueuedAt.minus(CLOCK_TOLERANCE)));
    }
}
