package dev.bookpost.tests.upgrade;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.zip.GZIPInputStream;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;

/** MariaDB and MySQL run the contract with their others, on the same server. */
@Tag("slow")
class ReleasedLibraryTest {

    @Nested
    class OnPostgres extends ReleasedLibraryContract {
        @Override
        protected String load() {
            return ReleasedDatabase.LIBRARY_4.load().url();
        }

        @Override
        protected JsonNode emails() throws IOException {
            return fixture("format-4-library").path("postgresql");
        }
    }

    @Nested
    class InAnH2File extends ReleasedLibraryContract {

        @TempDir
        Path folder;

        @Override
        protected String load() throws IOException {
            try (InputStream file =
                    new GZIPInputStream(getClass().getResourceAsStream("/formats/format-4-library-h2.mv.db.gz"))) {
                Files.copy(file, folder.resolve("shop.mv.db"));
            }
            return "jdbc:h2:file:" + folder.resolve("shop") + ";USER=sa";
        }

        @Override
        protected JsonNode emails() throws IOException {
            return fixture("format-4-library-h2");
        }
    }
}
