package dev.bookpost.domain.outbox.runtime;

import java.io.IOException;
import java.net.SocketTimeoutException;
import java.sql.SQLException;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;

/**
 * Why this process cannot write to a database that still answers.
 *
 * @param hasUnwrittenResults whether a restart would lose results that are kept in memory, and so repeat their emails
 */
@NullMarked
public record WriteFailure(Cause cause, Instant since, boolean hasUnwrittenResults) {

    /** What the database does. */
    public enum Cause {
        DISK_FULL,
        READ_ONLY,
        /** A statement or a commit got no answer in time. MySQL waits like this while its binary log has no room. */
        WRITES_HANG;

        /** PostgreSQL's states, and H2's for a read-only database. */
        private static final Map<String, Cause> BY_STATE =
                Map.of("53100", DISK_FULL, "25006", READ_ONLY, "90097", READ_ONLY);

        /** MySQL and MariaDB report these with the general state. */
        private static final Map<Integer, Cause> BY_CODE = Map.of(
                1021, DISK_FULL, // ER_DISK_FULL
                1114, DISK_FULL, // ER_RECORD_FILE_FULL
                1036, READ_ONLY, // ER_OPEN_AS_READONLY
                1290, READ_ONLY, // ER_OPTION_PREVENTS_STATEMENT
                1836, READ_ONLY, // ER_READ_ONLY_MODE
                1874, READ_ONLY); // ER_INNODB_READ_ONLY

        /** MySQL's driver refuses an update in a read-only session by itself, and has no code for that. */
        private static final String DRIVER_REFUSAL = "Connection is read-only";

        public static boolean isReadOnly(Throwable failure) {
            return of(failure).filter(READ_ONLY::equals).isPresent();
        }

        /** Returns nothing for any other failure. */
        public static Optional<Cause> of(Throwable failure) {
            return Causes.of(failure).stream()
                    .flatMap(error -> ofOne(error).stream())
                    .findFirst();
        }

        /** Only general errors are searched for words, because others can quote an email. */
        private static Optional<Cause> ofOne(Throwable error) {
            if (error instanceof SocketTimeoutException) {
                return Optional.of(WRITES_HANG);
            }
            boolean isGeneral = error instanceof SQLException sql && "HY000".equals(sql.getSQLState());
            if ((isGeneral || error instanceof IOException)
                    && String.valueOf(error.getMessage()).contains("No space left on device")) {
                return Optional.of(DISK_FULL);
            }
            if (error instanceof SQLException
                    && String.valueOf(error.getMessage()).startsWith(DRIVER_REFUSAL)) {
                return Optional.of(READ_ONLY);
            }
            return error instanceof SQLException sql
                    ? Optional.ofNullable(
                            isGeneral
                                    ? BY_CODE.get(sql.getErrorCode())
                                    : BY_STATE.get(String.valueOf(sql.getSQLState())))
                    : Optional.empty();
        }
    }
}
