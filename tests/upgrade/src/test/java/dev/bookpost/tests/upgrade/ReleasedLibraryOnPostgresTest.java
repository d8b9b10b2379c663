package dev.bookpost.tests.upgrade;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Tag;

@Tag("slow")
class ReleasedLibraryOnPostgresTest {

    @Nested
    class Formats4To10 extends ReleasedLibraryContract {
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
}
