package dev.bookpost.db.backup;

import static dev.bookpost.db.schema.MaintenanceTransaction.quote;

import dev.bookpost.db.schema.MaintenanceTransaction;
import dev.bookpost.db.schema.SchemaPart;
import java.io.BufferedOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.zip.GZIPOutputStream;
import javax.sql.DataSource;
import org.jspecify.annotations.NullMarked;
import org.postgresql.PGConnection;
import org.postgresql.copy.CopyManager;

/**
 * Streams one consistent snapshot of the database to a file, without blocking writers.
 *
 * <p>The file is gzip-compressed UTF-8 text with tab-separated fields. It holds schema versions and rows, but no SQL:
 *
 * <pre>
 * bookpost-backup  1
 * schema    PART  VERSION
 * table     NAME  COLUMN...   followed by rows in COPY text format, and a line \.
 * sequence  NAME  VALUE  CALLED
 * end
 * </pre>
 */
@NullMarked
public final class Backup {

    static final String MAGIC = "bookpost-backup\t";
    static final String FORMAT = "1";
    static final String END_OF_TABLE = "\\.";
    static final int BUFFER_BYTES = 64 * 1024;

    /** Its rows are answers to forms, which can hold a session or a token and are of no use after five minutes. */
    private static final String WITHOUT_ROWS = "sent_form";

    private Backup() {}

    /**
     * Writes a new file that only its owner can read. The file appears only when it is complete.
     *
     * @return the number of rows
     */
    public static long write(DataSource database, Path file) throws IOException, SQLException {
        if (Files.exists(file, LinkOption.NOFOLLOW_LINKS)) {
            throw new IOException(file + " already exists. Choose another file name.");
        }
        Path directory = Objects.requireNonNull(file.toAbsolutePath().getParent());
        if (!Files.isDirectory(directory) || !Files.isWritable(directory)) {
            throw new IOException(
                    "Cannot write to " + directory + ". Check that the directory exists and is writable.");
        }
        try (PartialFile draft = new PartialFile(directory)) {
            long rows;
            try (MaintenanceTransaction snapshot = MaintenanceTransaction.snapshot(database);
                    OutputStream out = new BufferedOutputStream(
                            new GZIPOutputStream(draft.output(), BUFFER_BYTES), BUFFER_BYTES)) {
                rows = dump(snapshot, out);
            }
            draft.completeAs(file);
            return rows;
        }
    }

    /** Returns the other schemas of the database that hold an outbox, such as a library's. A backup leaves them out. */
    public static List<String> otherOutboxSchemas(DataSource database) throws SQLException {
        try (MaintenanceTransaction transaction = MaintenanceTransaction.readOnlyWithTimeout(database)) {
            return transaction.query(
                    "select schemaname from pg_tables where tablename = ?"
                            + " and schemaname is distinct from current_schema() order by schemaname",
                    SchemaPart.OUTBOX.historyTable());
        }
    }

    private static long dump(MaintenanceTransaction snapshot, OutputStream out) throws IOException, SQLException {
        if (SchemaPart.OUTBOX.version(snapshot).isEmpty()) {
            throw new IOException(
                    "This database has no current Bookpost schema. Check BOOKPOST_DB_URL. To back up a database of version 0.1, see docs/upgrading.md.");
        }
        Catalog catalog = new Catalog(snapshot);
        List<String> tables = catalog.dataTables();
        snapshot.execute("lock table " + Catalog.quoted(tables) + " in access share mode"); // Blocks only migrations.
        writeLine(out, MAGIC + FORMAT);
        for (SchemaPart part : SchemaPart.values()) {
            Optional<String> version = part.version(snapshot);
            if (version.isPresent()) {
                writeLine(out, "schema", part.folder(), version.get());
            }
        }
        CopyManager copy = snapshot.connection().unwrap(PGConnection.class).getCopyAPI();
        long rows = 0;
        for (String table : tables) {
            List<String> columns = catalog.columns(table);
            writeLine(out, "table", table, String.join("\t", columns));
            if (!table.equals(WITHOUT_ROWS)) {
                rows += copy.copyOut("copy " + quote(table) + " (" + Catalog.quoted(columns) + ") to stdout", out);
            }
            writeLine(out, END_OF_TABLE);
        }
        for (String sequence : catalog.sequences()) {
            String sql = "select last_value || chr(9) || is_called from " + quote(sequence);
            writeLine(out, "sequence", sequence, snapshot.query(sql).getFirst());
        }
        writeLine(out, "end");
        return rows;
    }

    private static void writeLine(OutputStream out, String... fields) throws IOException {
        out.write((String.join("\t", fields) + "\n").getBytes(StandardCharsets.UTF_8));
    }
}
