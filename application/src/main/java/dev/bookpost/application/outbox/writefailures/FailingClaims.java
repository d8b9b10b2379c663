package dev.bookpost.application.outbox.writefailures;

import java.time.Duration;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.function.LongSupplier;
import org.jspecify.annotations.NullMarked;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Finds out whether claims fail because of the database or because of a row. After a failure, emails are claimed one at
 * a time, and one that fails is passed over. Its row is at fault if it fails again after another has been claimed.
 *
 * <p>On an idle system, such a row therefore looks like an outage until another email is enqueued, unless its error is
 * typical of a single row. An email whose row is at fault can become dead if its claim still fails after 30 seconds.
 */
@NullMarked
public final class FailingClaims {

    private static final Logger log = LoggerFactory.getLogger(FailingClaims.class);

    /** When more emails than this cannot be leased, the cause is not in their rows. */
    private static final int MAX_SUSPECTS = 1_000;

    /** Much longer than another process holds a row's lock for a claim. */
    private static final Duration REFUSAL_IS_RECENT_FOR = Duration.ofSeconds(10);

    /** The emails that failed alone, and how many claims had succeeded until then. */
    private final Map<UUID, Long> suspects = new HashMap<>();

    private final Set<UUID> passedOver = new HashSet<>();
    private final UnwritableRows postponed;
    private final LongSupplier clock;
    private long refusedUntil;
    private long successes;
    private int singleClaims;

    /** Takes a monotonic clock in nanoseconds. */
    public FailingClaims(LongSupplier clock) {
        this.clock = clock;
        postponed = new UnwritableRows(clock);
        refusedUntil = clock.getAsLong();
    }

    /** Returns how many emails the next claim may take. */
    public synchronized int limit(int wanted) {
        return singleClaims > 0 ? Math.min(1, wanted) : wanted;
    }

    /** Returns the emails that the next claim must leave out. */
    public synchronized Set<UUID> skippedIds() {
        postponed.forgetOlderThan(UnwritableRows.PATIENCE.multipliedBy(20));
        Set<UUID> skipped = new HashSet<>(passedOver);
        skipped.addAll(postponed.waiting());
        return skipped;
    }

    /** Notes a committed claim. If it found nothing, no other email can tell, so those passed over get another try. */
    public synchronized void onClaimed(Collection<UUID> ids) {
        passedOver.clear();
        singleClaims = ids.isEmpty() ? 0 : Math.max(0, singleClaims - 1);
        successes += ids.size();
        for (UUID id : ids) {
            suspects.remove(id);
            postponed.remove(id);
        }
    }

    /** Notes that due emails were found, and none of them could be claimed. */
    public synchronized void onAllRefused() {
        refusedUntil = clock.getAsLong() + REFUSAL_IS_RECENT_FOR.toNanos();
    }

    public synchronized boolean wasRefusedRecently() {
        return clock.getAsLong() - refusedUntil < 0;
    }

    public synchronized boolean isPassingOver() {
        return !passedOver.isEmpty();
    }

    public synchronized void onRefusedTogether(int emails) {
        singleClaims = emails;
    }

    /** Whether the email's row has been at fault for long enough to give it up. */
    public synchronized boolean isHopeless(RowWriteException refusal) {
        return isAtFault(refusal) && postponed.contains(refusal.email());
    }

    public synchronized void onRefusedAlone(RowWriteException refusal) {
        UUID id = refusal.email();
        if (suspects.size() >= MAX_SUSPECTS) {
            suspects.clear();
            passedOver.clear();
        }
        suspects.putIfAbsent(id, successes);
        if (postponed.size() >= MAX_SUSPECTS || !(isAtFault(refusal) || refusal.isTimeout())) {
            passedOver.add(id);
        } else if (postponed.restart(id) && !refusal.isTimeout()) {
            log.atError()
                    .addKeyValue("mail", id)
                    .log(
                            "The database rejects the claim of email {}. Other emails are sent meanwhile: {}",
                            id,
                            refusal.reason());
        }
    }

    private boolean isAtFault(RowWriteException refusal) {
        return !refusal.isTimeout()
                && (refusal.isTypicalOfRow() || suspects.getOrDefault(refusal.email(), successes) < successes);
    }
}
