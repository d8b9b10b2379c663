package dev.bookpost.tests.jdbc;

import java.util.stream.Collectors;
import org.jooq.DSLContext;

/** Empties PostgreSQL's tables between tests. */
public final class Tables {

    private static final String WITH_REFERRING_TABLES = """
            with recursive emptied (id) as (
                select unnest(?::text[])::regclass::oid
                union select conrelid from pg_constraint join emptied on confrelid = id)
            select id::regclass::text from emptied""";

    private Tables() {}

    /**
     * Deletes what {@code truncate ... cascade} would, and likewise fires no trigger. Truncating creates new files for each table and index,
     * and makes every connection plan its statements again, which costs more than a small test. This locks no table, so no other
     * transaction may be writing.
     */
    public static void empty(DSLContext db, String... tables) {
        String deletes = db.fetch(WITH_REFERRING_TABLES, (Object) tables).stream()
                .map(table -> "delete from " + table.get(0) + ";")
                .collect(Collectors.joining());
        db.transaction(tx -> tx.dsl().execute("set local session_replication_role = replica;" + deletes));
    }
}
