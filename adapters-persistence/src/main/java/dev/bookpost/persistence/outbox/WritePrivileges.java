package dev.bookpost.persistence.outbox;

import dev.bookpost.persistence.jdbc.JdbcTransactions;
import java.util.List;
import org.jooq.exception.DataAccessException;
import org.jspecify.annotations.NullMarked;

/** Finds missing privileges. Without them, emails could be sent and their results never written. */
@NullMarked
final class WritePrivileges {

    private static final String MISSING = """
            select privilege || ' on ' || name
            from unnest(array['email_outbox', 'email_history', 'email_dedup']) name,
                unnest(array['SELECT', 'INSERT', 'UPDATE', 'DELETE']) privilege
            where not has_table_privilege(to_regclass(name), privilege)""";

    private WritePrivileges() {}

    static void require(JdbcTransactions transactions) {
        List<String> missing;
        try {
            missing = transactions.call(db -> db.fetch(MISSING).getValues(0, String.class));
        } catch (DataAccessException e) {
            return; // an outage may pass, and is left to the dispatcher
        }
        if (!missing.isEmpty()) {
            throw new IllegalStateException("The outbox's role lacks " + String.join(", ", missing)
                    + ". Grant SELECT, INSERT, UPDATE and DELETE on the outbox's tables");
        }
    }
}
