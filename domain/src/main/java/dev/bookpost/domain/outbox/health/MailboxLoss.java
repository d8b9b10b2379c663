package dev.bookpost.domain.outbox.health;

import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.UUID;
import java.util.function.BinaryOperator;
import java.util.stream.Collectors;
import org.jspecify.annotations.NullMarked;

/**
 * An email that was lost to a bad or full mailbox, or to a suppressed address. Such losses are routine unless they are widespread
 * or {@linkplain RepeatedLosses repeated}.
 *
 * <p>They are widespread if they affect at least three addresses and outnumber the delivered emails of that hour or day.
 *
 * @param mailbox the recipient's address; empty if it is not known
 * @param wasSkipped whether its address was already suppressed, so that it was not tried
 * @param finishedAt when the email was sent, discarded or given up
 * @param at when the loss was recorded
 */
@NullMarked
public record MailboxLoss(UUID id, String mailbox, boolean wasSkipped, Instant finishedAt, Instant at) {
    private static final int SEVERAL = 3;

    /** A few bad addresses at the start of a newsletter are compared with the emails that follow them too. */
    private static final Duration LOOK_AHEAD = Duration.ofMinutes(5);

    /**
     * Whether at least three mailboxes were affected in an hour or a day in which fewer emails were delivered. It examines the latest
     * such period and the one with the most losses.
     * For example, ten bounces are routine among a thousand emails, but not among fifteen.
     */
    public static boolean areWidespread(Collection<MailboxLoss> losses, ProblemRepository problems) {
        return areWidespread(losses, SEVERAL, problems);
    }

    static boolean areWidespread(Collection<MailboxLoss> losses, int fewest, ProblemRepository problems) {
        List<Instant> times = losses.stream()
                .collect(Collectors.toMap(
                        MailboxLoss::mailbox,
                        MailboxLoss::finishedAt,
                        BinaryOperator.<Instant>maxBy(Comparator.naturalOrder())))
                .values()
                .stream()
                .sorted()
                .toList();
        return outnumberDeliveries(times, Duration.ofHours(1), fewest, problems)
                || outnumberDeliveries(times, Duration.ofDays(1), fewest, problems);
    }

    private static boolean outnumberDeliveries(
            List<Instant> times, Duration period, int fewest, ProblemRepository problems) {
        int most = 0;
        Instant end = Instant.EPOCH;
        int first = 0;
        for (int last = 0; last < times.size(); last++) {
            while (times.get(first).plus(period).isBefore(times.get(last))) {
                first++;
            }
            if (last - first + 1 >= most) {
                most = last - first + 1;
                end = times.get(last);
            }
        }
        int latest = times.size() - first;
        return outnumberDeliveries(most, end, period, fewest, problems)
                || (latest < most && outnumberDeliveries(latest, times.getLast(), period, fewest, problems));
    }

    private static boolean outnumberDeliveries(
            int losses, Instant end, Duration period, int fewest, ProblemRepository problems) {
        return losses >= fewest && problems.countDelivered(end.minus(period), end.plus(LOOK_AHEAD), losses) < losses;
    }
}
