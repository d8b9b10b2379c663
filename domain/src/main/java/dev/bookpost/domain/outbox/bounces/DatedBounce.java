package dev.bookpost.domain.outbox.bounces;

import dev.bookpost.domain.outbox.Bounce;
import dev.bookpost.domain.outbox.BounceType;
import java.time.Instant;
import java.util.Collection;
import java.util.Comparator;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** A stored bounce or complaint, with the time that its report gives. */
@NullMarked
public record DatedBounce(Bounce bounce, @Nullable Instant reportedAt) {

    /** Returns the most serious of an email's reports that still count, or null. */
    public static @Nullable Bounce worstOf(Collection<DatedBounce> reports, Optional<LastAttempt> last) {
        return reports.stream()
                .filter(report -> report.counts(last))
                .map(DatedBounce::bounce)
                .max(Comparator.comparing(Bounce::type))
                .orElse(null);
    }

    /** A bounce of an earlier attempt does not undo a later delivery. A complaint counts, whichever attempt arrived. */
    public boolean counts(Optional<LastAttempt> last) {
        return bounce.type() == BounceType.COMPLAINT
                || last.filter(attempt -> attempt.outdates(bounce.at(), reportedAt))
                        .isEmpty();
    }

    /**
     * Whether this takes the place of the stored report of its type, for an email that may have been sent more than once. Without a last
     * attempt, as while the email is being sent again, the later report does.
     */
    public boolean replaces(DatedBounce stored, Optional<LastAttempt> last) {
        if (last.isEmpty()) {
            return reportedAt != null && (stored.reportedAt() == null || reportedAt.isAfter(stored.reportedAt()));
        }
        boolean isSameReport = reportedAt != null && reportedAt.equals(stored.reportedAt());
        return !isSameReport && counts(last) && !stored.counts(last);
    }
}
