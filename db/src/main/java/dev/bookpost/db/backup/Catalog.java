package dev.bookpost.db.backup;

import dev.bookpost.db.schema.MaintenanceTransaction;
import dev.bookpost.db.schema.SchemaPart;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/** Finds the tables of the current schema, so that a new migration needs no change to backup or restore. */
@NullMarked
record Catalog(MaintenanceTransaction transaction) {

    /** Returns all tables except those that belong to an extension. */
    List<String> allTables() throws SQLException {
        return transaction.query("""
                select relname from pg_class c
                where relnamespace = (select oid from pg_namespace where nspname = current_schema())
                  and relkind = 'r'
                  and not exists (
                      select from pg_depend where classid = 'pg_class'::regclass and objid = c.oid and deptype = 'e')
                order by relname
                """);
    }

    /** Returns the tables without the migration histories, which a restore rebuilds. */
    List<String> dataTables() throws SQLException {
        List<String> tables = new ArrayList<>(allTables());
        tables.removeAll(
                Stream.of(SchemaPart.values()).map(SchemaPart::historyTable).toList());
        return tables;
    }

    /** Returns the columns of a table without the generated ones. */
    List<String> columns(String table) throws SQLException {
        return transaction.query("""
                select attname from pg_attribute
                where attrelid = quote_ident(?)::regclass and attnum > 0 and not attisdropped and attgenerated = ''
                order by attnum
                """, table);
    }

    List<String> sequences() throws SQLException {
        return transaction.query("select sequencename from pg_sequences where schemaname = current_schema()");
    }

    /** Drops all foreign keys and returns the statements that add them again. */
    List<String> dropForeignKeys() throws SQLException {
        String sql = """
                select format(?, conrelid::regclass, conname, pg_get_constraintdef(oid)) from pg_constraint
                where contype = 'f' and connamespace = (select oid from pg_namespace where nspname = current_schema())
                """;
        List<String> additions = transaction.query(sql, "alter table %s add constraint %I %s");
        for (String drop : transaction.query(sql, "alter table %s drop constraint %I")) {
            transaction.execute(drop);
        }
        return additions;
    }

    static String quoted(List<String> names) {
        return names.stream().map(MaintenanceTransaction::quote).collect(Collectors.joining(", "));
    }
}
