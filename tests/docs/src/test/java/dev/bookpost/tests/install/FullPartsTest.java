package dev.bookpost.tests.install;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** {@code verify} leaves out the tag {@code full}, and a part runs only its own tag. A long test in no part would never run. */
class FullPartsTest {

    private static final Pattern TAG = Pattern.compile("@(?:[\\w.]+\\.)?Tag\\((?:value = )?\"?([^\")]*)\"?\\),?\\s*");
    private static final Pattern ADJACENT_TAGS = Pattern.compile("(?:" + TAG + ")+");

    @Test
    void every_long_test_is_in_one_part_and_every_part_has_tests(@TempDir Path folder) throws Exception {
        Shell shell = new Shell(folder, Map.of());
        List<String> parts = shell.run(Shell.PROJECT + "/bookpost", "verify", "--list-parts")
                .expect(0)
                .lines()
                .filter(part -> !part.equals("standard"))
                .toList();
        Set<String> used = new HashSet<>();

        for (String file : shell.findTestSources()) {
            for (List<String> tags : tagsOfEachDeclaration(Files.readString(Shell.PROJECT.resolve(file)))) {
                used.addAll(tags);
                if (tags.contains("full")) {
                    assertThat(tags)
                            .filteredOn(parts::contains)
                            .as("%s needs the tag of one part next to the tag full. Choose from %s", file, parts)
                            .hasSize(1);
                }
            }
        }

        used.removeAll(Set.of("slow", "full", "DatabasesOfRun.TAG"));
        assertThat(used).as("the other tags are the parts").containsExactlyInAnyOrderElementsOf(parts);
    }

    private static List<List<String>> tagsOfEachDeclaration(String source) {
        return ADJACENT_TAGS
                .matcher(source)
                .results()
                .map(tags -> TAG.matcher(tags.group())
                        .results()
                        .map(tag -> tag.group(1))
                        .toList())
                .toList();
    }
}
