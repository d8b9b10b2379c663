package dev.bookpost.tests.upgrade;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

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

    @Nested
    class Format11 extends Format11Contract {
        @Override
        String load() {
            return ReleasedDatabase.LIBRARY_11.loadUnshifted().url();
        }

        @Override
        ReleasedHost start() throws IOException {
            return new LibraryHost(database.url(), 11);
        }

        @Override
        JsonNode expectedEmails() throws IOException {
            return ReleasedLibraryFixture.fixture("format-11-library").path("postgresql");
        }

        @Test
        void a_dump_of_a_running_outbox_sets_the_queued_emails_aside_too() throws IOException {
            assertDumpOfRunningOutboxIsRecognised();
        }
    }

    @Nested
    class Format12 extends Format12Contract {
        @Override
        String load() {
            return ReleasedDatabase.LIBRARY_12.loadUnshifted().url();
        }

        @Override
        ReleasedHost start() throws IOException {
            return new LibraryHost(database.url(), 12);
        }

        @Override
        JsonNode expectedEmails() throws IOException {
            return ReleasedLibraryFixture.fixture("format-12-library").path("postgresql");
        }

        @Test
        void a_dump_of_a_running_outbox_sets_the_queued_emails_aside_too() throws IOException {
            assertDumpOfRunningOutboxIsRecognised();
        }
    }
}
