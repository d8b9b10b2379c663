package dev.bookpost.domain.outbox.internal.desk;

import dev.bookpost.domain.outbox.OperatorRepository;
import dev.bookpost.domain.outbox.internal.resend.LossRepository;
import dev.bookpost.domain.outbox.internal.resend.ResendRepository;
import dev.bookpost.domain.outbox.internal.restore.RestoreRepository;
import java.util.List;
import java.util.Optional;
import java.util.UUID;

/**
 * The part of a {@link OperatorRepository} that is not API, inside the same transaction. A new query belongs here. No method has a default, so
 * the project compiles only once PostgreSQL's store, MySQL's store and {@link StandInDesk} all have it.
 */
public interface InternalDesk {

    /** Returns up to {@link OperatorRepository#MOST_COUNTED} emails that are still {@code SENDING} after their lease has ended. */
    List<UUID> withEndedLease();

    /** Splits the ids so that discarding one part deletes a limited number of bytes. */
    List<List<UUID>> inPortions(List<UUID> ids);

    boolean isPaused();

    /** Returns how many emails an entry of the action log counts, or zero if that is not known. */
    int emailCountOfLogEntry(UUID entry);

    SuppressionRepository suppressions();

    LossRepository losses();

    RestoreRepository restores();

    /**
     * Returns the default schemas of the running processes, if they differ and one of them has not set {@code schema}. Two
     * applications then probably share this outbox by accident.
     */
    List<String> conflictingSchemas();

    /** Returns the kept contents and copies. Only the built-in stores have them. */
    Optional<ResendRepository> resends();
}
