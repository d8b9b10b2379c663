package dev.bookpost.tests.compatibility;

import static org.assertj.core.api.Assertions.assertThat;

import dev.bookpost.tests.install.Shell;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;

/** The recorded interface of the last release. Entries may be added to it, but never removed. */
final class Released {

    static final Path DIRECTORY = Shell.PROJECT.resolve("tests/compatibility/src/test/resources/released");

    private Released() {}

    static List<String> lines(String file) throws IOException {
        return Files.readAllLines(DIRECTORY.resolve(file));
    }

    /** Checks a file that has one entry on each line. */
    static void assertKept(String file, Collection<String> current) throws IOException {
        assertKept(
                file,
                String.join("\n", new TreeSet<>(current)) + "\n",
                text -> text.lines().toList());
    }

    /** Also writes the current text to {@code target/released} in the project's root, from where a release copies it. */
    static void assertKept(String file, String current, Function<String, Collection<String>> toEntries)
            throws IOException {
        Path output = Files.createDirectories(Shell.PROJECT.resolve("target/released"));
        Files.writeString(output.resolve(file), current);
        Set<String> entries = Set.copyOf(toEntries.apply(current));
        assertThat(toEntries.apply(Files.readString(DIRECTORY.resolve(file))))
                .isNotEmpty()
                .filteredOn(entry -> !entries.contains(entry))
                .as("entries of released/%s that were removed or changed", file)
                .isEmpty();
    }
}
