package dev.bookpost.db.schema;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNull;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.HashSet;
import java.util.Set;
import java.util.zip.CRC32;
import org.jspecify.annotations.NullMarked;

/**
 * The outbox's migrations for one kind of database. It recognises an up-to-date schema without loading Flyway, which would
 * take a fifth of a start. Flyway judges every other history.
 */
@NullMarked
public enum MigrationFolder {
    POSTGRESQL("db/outbox", 27),
    MYSQL("db/mysql/outbox", 16),
    H2("db/h2/outbox", 16);

    /** The types of the rows that record how the history itself was created. */
    private static final Set<String> MARKERS = Set.of("BASELINE", "TABLE");

    private final String path;
    private final int scriptCount;

    /** Takes the number of scripts, because counting them would mean reading the jar's index. A test checks it. */
    MigrationFolder(String path, int scriptCount) {
        this.path = path;
        this.scriptCount = scriptCount;
    }

    /** Returns the folder's name on the class path. */
    public String path() {
        return path;
    }

    /** Returns the text of one of its scripts. */
    public String read(String file) {
        String resource = "/" + path + "/" + file;
        try (InputStream script = requireNonNull(getClass().getResourceAsStream(resource), resource)) {
            return new String(script.readAllBytes(), UTF_8);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Returns whether Flyway's history table shows that all these scripts, and no others, were applied unchanged. */
    public boolean matchesHistory(Connection connection, String table) throws SQLException {
        Set<String> applied = new HashSet<>();
        try (Statement statement = connection.createStatement();
                ResultSet rows = statement.executeQuery("select * from " + table)) {
            while (rows.next()) {
                if (!MARKERS.contains(rows.getString("type"))
                        && !(isAppliedUnchanged(rows) && applied.add(rows.getString("script")))) {
                    return false;
                }
            }
        }
        return applied.size() == scriptCount;
    }

    private boolean isAppliedUnchanged(ResultSet row) throws SQLException {
        if (!row.getString("type").equals("SQL") || !row.getBoolean("success")) {
            return false;
        }
        try (InputStream script = getClass().getResourceAsStream("/" + path + "/" + row.getString("script"))) {
            return script != null && checksum(new String(script.readAllBytes(), UTF_8)) == row.getInt("checksum");
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Flyway's checksum, which ignores line endings. */
    static int checksum(String script) {
        CRC32 crc = new CRC32();
        script.lines().forEach(line -> crc.update(line.getBytes(UTF_8)));
        return (int) crc.getValue();
    }
}
