package dev.bookpost.domain.outbox;

import java.time.Instant;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * The size of the queue, and the state of sending.
 *
 * @param dead leaves out those that are dead as {@link Reason#ROLLED_BACK}
 * @param oldestDueSeconds how long the oldest due email has been waiting, unless it waits for an earlier one of its group
 * @param relay the worst state that a dispatcher reports
 * @param pausedSince null unless sending is paused
 */
@NullMarked
public record Stats(
        int pending,
        int due,
        int sending,
        int published,
        int dead,
        int oldestDueSeconds,
        boolean paused,
        Relay relay,
        @Nullable Instant pausedSince) {}
