package dev.bookpost.outbox;

import dev.bookpost.application.outbox.internal.OutboxOptions;
import dev.bookpost.domain.outbox.LibraryStore;
import org.jspecify.annotations.NullMarked;

/**
 * The name of {@link JdbcMailOutbox} from when PostgreSQL was the only database. It works on all of them.
 *
 * @deprecated Declare variables, fields and beans as {@link JdbcMailOutbox}, which has the same methods.
 */
@Deprecated(since = "0.5")
@NullMarked
public final class PostgresMailOutbox extends JdbcMailOutbox {

    PostgresMailOutbox(OutboxOptions options, LibraryStore store, LibraryWiring wiring) {
        super(options, store, wiring);
    }
}
