package dev.bookpost.tests.upgrade;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;

@Tag("slow")
class ReleasedLibraryOnH2Test {

    @TempDir
    Path folder;

    @Nested
    class Formats4To10 extends ReleasedLibraryContract {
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

    @Nested
    class Format11 extends Format11Contract {
        @Override
        String load() throws IOException {
            return ReleasedTables.loadH2File(11, folder);
        }

        @Override
        ReleasedHost start() throws IOException {
            return new LibraryHost(database.url(), 11);
        }

        @Override
        JsonNode expectedEmails() throws IOException {
            return ReleasedLibraryFixture.fixture("format-11-library-h2");
        }
    }

    @Nested
    class Format12 extends Format12Contract {
        @Override
        String load() throws IOException {
            return ReleasedTables.loadH2File(12, folder);
        }

        @Override
        ReleasedHost start() throws IOException {
            return new LibraryHost(database.url(), 12);
        }

        @Override
        JsonNode expectedEmails() throws IOException {
            return ReleasedLibraryFixture.fixture("format-12-library-h2");
        }
    }
}
