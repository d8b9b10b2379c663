package dev.bookpost.outbox;

import static java.util.Objects.requireNonNull;

import dev.bookpost.domain.outbox.store.OutboxStore;
import javax.sql.DataSource;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** The options of a {@link MailOutboxBuilder} that say where emails are stored. It has either a data source or a store. */
@NullMarked
final class DatabaseOptions {

    private final @Nullable DataSource dataSource;
    private final @Nullable OutboxStore store;

    @Nullable
    String schema;

    boolean migrates = true;

    @Nullable
    DataSource privileged;

    DatabaseOptions(@Nullable DataSource dataSource, @Nullable OutboxStore store) {
        this.dataSource = dataSource;
        this.store = store;
    }

    /** Begins to load the classes that {@link #open} needs. */
    void preload(Preloading preloading) {
        if (store == null) {
            preloading.start(OutboxDatabase::loadJooq);
        }
    }

    OutboxDatabase.Opened open(OwnOrigin origin, Preloading preloading) {
        return store == null
                ? OutboxStoreException.translating(() -> database(origin).open(migrates, privileged, preloading))
                : OutboxDatabase.Opened.unchecked(store, origin);
    }

    /** Returns the database for questions about its migrations. */
    OutboxDatabase schemaOnly() {
        return database(new OwnOrigin(null, null));
    }

    private OutboxDatabase database(OwnOrigin origin) {
        return OutboxDatabase.of(requireNonNull(dataSource), schema, origin);
    }
}
