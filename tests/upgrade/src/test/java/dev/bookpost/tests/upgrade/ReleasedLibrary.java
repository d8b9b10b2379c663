package dev.bookpost.tests.upgrade;

import com.fasterxml.jackson.databind.JsonNode;
import dev.bookpost.tests.jdbc.Dbms;
import java.io.IOException;
import java.nio.file.Path;
import java.sql.SQLException;

/** The tables that a released library wrote on one database. MariaDB and MySQL both open the dumps that were taken from MariaDB. */
record ReleasedLibrary(Dbms dbms, int format) {

    /** Returns the URL of a new database with these tables. An H2 file is copied to the folder. */
    String load(Path folder) throws IOException, SQLException {
        return switch (dbms) {
            case POSTGRESQL -> {
                ReleasedDatabase dump = ReleasedDatabase.valueOf("LIBRARY_" + format);
                yield (format < 11 ? dump.load() : dump.loadUnshifted()).url();
            }
            case H2 -> ReleasedTables.loadH2File(format, folder);
            case MARIADB, MYSQL -> ReleasedTables.loadMariaDbDump(format, dbms.createDatabase());
        };
    }

    /** Returns what is expected of each email in them. */
    JsonNode emails() throws IOException {
        return dbms == Dbms.H2 ? read("-h2") : read("").path(section());
    }

    /** The same for the emails that only format 10 has, in tables that the migration script created. */
    JsonNode scriptedEmails() throws IOException {
        return dbms == Dbms.H2
                ? read("-h2-scripted")
                : read("").path("scripted").path(section());
    }

    private JsonNode read(String suffix) throws IOException {
        return ReleasedLibraryFixture.fixture("format-" + format + "-library" + suffix);
    }

    private String section() {
        return dbms == Dbms.POSTGRESQL ? "postgresql" : "mariadb";
    }
}
