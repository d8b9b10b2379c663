package dev.bookpost.domain.outbox.restore;

import java.util.Optional;
import java.util.function.Function;

/** Runs the transaction that records a restore. The booking service adds its own changes to it. */
public interface RestoreTransactions {

    /** Takes work that returns the restore which it has recorded, or nothing if another process was faster. */
    Optional<DetectedRestore> call(Function<RestoreRepository, Optional<DetectedRestore>> work);
}
