package dev.bookpost.domain.studio.pass;

import java.time.Instant;
import java.time.LocalDate;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.jspecify.annotations.NullMarked;

/** Changes the terms of passes, and reads balances across members. */
@NullMarked
public interface PassLedger {
    /**
     * Defines which passes are running out. A pass is not if its member has another that covers as much and has more
     * visits and days left.
     *
     * @param today passes that ended earlier are left out
     * @param visits a pass with at most this many visits left is running out
     * @param lastDay so is one with visits left that ends on this day or earlier
     * @param usedAfter so is a used-up pass with a visit after this time, unless it was for a single visit
     */
    record Threshold(LocalDate today, int visits, LocalDate lastDay, Instant usedAfter) {}

    /** A pass, and whether it is running out. */
    record Balance(Pass pass, boolean runningOut) {}

    /** Writes the visits, dates and resources of a pass whose member is locked. */
    void update(Pass pass);

    /** Returns the passes that name this resource, and have not ended. */
    List<Pass> naming(UUID resourceId, LocalDate today);

    /** Returns the balances of these passes by id. */
    Map<UUID, Balance> balances(Collection<UUID> passIds, Threshold threshold);

    /** Returns the passes that are running out: first those about to expire, then those with the fewest visits. */
    List<Pass> runningOut(Threshold threshold, int offset, int limit);
}
