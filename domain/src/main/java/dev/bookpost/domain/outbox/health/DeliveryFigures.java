package dev.bookpost.domain.outbox.health;

import dev.bookpost.domain.outbox.Bounce;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import org.jspecify.annotations.NullMarked;

/**
 * How sending is going across all dispatchers.
 *
 * @param slowSends how many sends are waiting for a slow reply
 * @param recentBounces the latest bounces and complaints, newest first
 */
@NullMarked
public record DeliveryFigures(double sendsPerSecond, int slowSends, List<BouncedEmail> recentBounces) {

    /** An email and the report that came back for it. */
    public record BouncedEmail(UUID id, String recipient, Bounce bounce) {}

    /** Estimates how long this many emails take at the current rate. There is no estimate while none are accepted. */
    public Optional<Duration> timeToSend(int emails) {
        if (sendsPerSecond <= 0) {
            return Optional.empty();
        }
        return Optional.of(Duration.ofSeconds((long) Math.ceil(emails / sendsPerSecond)));
    }
}
