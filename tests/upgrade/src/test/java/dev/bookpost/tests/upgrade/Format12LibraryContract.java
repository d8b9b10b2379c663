package dev.bookpost.tests.upgrade;

import com.fasterxml.jackson.databind.JsonNode;
import dev.bookpost.tests.jdbc.Dbms;
import dev.bookpost.tests.jdbc.OnDatabases;
import java.io.IOException;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.Parameter;

/** The library's tables of version 0.12. */
@Tag("slow")
@OnDatabases
class Format12LibraryContract extends Format12Contract {

    @Parameter
    Dbms dbms;

    @TempDir
    Path folder;

    @Override
    String load() throws IOException, SQLException {
        return new ReleasedLibrary(dbms, 12).load(folder);
    }

    @Override
    ReleasedHost start() throws IOException {
        return new LibraryHost(database.url(), 12);
    }

    @Override
    JsonNode expectedEmails() throws IOException {
        return new ReleasedLibrary(dbms, 12).emails();
    }

    /** A copy of an H2 file leaves no sign in the heartbeats, so H2 has no such test. */
    @TestFactory
    Stream<DynamicTest> a_dump_of_a_running_outbox_sets_the_queued_emails_aside_too() {
        return dbms == Dbms.H2
                ? Stream.empty()
                : Stream.of(DynamicTest.dynamicTest("dump", this::assertDumpOfRunningOutboxIsRecognised));
    }
}
