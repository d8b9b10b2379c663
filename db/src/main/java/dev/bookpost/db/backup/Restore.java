package dev.bookpost.db.backup;

import static dev.bookpost.db.schema.MaintenanceTransaction.quote;

import dev.bookpost.db.schema.MaintenanceTransaction;
import dev.bookpost.db.schema.SchemaPart;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import javax.sql.DataSource;
import org.jspecify.annotations.NullMarked;
import org.postgresql.PGConnection;
import org.postgresql.copy.PGCopyOutputStream;

/**
 * Restores a {@link Backup} in one transaction. It builds the schema that the backup was taken from, loads the rows and
 * then applies the newer migrations, so backups of older releases are upgraded like any other database.
 *
 * <p>It marks the database as restored, and the next start does the rest, as after any other restore. Like a backup, it streams, so a million rows need only a 32 MB heap.
 */
@NullMarked
public final class Restore {

    /**
     * What a restore did.
     *
     * @param rows the number of rows loaded
     * @param skippedTables tables in the backup that are not part of Bookpost
     */
    public record Result(long rows, List<String> skippedTables) {}

    private final MaintenanceTransaction transaction;
    private final Catalog catalog;
    private final BackupReader reader;
    private final List<SchemaPart> parts = new ArrayList<>();
    private final List<String> skippedTables = new ArrayList<>();
    private List<String> line = List.of();
    private long rows;

    private Restore(MaintenanceTransaction transaction, BackupReader reader) {
        this.transaction = transaction;
        this.reader = reader;
        catalog = new Catalog(transaction);
    }

    /** Checks the file's header and checksum without a database. */
    public static void verify(Path file) throws IOException {
        try (BackupReader reader = new BackupReader(file)) {
            reader.skipToEnd();
        }
    }

    /** Restores into a schema that has no tables, and marks it as restored. A failure changes nothing. */
    public static Result into(DataSource database, Path file) throws IOException, SQLException {
        try (BackupReader reader = new BackupReader(file);
                MaintenanceTransaction transaction = MaintenanceTransaction.exclusive(database)) {
            Result result = new Restore(transaction, reader).run();
            transaction.commit();
            return result;
        }
    }

    private Result run() throws IOException, SQLException {
        List<String> existing = catalog.allTables();
        if (!existing.isEmpty()) {
            throw new IOException("The database is not empty: it has the table " + existing.getFirst()
                    + ". Restore into a new database or data directory. Nothing was changed.");
        }
        if (!reader.line().equals(Backup.FORMAT)) {
            throw tooNew();
        }
        line = reader.fields();
        createSchema();
        loadTables();
        loadSequences();
        if (!isAt("end", 1) || reader.skipToEnd() > 0) {
            throw reader.damaged();
        }
        SchemaPart.OUTBOX.migrate(transaction);
        transaction.execute("update outbox_control set restored = true");
        if (parts.contains(SchemaPart.BOOKPOST)) {
            SchemaPart.BOOKPOST.migrate(transaction);
        }
        if (parts.contains(SchemaPart.SAMPLE)) {
            SchemaPart.SAMPLE.migrate(transaction);
        }
        transaction.execute("analyze " + Catalog.quoted(catalog.dataTables()));
        return new Result(rows, List.copyOf(skippedTables));
    }

    private boolean isAt(String keyword, int minFields) {
        return line.size() >= minFields && line.getFirst().equals(keyword);
    }

    private void createSchema() throws IOException, SQLException {
        while (isAt("schema", 3)) {
            SchemaPart part = Stream.of(SchemaPart.values())
                    .filter(known -> known.folder().equals(line.get(1)))
                    .findFirst()
                    .orElseThrow(Restore::tooNew);
            if (!part.includes(transaction, line.get(2))) {
                throw tooNew();
            }
            part.migrateTo(transaction, line.get(2));
            parts.add(part);
            line = reader.fields();
        }
        if (!parts.contains(SchemaPart.OUTBOX)) {
            throw reader.damaged();
        }
    }

    private void loadTables() throws IOException, SQLException {
        List<String> remaining = catalog.dataTables();
        // Adding foreign keys afterwards allows any table order, and checks them without a trigger event per row.
        List<String> foreignKeys = catalog.dropForeignKeys();
        while (isAt("table", 3)) {
            String table = line.get(1);
            if (remaining.remove(table)) {
                loadTable(quote(table), line.subList(2, line.size()));
            } else {
                copyRows(OutputStream.nullOutputStream());
                skippedTables.add(table);
            }
            line = reader.fields();
        }
        if (!remaining.isEmpty()) {
            throw reader.damaged();
        }
        for (String foreignKey : foreignKeys) {
            transaction.execute(foreignKey);
        }
    }

    private void loadTable(String table, List<String> columns) throws IOException, SQLException {
        transaction.execute("truncate " + table); // Migrations insert default rows.
        transaction.execute("alter table " + table + " disable trigger user");
        PGConnection connection = transaction.connection().unwrap(PGConnection.class);
        try (OutputStream copy =
                new PGCopyOutputStream(connection, "copy " + table + " (" + Catalog.quoted(columns) + ") from stdin")) {
            rows += copyRows(copy);
        } catch (IOException e) {
            if (e.getCause() instanceof SQLException rejected) {
                throw rejected; // The driver's wrapper does not say why.
            }
            throw e;
        }
        transaction.execute("set constraints all immediate; alter table " + table + " enable trigger user");
    }

    private long copyRows(OutputStream target) throws IOException {
        long count = 0;
        for (String row = reader.line(); !row.equals(Backup.END_OF_TABLE); row = reader.line()) {
            target.write((row + "\n").getBytes(StandardCharsets.UTF_8));
            count++;
        }
        return count;
    }

    private void loadSequences() throws IOException, SQLException {
        List<String> known = catalog.sequences();
        while (isAt("sequence", 4)) {
            if (known.contains(line.get(1))) {
                transaction.query(
                        "select setval(quote_ident(?), ?::bigint, ?::boolean)", line.get(1), line.get(2), line.get(3));
            }
            line = reader.fields();
        }
    }

    private static IOException tooNew() {
        return new IOException(
                "This backup is from a newer version of Bookpost. Restore it with that version or later.");
    }
}
