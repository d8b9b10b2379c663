package dev.bookpost.domain.outbox.health;

import dev.bookpost.domain.outbox.Bounce;
import dev.bookpost.domain.outbox.BounceType;
import dev.bookpost.domain.outbox.bounces.BounceCause;
import dev.bookpost.domain.outbox.bounces.BounceDetails;
import dev.bookpost.domain.outbox.bounces.BounceDiagnosis;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.NullMarked;

/**
 * Why an email is undelivered. Emails with the same cause usually need the same fix, so the console groups them by it.
 *
 * @param key the name of one of the constants, or else the usual status code for the cause of a soft bounce, such as {@code 5.2.2}
 */
@NullMarked
public record LossCause(String key) {

    /** The address does not exist. */
    public static final LossCause HARD = new LossCause("HARD");

    /** A bounce that has no status code. */
    public static final LossCause SOFT = new LossCause("SOFT");

    /** The address forwards to one that failed. It may also have a mailbox of its own, or forward to others. */
    public static final LossCause FORWARD = new LossCause("FORWARD");

    /** The address is on the provider's own suppression list, and no more is known. */
    public static final LossCause LISTED = new LossCause("LISTED");

    /** The provider did not send it, for another reason. */
    public static final LossCause NOT_SENT = new LossCause("NOT_SENT");

    /** It was skipped, because its address is suppressed. */
    public static final LossCause SUPPRESSED = new LossCause("SUPPRESSED");

    private static final Set<LossCause> NAMED = Set.of(HARD, SOFT, FORWARD, LISTED, NOT_SENT, SUPPRESSED);

    /** Takes a bounce that is not a complaint. */
    public static LossCause of(Bounce bounce, BounceDetails details, boolean wasNotSent) {
        if (bounce.type() == BounceType.HARD) {
            return wasNotSent || details.saysOnlyListed(bounce.status()) ? LISTED : HARD;
        }
        if (wasNotSent) {
            return NOT_SENT;
        }
        return details.isAtForward()
                ? FORWARD
                : parse(String.valueOf(bounce.status()))
                        .filter(LossCause::isStatus)
                        .orElse(SOFT);
    }

    /** Returns nothing unless the text is the key of a cause, or another status code of that cause. */
    public static Optional<LossCause> parse(String key) {
        return Optional.of(new LossCause(key))
                .filter(cause -> !cause.isStatus() || BounceDiagnosis.isStatus(key))
                .map(cause -> new LossCause(BounceCause.usualStatusFor(key)));
    }

    /** Whether the key is a status code. */
    public boolean isStatus() {
        return !NAMED.contains(this);
    }
}
