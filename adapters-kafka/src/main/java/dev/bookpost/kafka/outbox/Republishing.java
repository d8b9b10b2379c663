package dev.bookpost.kafka.outbox;

import dev.bookpost.domain.outbox.Publication;
import java.time.Duration;
import java.time.Instant;
import org.jspecify.annotations.NullMarked;

/** Decides whether to publish an email again when nobody can tell if its record is still there. */
@NullMarked
final class Republishing {

    private static final Duration FIRST_INTERVAL = Duration.ofHours(1);
    private static final int MAX_DOUBLINGS = 10;

    private Republishing() {}

    /** It is published again after one hour, then after two, four and so on. */
    static boolean isOverdue(Publication publication, Instant now) {
        Duration interval = FIRST_INTERVAL.multipliedBy(1L << Math.min(publication.republishCount(), MAX_DOUBLINGS));
        return !now.isBefore(publication.at().plus(interval));
    }
}
