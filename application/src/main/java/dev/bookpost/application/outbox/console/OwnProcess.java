package dev.bookpost.application.outbox.console;

import dev.bookpost.application.outbox.writefailures.WriteStatus;
import dev.bookpost.domain.outbox.resend.DeadRetention;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * What a console knows about the process that shows it.
 *
 * @param bounces reads the database
 * @param retention gives nothing if another process applies it, whose period may differ
 */
public record OwnProcess(
        WriteStatus writes,
        Supplier<BounceSources> bounces,
        Supplier<Optional<DeadRetention>> retention,
        ConnectionLimit connections) {

    /** For a console that is not connected to a running outbox. */
    public static final OwnProcess UNKNOWN =
            new OwnProcess(WriteStatus.UNKNOWN, () -> BounceSources.NONE, Optional::empty, new ConnectionLimit());
}
