package dev.bookpost.domain.outbox;

import java.time.Duration;
import java.time.Instant;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * The Kafka record that stands for a published email.
 *
 * @param position where the record is, in the publisher's own notation; absent if an earlier release published it
 * @param republishCount how many times in a row the email was published again without being consumed
 */
@NullMarked
public record Publication(Instant at, @Nullable String position, int republishCount) {

    private static final Duration FIRST_INTERVAL = Duration.ofHours(1);
    private static final int MAX_DOUBLINGS = 10;

    /** Whether to publish again when nobody can tell if the record is still there: after one hour, two, four and so on. */
    public boolean isOverdue(Instant now) {
        Duration interval = FIRST_INTERVAL.multipliedBy(1L << Math.min(republishCount, MAX_DOUBLINGS));
        return !now.isBefore(at.plus(interval));
    }
}
