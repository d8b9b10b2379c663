package dev.bookpost.domain.outbox.restore;

import dev.bookpost.domain.outbox.RelayState;
import dev.bookpost.domain.outbox.health.DispatcherReport;

/**
 * The last heartbeat of a dispatcher that stops cleanly. It replaces any problem that the dispatcher had reported, and tells a planned
 * move of the database from a restore. It is stored as {@link RelayState#UNKNOWN}, which a running dispatcher never reports as its
 * own state.
 */
public final class CleanStop {

    public static final RelayState STATE = RelayState.UNKNOWN;
    public static final DispatcherReport REPORT = new DispatcherReport(STATE, null, 0, 0);

    private CleanStop() {}
}
