package dev.bookpost.domain.outbox.health;

import dev.bookpost.domain.outbox.Reason;
import dev.bookpost.domain.outbox.Stats;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * The state of the outbox at a glance. No number exceeds {@link #MOST_COUNTED}.
 *
 * @param lateSeconds how long the oldest email that could be sent has been waiting
 * @param publishedForSeconds how long the oldest published email has been waiting in Kafka
 * @param waiting the emails that are due or in flight
 * @param oldestSeconds how long the first of those has been waiting
 * @param retrying the emails that wait after a rejection
 * @param slowestSeconds the longest time from an email's being due until it was sent
 * @param lastHour leaves out the minutes in which nothing happened
 */
@NullMarked
public record Overview(
        Stats stats,
        int lateSeconds,
        int publishedForSeconds,
        int waiting,
        int oldestSeconds,
        int retrying,
        int sent,
        int slowestSeconds,
        List<Minute> lastHour,
        List<DeadGroup> dead,
        DeliveryFigures delivery) {

    /** Counting stops here, so that its cost does not grow with the outbox. */
    public static final int MOST_COUNTED = 10_001;

    /** @param waiting the emails that were due in this minute and have not been sent */
    public record Minute(Instant at, int sent, int waiting) {}

    /** @param reply the commonest reply of the mail server */
    public record DeadGroup(
            Reason reason,
            int mails,
            Instant latest,
            @Nullable String reply) {}
}
