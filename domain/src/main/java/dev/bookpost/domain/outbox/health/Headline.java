package dev.bookpost.domain.outbox.health;

import dev.bookpost.domain.outbox.DelayedEmails;
import dev.bookpost.domain.outbox.Reason;
import java.time.Duration;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;

/**
 * Decides what the console's headline says.
 *
 * @param losses those of the last {@link #PERIOD}
 */
@NullMarked
public record Headline(MailFlow flow, DelayedEmails delayed, Losses losses, OpenLosses open, boolean usesFallback) {
    public static final Duration PERIOD = Duration.ofDays(1);

    /** Whether some emails are stuck, although the dispatchers report nothing that would explain it. */
    public boolean showsDelayed() {
        return delayed.count() > 0 && (flow == MailFlow.FLOWING || flow == MailFlow.THROTTLED);
    }

    /**
     * Whether emails are being sent through the primary provider, and none is delayed. In the last day, none may have died or expired,
     * and other losses must be routine. No serious loss may be open, however old.
     */
    public boolean isAllWell() {
        return flow == MailFlow.FLOWING
                && !showsDelayed()
                && !usesFallback
                && losses.deadOrExpired() == 0
                && losses.isRoutine()
                && !open.includeSerious();
    }

    /** Returns the largest group of dead emails that keeps the headline from being green. */
    public Optional<OpenLosses.Group<Reason>> worstDead() {
        return open.dead().stream()
                .filter(group -> group.isSerious() || group.isRecent())
                .findFirst();
    }

    /** Returns the largest group of undelivered emails that keeps the headline from being green. */
    public Optional<OpenLosses.Group<LossCause>> worstUndelivered() {
        boolean blamesMailboxes = !losses.isRoutine() && losses.severity() != Losses.Severity.SERIOUS;
        return open.undelivered().stream()
                .filter(group -> group.isSerious() || (blamesMailboxes && group.isRecent()))
                .findFirst();
    }
}
