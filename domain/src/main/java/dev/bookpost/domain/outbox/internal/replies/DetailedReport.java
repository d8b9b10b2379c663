package dev.bookpost.domain.outbox.internal.replies;

import dev.bookpost.domain.outbox.BounceReport;
import org.jspecify.annotations.NullMarked;

/** A report about one recipient, with the details that the released record has no place for. */
@NullMarked
public record DetailedReport(BounceReport report, BounceDetails details) {

    /** Returns a report that has no details. */
    public static DetailedReport of(BounceReport report) {
        return new DetailedReport(report, BounceDetails.NONE);
    }
}
