package dev.bookpost.persistence.outbox.mysql;

import static java.util.Objects.requireNonNull;

import java.util.concurrent.atomic.AtomicLong;
import org.jooq.Configuration;
import org.jooq.ExecuteListener;
import org.jooq.SQLDialect;
import org.jspecify.annotations.NullMarked;

/**
 * Keeps H2 from answering a query with its previous result.
 *
 * <p>H2 releases a transaction's locks just before it discards the results that the transaction has outdated. Suppose that a process
 * reads a row, waits for its lock, and reads it again to see whether another process has done the work meanwhile. It can get the first
 * answer again, and repeat the work. H2 finds a cached result by the statement's text, so each query gets a comment of its own. The
 * setting {@code OPTIMIZE_REUSE_RESULTS} would do too, but it needs an administrator, and applies to the application's queries as well.
 */
@NullMarked
final class H2FreshReads {

    private static final AtomicLong QUERIES = new AtomicLong();

    private H2FreshReads() {}

    /** Returns the configuration of any other database as it is. */
    static Configuration addTo(Configuration configuration) {
        if (configuration.family() != SQLDialect.H2) {
            return configuration;
        }
        return configuration.deriveAppending(ExecuteListener.onRenderEnd(statement -> {
            String sql = requireNonNull(statement.sql());
            if (sql.contains("select ")) { // The results of subqueries are cached too.
                statement.sql(sql + " /* " + QUERIES.incrementAndGet() + " */");
            }
        }));
    }
}
