package dev.bookpost.tests.upgrade;

import com.fasterxml.jackson.databind.JsonNode;
import dev.bookpost.tests.jdbc.MysqlServer;
import java.io.IOException;
import java.sql.SQLException;
import org.junit.jupiter.api.Nested;

/** MariaDB and MySQL both open the dumps that were taken from MariaDB. */
abstract class ReleasedLibraryOnMysqlServers {

    abstract MysqlServer server();

    @Nested
    class Formats4To10 extends ReleasedLibraryContract {
        @Override
        protected String load(int format) throws SQLException {
            return ReleasedTables.loadMariaDbDump(format, server().createDatabase());
        }

        @Override
        protected JsonNode emails(int format) throws IOException {
            return fixture("format-" + format + "-library").path("mariadb");
        }

        @Override
        protected JsonNode scriptedEmails() throws IOException {
            return fixture("format-10-library").at("/scripted/mariadb");
        }
    }
}
