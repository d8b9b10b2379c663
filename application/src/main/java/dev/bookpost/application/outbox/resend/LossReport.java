package dev.bookpost.application.outbox.resend;

import dev.bookpost.domain.outbox.resend.ResendRefusal;
import java.util.Map;
import org.jspecify.annotations.NullMarked;

/**
 * What an action on many undelivered emails has done. An email that someone else had closed meanwhile is in neither count.
 *
 * @param skipped how many it left open, for each reason
 */
@NullMarked
public record LossReport(int done, Map<ResendRefusal, Integer> skipped) {

    /** Counts the emails that were still open. */
    public int found() {
        return done + skipped.values().stream().mapToInt(Integer::intValue).sum();
    }
}
