package dev.bookpost.tests.store;

import dev.bookpost.tests.jdbc.Dbms;
import dev.bookpost.tests.jdbc.H2Database;
import dev.bookpost.tests.jdbc.OnDatabases;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The packaged library on H2, and the library in its compatibility modes. */
class H2Test {

    @Test
    @Tag("full")
    @Tag("databases")
    void the_packaged_library_migrates_and_sends_without_a_warning(@TempDir Path folder) throws IOException {
        Workers.assertRunsQuietly(H2Database.inMemory(), folder);
    }

    @Nested
    @Tag("slow")
    @OnDatabases(Dbms.H2)
    class InPostgresMode extends LibraryContract {
        @Override
        protected String createDatabase() {
            return H2Database.inMemory() + ";MODE=PostgreSQL;DATABASE_TO_LOWER=TRUE;DEFAULT_NULL_ORDERING=HIGH";
        }
    }

    @Nested
    @Tag("full")
    @Tag("databases")
    @OnDatabases(Dbms.H2)
    class InMysqlMode extends LibraryContract {
        @Override
        protected String createDatabase() {
            return H2Database.inMemory() + ";MODE=MySQL;DATABASE_TO_LOWER=TRUE;CASE_INSENSITIVE_IDENTIFIERS=TRUE";
        }
    }

    @Nested
    @Tag("full")
    @Tag("databases")
    @OnDatabases(Dbms.H2)
    class WithoutCaseFolding extends LibraryContract {
        @Override
        protected String createDatabase() {
            return H2Database.inMemory() + ";MODE=MariaDB;DATABASE_TO_UPPER=FALSE;IGNORECASE=TRUE";
        }
    }
}
