package dev.bookpost.persistence.outbox.sql;

import dev.bookpost.domain.outbox.runtime.Causes;
import java.sql.SQLException;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.NullMarked;

/** Recognises that a parser or a firewall has rejected a statement itself. Unlike an outage, that does not pass. */
@NullMarked
public final class SqlFirewall {

    private static final String DRUID_REJECTION = "sql injection violation";
    private static final String MYSQL_FIREWALL_REJECTION = "blocked by Firewall";
    private static final String POSTGRES_SYNTAX_ERROR = "42601";

    /** MySQL's errors for bad syntax and for a command that is not allowed. Proxies also use them. */
    private static final Set<Integer> MYSQL_REJECTIONS = Set.of(1064, 1148);

    private static final String DRUID_ADVICE = "Druid's wall filter rejects the outbox's SQL. Set"
            + " spring.datasource.druid.filter.wall.enabled=true, without which Druid ignores the following. Under"
            + " spring.datasource.druid.filter.wall.config, or in your WallConfig, set strict-syntax-check=false,"
            + " none-base-statement-allow=true, comment-allow=true, condition-and-alway-true-allow=true and"
            + " condition-and-alway-false-allow=true. On PostgreSQL, also set"
            + " multi-statement-allow=true and function-check=false. See docs/spring.md#druids-wall-filter.";
    private static final String OTHER_ADVICE =
            "A SQL parser or firewall rejects the outbox's SQL. Allow the statements of this"
                    + " database user, or connect without that proxy.";

    private SqlFirewall() {}

    /** Returns the remedy and the cause, or nothing if this is any other failure. */
    public static Optional<String> explain(Throwable failure) {
        return Causes.ofType(SQLException.class, failure)
                .filter(error -> isFromDruid(error) || isFromAnother(error))
                .findFirst()
                .map(error -> (isFromDruid(error) ? DRUID_ADVICE : OTHER_ADVICE) + " The error was: "
                        + String.valueOf(error.getMessage()).lines().findFirst().orElse(""));
    }

    /** Throws an {@link IllegalStateException} with the explanation, if there is one. */
    public static void failIfRejected(Exception failure) {
        explain(failure).ifPresent(explanation -> {
            throw new IllegalStateException(explanation, failure);
        });
    }

    /** Ignores a rejection, and throws any other failure. */
    public static void rethrowUnlessRejected(SQLException failure) throws SQLException {
        if (explain(failure).isEmpty()) {
            throw failure;
        }
    }

    private static boolean isFromDruid(SQLException error) {
        return String.valueOf(error.getMessage()).startsWith(DRUID_REJECTION);
    }

    private static boolean isFromAnother(SQLException error) {
        return POSTGRES_SYNTAX_ERROR.equals(error.getSQLState())
                || MYSQL_REJECTIONS.contains(error.getErrorCode())
                || String.valueOf(error.getMessage()).contains(MYSQL_FIREWALL_REJECTION);
    }
}
