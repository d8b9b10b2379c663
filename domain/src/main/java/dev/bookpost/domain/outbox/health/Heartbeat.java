package dev.bookpost.domain.outbox.health;

import dev.bookpost.domain.outbox.RelayState;
import org.jspecify.annotations.NullMarked;

/**
 * What one running dispatcher has reported.
 *
 * @param isResting whether it is sleeping through a long poll interval, and its next poll is not overdue
 */
@NullMarked
public record Heartbeat(RelayState state, boolean isResting) {}
