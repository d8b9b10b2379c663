package dev.bookpost.outbox;

import dev.bookpost.domain.outbox.runtime.Causes;
import java.io.IOException;
import java.sql.SQLException;
import java.sql.SQLRecoverableException;
import java.util.List;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.flywaydb.core.api.FlywayException;
import org.jooq.exception.DataAccessException;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * The outbox's database was unavailable, or refused an operation. The cause is a {@link SQLException} if the driver
 * threw one. If the connection was lost during a commit, a change may still have been made; it is safe to repeat it.
 */
@NullMarked
public final class OutboxStoreException extends RuntimeException {

    private static final long serialVersionUID = 1;

    OutboxStoreException(@Nullable String message, Throwable cause) {
        super(message, cause);
    }

    /** Runs the work, and replaces the exceptions of the libraries that are relocated into this jar. */
    static <T extends @Nullable Object> T translating(Supplier<T> work) {
        try {
            return work.get();
        } catch (DataAccessException | FlywayException e) {
            OutboxStoreException translated = new OutboxStoreException(e.getMessage(), causeOf(e));
            Stream.of(e.getSuppressed()).forEach(translated::addSuppressed);
            throw translated;
        }
    }

    static void run(Runnable work) {
        translating(() -> {
            work.run();
            return true;
        });
    }

    /**
     * Spring MVC takes an I/O error at the root of an exception for a client that has disconnected, and answers 200. So
     * such a failure is attached as suppressed instead.
     */
    private static Throwable causeOf(RuntimeException error) {
        List<Throwable> causes = Causes.of(error);
        Throwable driverError = causes.stream()
                .filter(SQLException.class::isInstance)
                .findFirst()
                .orElse(error);
        if (causes.stream().noneMatch(IOException.class::isInstance)) {
            return driverError;
        }
        SQLException lost = new SQLRecoverableException(
                "The connection to the database failed",
                driverError instanceof SQLException sql ? sql.getSQLState() : null);
        lost.addSuppressed(driverError);
        return lost;
    }
}
