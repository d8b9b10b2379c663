package dev.bookpost.tests.compatibility;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/** The recorded interface of the last release. Entries may be added to it, but never removed. */
final class Released {

    static final Path DIRECTORY = Path.of("src/test/resources/released");

    private Released() {}

    static List<String> lines(String file) throws IOException {
        return Files.readAllLines(DIRECTORY.resolve(file));
    }

    /** Also writes the current entries to {@code target/released}, from where a release copies them. */
    static void assertKept(String file, Collection<String> current) throws IOException {
        Set<String> entries = new TreeSet<>(current);
        Files.write(Files.createDirectories(Path.of("target/released")).resolve(file), entries);
        assertThat(lines(file))
                .isNotEmpty()
                .filteredOn(entry -> !entries.contains(entry))
                .as("entries of released/%s that were removed or changed", file)
                .isEmpty();
    }
}
