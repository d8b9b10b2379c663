package dev.bookpost.persistence.outbox.sql;

import static java.util.Objects.requireNonNull;
import static java.util.Objects.requireNonNullElse;

import dev.bookpost.domain.outbox.resend.ResendRefusal;
import dev.bookpost.persistence.jdbc.SessionProbe;
import java.sql.SQLException;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import org.jooq.DSLContext;
import org.jooq.SQLDialect;
import org.jooq.exception.DataAccessException;
import org.jspecify.annotations.NullMarked;

/** Runs statements whose failure must not end the transaction around them. */
@NullMarked
public final class Savepoints {

    /** A missing privilege or table on PostgreSQL and H2, or a missing column on any database. */
    private static final Set<String> DENIED_STATES = Set.of("42501", "42P01", "42S02", "90096", "42703", "42S22");

    /** MySQL's errors for a missing privilege on a table and on a column. */
    private static final Set<Integer> DENIED_CODES = Set.of(1142, 1143);

    private Savepoints() {}

    /** Undoes the work if it fails, or with older drivers only its failed statement, and returns the error. It throws only if the whole transaction is lost, as in a deadlock on MySQL. */
    public static Optional<DataAccessException> attempt(DSLContext db, Runnable work) {
        db.execute("savepoint bookpost_kept");
        try {
            work.run();
            // Otherwise each row that is locked before and changed afterwards needs a multixact.
            if (db.family() == SQLDialect.POSTGRES) {
                end(db, "release");
            }
            return Optional.empty();
        } catch (DataAccessException failure) {
            try {
                end(db, "rollback to");
            } catch (DataAccessException lost) {
                failure.addSuppressed(lost);
                throw failure;
            }
            return Optional.of(failure);
        }
    }

    private static void end(DSLContext db, String command) {
        db.connection(connection ->
                new SessionProbe(connection).executeSavepointCommand(command + " savepoint bookpost_kept"));
    }

    /** Returns the work's result, or false if the database user may not do it. */
    public static boolean ifPermitted(DSLContext db, BooleanSupplier work) {
        return ifPermitted(db, work::getAsBoolean, false);
    }

    /** Returns the work's result, or the other value if the database user may not do it. */
    public static <T> T ifPermitted(DSLContext db, Supplier<T> work, T ifDenied) {
        AtomicReference<T> result = new AtomicReference<>(ifDenied);
        attempt(db, () -> result.set(work.get()))
                .filter(failure -> !isDenied(failure))
                .ifPresent(failure -> {
                    throw failure;
                });
        return requireNonNull(result.get());
    }

    /** The same for a query. Only on PostgreSQL does its failure end the transaction, so elsewhere it needs no savepoint. */
    public static <T> T readIfPermitted(DSLContext db, Supplier<T> query, T ifDenied) {
        if (db.family() == SQLDialect.POSTGRES) {
            return ifPermitted(db, query, ifDenied);
        }
        try {
            return query.get();
        } catch (DataAccessException e) {
            if (isDenied(e)) {
                return ifDenied;
            }
            throw e;
        }
    }

    /** Returns the work's result, or throws the refusal that names the missing right. The transaction must then be rolled back. */
    public static <T> T refuseIfDenied(ResendRefusal refusal, Supplier<T> work) {
        try {
            return work.get();
        } catch (DataAccessException e) {
            throw isDenied(e) ? refusal.exception() : e;
        }
    }

    static boolean isDenied(DataAccessException failure) {
        return failure.getCause() instanceof SQLException cause
                && (DENIED_STATES.contains(String.valueOf(cause.getSQLState()))
                        || DENIED_CODES.contains(cause.getErrorCode()));
    }

    /** Returns the first line of the database's message. Later lines can quote the row, and with it the email. */
    public static String describe(DataAccessException failure) {
        return String.valueOf(requireNonNullElse(failure.getCause(), failure).getMessage())
                .lines()
                .findFirst()
                .orElse("");
    }
}
