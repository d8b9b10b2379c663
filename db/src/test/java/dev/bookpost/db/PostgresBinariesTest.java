package dev.bookpost.db;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("slow")
class PostgresBinariesTest {

    @Test
    void the_cache_path_may_contain_dots(@TempDir Path folder) throws IOException {
        Path cache = Files.createDirectory(folder.resolve("data")).resolve("./../data");

        assertThat(PostgresBinaries.unpackInto(cache).resolve("postgres")).isExecutable();
    }
}
