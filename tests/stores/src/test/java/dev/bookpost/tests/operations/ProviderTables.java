package dev.bookpost.tests.operations;

import dev.bookpost.tests.jdbc.Jdbc;
import dev.bookpost.tests.store.StoreUnderTest;
import java.util.List;
import java.util.Map;
import org.springframework.test.util.ReflectionTestUtils;

/** The tables that a page consults for each email or address that it shows. */
record ProviderTables(StoreUnderTest database) {

    private boolean isPostgres() {
        return database.url.startsWith("jdbc:postgresql");
    }

    /**
     * Replaces their rows. Every tenth sent email gets a complaint and a suppression. A few get a provider's record, in a table that is not
     * analyzed yet, which makes PostgreSQL prefer to scan it.
     */
    void fill() {
        String now = isPostgres() ? "now()" : "unix_timestamp() * 1000000";
        empty();
        Map.of(
                        "delivery",
                        " (email_id, provider, assigned_at, failure) select id, 'ses', %s, case when mod(seq, 60) = 0 then 'no' end from %s"
                                + " where mod(seq, 30) = 0",
                        "bounce",
                        " (email_id, type, received_at) select id, 'COMPLAINT', %s from %s where mod(seq, 10) = 0",
                        "suppression",
                        " (recipient, email_id, reply, suppressed_at) select recipient, id, 'no', %s from %s where mod(seq, 10) = 0")
                .forEach((name, rows) -> Jdbc.query(
                        database.pool, "insert into " + table(name) + rows.formatted(now, database.historyTable())));
        List.of("bounce", "suppression")
                .forEach(name ->
                        Jdbc.query(database.pool, (isPostgres() ? "analyze " : "analyze table ") + table(name)));
        database.vacuum();
    }

    void empty() {
        List.of("delivery", "bounce", "suppression")
                .forEach(name -> Jdbc.query(database.pool, "truncate table " + table(name)));
    }

    private String table(String name) {
        return (isPostgres() ? "bookpost.email_" : "bookpost_") + name;
    }

    /** Like {@link StoreUnderTest#reads}, but counts rows on PostgreSQL too. A scan of a narrow table reads many on few pages. */
    long rowsRead(Object transaction) {
        if (!isPostgres()) {
            return database.reads(transaction);
        }
        Object db = ReflectionTestUtils.getField(transaction, "db"); // it may be of the packaged jOOQ
        String query = "select sum(pg_stat_get_xact_tuples_returned(oid)) from pg_class where relname like 'email%'";
        Number rows = ReflectionTestUtils.invokeMethod(db, "fetchValue", query);
        return rows.longValue();
    }
}
