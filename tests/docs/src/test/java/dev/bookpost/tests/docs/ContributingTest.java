package dev.bookpost.tests.docs;

import static org.assertj.core.api.Assertions.assertThat;

import dev.bookpost.tests.install.Shell;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.PathMatcher;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The commands for contributors break silently when a module or a test class is moved or renamed. */
class ContributingTest {

    @Test
    void every_module_and_test_class_in_a_command_exists(@TempDir Path folder) throws Exception {
        List<Path> tests = new Shell(folder, Map.of())
                .findTestSources().stream().map(Shell.PROJECT::resolve).toList();
        String guide = Files.readString(Shell.PROJECT.resolve("CONTRIBUTING.md"))
                + Files.readString(Shell.PROJECT.resolve("tests/README.md"));
        List<String> commands =
                guide.lines().filter(line -> line.contains("./bookpost ")).toList();

        assertThat(commands).anyMatch(command -> command.contains(" -pl ") && command.contains(" -Dtest="));
        for (String command : commands) {
            List<Path> modules =
                    values("-pl ", command).map(Shell.PROJECT::resolve).toList();
            assertThat(modules).as(command).allMatch(module -> Files.exists(module.resolve("pom.xml")));

            Path searched = modules.isEmpty() ? Shell.PROJECT.resolve("tests") : modules.getFirst();
            for (String name : values("-Dtest=", command).toList()) {
                PathMatcher named = FileSystems.getDefault().getPathMatcher("glob:**/" + name + ".java");
                assertThat(tests).as(command).anyMatch(file -> file.startsWith(searched) && named.matches(file));
            }
        }
    }

    private static Stream<String> values(String option, String command) {
        return Pattern.compile(option + "'?([\\w/,*-]+)")
                .matcher(command)
                .results()
                .flatMap(match -> Stream.of(match.group(1).split(",")));
    }
}
