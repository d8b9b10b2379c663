package dev.bookpost.domain.outbox.providers;

import java.time.Duration;
import org.jspecify.annotations.NullMarked;

/** Spaces out refused logins, because servers ban a client after about five in ten minutes. */
@NullMarked
public final class LoginLimit {
    private static final Duration PERIOD = Duration.ofMinutes(10);

    private LoginLimit() {}

    /** Returns how long to wait after a refusal, given the time since the one before it. A single refusal may be a glitch. */
    public static Duration pauseAfterRefusal(Duration sincePrevious) {
        return sincePrevious.compareTo(PERIOD) > 0 ? Duration.ofSeconds(15) : PERIOD.dividedBy(3);
    }
}
