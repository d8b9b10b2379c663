package dev.bookpost.domain.outbox.health;

import java.time.Instant;
import org.jspecify.annotations.NullMarked;

/**
 * Until when some lost emails can be resent. The times have no meaning if none can.
 *
 * @param emails how many can still be resent
 * @param first when the first of them loses its contents or expires
 */
@NullMarked
public record ResendDeadlines(int emails, Instant first, Instant last) {

    public static final ResendDeadlines NONE = new ResendDeadlines(0, Instant.MAX, Instant.MIN);

    /** Returns those of one email. */
    public static ResendDeadlines of(Instant deadline, Instant now) {
        return deadline.isAfter(now) ? new ResendDeadlines(1, deadline, deadline) : NONE;
    }

    public ResendDeadlines plus(ResendDeadlines other) {
        return new ResendDeadlines(
                emails + other.emails(),
                first.isBefore(other.first()) ? first : other.first(),
                last.isAfter(other.last()) ? last : other.last());
    }
}
