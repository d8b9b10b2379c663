package dev.bookpost.tests.upgrade;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;

/** MariaDB and MySQL run the contract with their others, on the same server. */
@Tag("slow")
class ReleasedLibraryTest {

    @Nested
    class OnPostgres extends ReleasedLibraryContract {
        @Override
        protected String load(int format) {
            return ReleasedDatabase.valueOf("LIBRARY_" + format).load().url();
        }

        @Override
        protected JsonNode emails(int format) throws IOException {
            return fixture("format-" + format + "-library").path("postgresql");
        }

        @Override
        protected JsonNode scriptedEmails() throws IOException {
            return fixture("format-10-library").at("/scripted/postgresql");
        }
    }

    @Nested
    class InAnH2File extends ReleasedLibraryContract {

        @TempDir
        Path folder;

        @Override
        protected String load(int format) throws IOException {
            return ReleasedTables.loadH2File(format, folder);
        }

        @Override
        protected JsonNode emails(int format) throws IOException {
            return fixture("format-" + format + "-library-h2");
        }

        @Override
        protected JsonNode scriptedEmails() throws IOException {
            return fixture("format-10-library-h2-scripted");
        }
    }
}
