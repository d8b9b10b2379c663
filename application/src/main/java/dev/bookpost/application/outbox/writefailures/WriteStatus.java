package dev.bookpost.application.outbox.writefailures;

import dev.bookpost.domain.outbox.runtime.WriteFailure;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;

/** Tells a console whether its own process can write to the database. The database itself cannot store that. */
@NullMarked
public interface WriteStatus {
    /** For a console that is not connected to a running outbox. */
    WriteStatus UNKNOWN = new WriteStatus() {
        @Override
        public Optional<WriteFailure> failure() {
            return Optional.empty();
        }

        @Override
        public Optional<WriteFailure> probe() {
            return Optional.empty();
        }
    };

    /** Returns what is stopping this process's dispatchers from writing. It does not block. */
    Optional<WriteFailure> failure();

    /** Tries a write that changes no row. That shows a read-only server to a process that does not send, but not a full disk. */
    Optional<WriteFailure> probe();
}
