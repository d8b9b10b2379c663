package dev.bookpost.domain.studio.report;

import dev.bookpost.domain.studio.time.Slot;
import java.time.Instant;
import java.util.List;
import java.util.UUID;
import org.jspecify.annotations.NullMarked;

/** Adds up bookings for reports. */
@NullMarked
public interface ReportRepository {
    /** The totals of one resource and start time. Bookings, minutes and no-shows count confirmed bookings only. */
    record Totals(UUID resourceId, Instant start, int bookings, long minutes, int noShows, int lateCancellations) {}

    List<Totals> startingIn(Slot period);
}
