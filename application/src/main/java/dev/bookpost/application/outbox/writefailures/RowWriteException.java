package dev.bookpost.application.outbox.writefailures;

import dev.bookpost.domain.outbox.runtime.Causes;
import dev.bookpost.domain.outbox.store.OutboxRepository;
import dev.bookpost.domain.outbox.store.OutboxTransactions;
import java.sql.SQLException;
import java.sql.SQLTimeoutException;
import java.time.Duration;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * A transaction failed after it had reached an email, so the cause may be that email's row. Only trying other emails
 * can tell. A transaction that fails earlier has met an outage.
 */
@NullMarked
public final class RowWriteException extends Exception {

    private static final long serialVersionUID = 1;

    /** Data, constraint, trigger, check option, size limit and corruption errors. Poolers use XX000 for outages. */
    private static final Pattern ROW_ERROR = Pattern.compile("(22|23|27|44|45|54|P0)...|XX00[12]");

    /** Deadlocks and lock timeouts, which can come without a wait. MariaDB tells its timeout only by number. */
    private static final Pattern LOCK_ERROR = Pattern.compile("40...|55P03");

    private static final int MARIADB_LOCK_TIMEOUT = 1205;
    private static final Duration LONG_WAIT = Duration.ofSeconds(1);

    private final RuntimeException error;
    private final UUID email;
    private final Duration took;

    private RowWriteException(RuntimeException error, UUID email, Duration took) {
        super(error);
        this.error = error;
        this.email = email;
        this.took = took;
    }

    /** Runs a transaction. The work passes the id of each email that it reaches to its second argument. */
    public static <R> R attempt(
            OutboxTransactions transactions, LongSupplier clock, BiFunction<OutboxRepository, Consumer<UUID>, R> work)
            throws RowWriteException {
        long start = clock.getAsLong();
        AtomicReference<@Nullable UUID> reached = new AtomicReference<>();
        try {
            return transactions.call(outbox -> work.apply(outbox, reached::set));
        } catch (RuntimeException e) {
            UUID email = reached.get();
            if (email == null) {
                throw e;
            }
            throw new RowWriteException(e, email, Duration.ofNanos(clock.getAsLong() - start));
        }
    }

    /** Returns what the store threw. */
    public RuntimeException error() {
        return error;
    }

    /** Returns the last email that the transaction reached. */
    public UUID email() {
        return email;
    }

    public Duration took() {
        return took;
    }

    /** Whether the error's code is one that rows usually cause. That only brings the verdict sooner. */
    public boolean isTypicalOfRow() {
        return isTypicalOfRow(error);
    }

    public static boolean isTypicalOfRow(RuntimeException error) {
        return sqlErrors(error).anyMatch(sql -> hasState(sql, ROW_ERROR));
    }

    /** Whether it gave up waiting, as for a lock. That is never the row's fault, even if other writes succeed. */
    public boolean isTimeout() {
        return (took.compareTo(LONG_WAIT) >= 0 && !isTypicalOfRow())
                || sqlErrors(error)
                        .anyMatch(sql -> sql instanceof SQLTimeoutException
                                || hasState(sql, LOCK_ERROR)
                                || sql.getErrorCode() == MARIADB_LOCK_TIMEOUT);
    }

    /** Returns the first line of the database's message. Later lines can quote the whole row. */
    public String reason() {
        Optional<String> message = sqlErrors(error).findFirst().map(SQLException::getMessage);
        return message.orElseGet(error::toString).lines().findFirst().orElse("");
    }

    private static boolean hasState(SQLException error, Pattern states) {
        return states.matcher(String.valueOf(error.getSQLState())).matches();
    }

    private static Stream<SQLException> sqlErrors(Throwable error) {
        return Causes.ofType(SQLException.class, error);
    }
}
