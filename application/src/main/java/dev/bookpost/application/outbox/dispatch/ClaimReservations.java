package dev.bookpost.application.outbox.dispatch;

import static java.util.Objects.requireNonNullElse;

import dev.bookpost.domain.outbox.store.ClaimLimits;
import dev.bookpost.domain.outbox.store.ClaimLimits.Admission;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import org.jspecify.annotations.NullMarked;

/** The memory that one claim has reserved. Closing it releases whatever was not handed over to a leased email. */
@NullMarked
final class ClaimReservations implements ClaimLimits, AutoCloseable {

    private final MemoryBudget budget;
    private final Set<UUID> skippedIds;
    private final Map<UUID, Long> reserved = new HashMap<>();
    private final Set<UUID> tooLarge = new HashSet<>();

    ClaimReservations(MemoryBudget budget, Set<UUID> skippedIds) {
        this.budget = budget;
        this.skippedIds = skippedIds;
    }

    @Override
    public Set<UUID> skippedIds() {
        return skippedIds;
    }

    @Override
    public int maxBytes() {
        return reserved.isEmpty()
                ? budget.maxBytes()
                : Integer.MAX_VALUE; // a repeated transaction must find its emails again
    }

    @Override
    public Admission admit(UUID id, long bytes) {
        if (bytes > budget.largestEmail()) {
            tooLarge.add(id);
            return Admission.TOO_LARGE;
        }
        if (!reserved.containsKey(id) && !budget.tryReserve(bytes)) {
            return Admission.LATER;
        }
        reserved.putIfAbsent(id, bytes);
        return Admission.LOAD;
    }

    boolean isTooLarge(UUID id) {
        return tooLarge.contains(id);
    }

    /** Returns the bytes that are reserved for the email. The caller must release them. */
    long handOver(UUID id) {
        return requireNonNullElse(reserved.remove(id), 0L);
    }

    @Override
    public void close() {
        reserved.values().forEach(budget::release);
        reserved.clear();
    }
}
