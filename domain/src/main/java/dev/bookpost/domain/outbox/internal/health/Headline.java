package dev.bookpost.domain.outbox.internal.health;

import dev.bookpost.domain.outbox.DelayedEmails;
import dev.bookpost.domain.outbox.MailFlow;
import java.time.Duration;
import org.jspecify.annotations.NullMarked;

/**
 * Decides what the console's headline says.
 *
 * @param losses those of the last {@link #PERIOD}
 */
@NullMarked
public record Headline(MailFlow flow, DelayedEmails delayed, Losses losses, boolean usesFallback) {
    public static final Duration PERIOD = Duration.ofDays(1);

    /** Whether some emails are stuck, although the dispatchers report nothing that would explain it. */
    public boolean showsDelayed() {
        return delayed.count() > 0 && (flow == MailFlow.FLOWING || flow == MailFlow.THROTTLED);
    }

    /** Whether emails are being sent through the primary provider, none is delayed, dead or expired, and other losses are routine. */
    public boolean isAllWell() {
        return flow == MailFlow.FLOWING
                && !showsDelayed()
                && !usesFallback
                && losses.deadOrExpired() == 0
                && losses.isRoutine();
    }
}
