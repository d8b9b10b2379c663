package dev.bookpost.tests.upgrade;

import com.fasterxml.jackson.databind.JsonNode;
import dev.bookpost.tests.jdbc.MysqlServer;
import java.io.IOException;
import java.sql.SQLException;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Test;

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

    @Nested
    class Format11 extends Format11Contract {
        @Override
        String load() throws SQLException {
            return ReleasedTables.loadMariaDbDump(11, server().createDatabase());
        }

        @Override
        ReleasedHost start() throws IOException {
            return new LibraryHost(database.url(), 11);
        }

        @Override
        JsonNode expectedEmails() throws IOException {
            return ReleasedLibraryFixture.fixture("format-11-library").path("mariadb");
        }

        @Test
        void a_dump_of_a_running_outbox_sets_the_queued_emails_aside_too() throws IOException {
            assertDumpOfRunningOutboxIsRecognised();
        }
    }

    @Nested
    class Format12 extends Format12Contract {
        @Override
        String load() throws SQLException {
            return ReleasedTables.loadMariaDbDump(12, server().createDatabase());
        }

        @Override
        ReleasedHost start() throws IOException {
            return new LibraryHost(database.url(), 12);
        }

        @Override
        JsonNode expectedEmails() throws IOException {
            return ReleasedLibraryFixture.fixture("format-12-library").path("mariadb");
        }

        @Test
        void a_dump_of_a_running_outbox_sets_the_queued_emails_aside_too() throws IOException {
            assertDumpOfRunningOutboxIsRecognised();
        }
    }
}
