package dev.bookpost.db.schema;

import java.util.concurrent.TimeUnit;
import org.flywaydb.core.api.FlywayException;
import org.flywaydb.core.api.logging.LogFactory;
import org.jspecify.annotations.NullMarked;

/** The growing pauses of a migration that is blocked by a lock. The application's queries run during them. */
@NullMarked
final class MigrationBackoff {

    private static final int MAX_SECONDS = 30;

    private final Class<?> logger;
    private int seconds = 1;

    /** Takes the class in whose name the warnings are logged. */
    MigrationBackoff(Class<?> logger) {
        this.logger = logger;
    }

    /** Logs a warning, and returns when it is time to try again. */
    void pause() {
        LogFactory.getLog(logger)
                .warn("The migration is blocked by a backup or another long transaction. Retrying in " + seconds
                        + " s.");
        try {
            TimeUnit.SECONDS.sleep(seconds);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new FlywayException("The migration was interrupted while it waited for a lock.", e);
        }
        seconds = Math.min(2 * seconds, MAX_SECONDS);
    }
}
