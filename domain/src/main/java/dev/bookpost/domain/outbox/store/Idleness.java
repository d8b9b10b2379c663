package dev.bookpost.domain.outbox.store;

import org.jspecify.annotations.NullMarked;

/**
 * What the one statement of an idle poll finds out.
 *
 * @param isIdle see {@link OutboxStore#isIdle}
 * @param mayHaveFreeEvents whether a process may have stopped before its listeners had handled their events
 */
@NullMarked
public record Idleness(boolean isIdle, boolean mayHaveFreeEvents) {}
