package dev.bookpost.outbox;

import static java.util.Objects.requireNonNull;
import static java.util.Objects.requireNonNullElse;

import dev.bookpost.domain.outbox.origins.Origin;
import dev.bookpost.domain.outbox.origins.SenderSetup;
import dev.bookpost.domain.outbox.origins.WayOut;
import java.util.function.Supplier;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** The origin of one outbox, and whether it marks its emails with it. Any thread may call it. */
@NullMarked
final class OwnOrigin implements Supplier<Origin> {

    private final String application;
    private final @Nullable WayOut wayOut;
    private volatile boolean isSender;

    /** Its schema matches every other while the database has not answered yet. Null if there is nothing to send through. */
    private volatile @Nullable SenderSetup setup;

    private volatile Origin origin = Origin.UNMARKED;

    /** @param application its name, which may be empty, or null unless the outbox is known to be started later */
    OwnOrigin(@Nullable String application, @Nullable WayOut wayOut) {
        this.application = requireNonNullElse(application, "");
        this.wayOut = wayOut;
        isSender = application != null;
        setSchema(null);
    }

    /** Takes the default schema of the application's connections. */
    synchronized void setSchema(@Nullable String schema) {
        if (wayOut != null && !knowsSchema()) {
            SenderSetup known = new SenderSetup(application, schema, wayOut);
            origin = known.origin();
            setup = known;
        }
    }

    private boolean knowsSchema() {
        SenderSetup known = setup;
        return known != null && known.schema() != null;
    }

    void onStart() {
        isSender = true;
    }

    /** Returns the mark for a new email. It never asks the database, because the caller may hold the pool's last connection. */
    @Override
    public Origin get() {
        return isSender ? origin : Origin.UNMARKED;
    }

    /** Returns the setup of a process that has a provider. Takes what finds the default schema, in case that is still unknown. */
    SenderSetup setup(Runnable detectSchema) {
        if (!knowsSchema()) {
            detectSchema.run();
        }
        return requireNonNull(setup);
    }
}
