package dev.bookpost.tests.docs;

import static org.assertj.core.api.Assertions.assertThat;

import dev.bookpost.tests.install.Shell;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A feature's tests are found by the name of its package, or else through "Where to change what" in CONTRIBUTING.md. */
class WhereToChangeTest {
    private static final Pattern CODE = Pattern.compile("`([^`]+)`");
    private static final Pattern IN_FEATURE_PACKAGE = Pattern.compile("/dev/bookpost/tests/(\\w+)/");

    /** The path of every test class and contract, from the project's root. */
    private static List<String> testFiles;

    private static List<String> mainFiles;
    private static List<String> rows;

    @BeforeAll
    static void read(@TempDir Path folder) throws Exception {
        Shell shell = new Shell(folder, Map.of());
        mainFiles = shell.findMainSources().stream()
                .filter(file -> !file.matches("(tests/(?!bench/)|library/examples/).*"))
                .toList();
        testFiles = shell.findTestSources().stream()
                .filter(file -> file.endsWith("Test.java") || file.endsWith("Contract.java"))
                .toList();
        rows = Files.readAllLines(Shell.PROJECT.resolve("CONTRIBUTING.md")).stream()
                .dropWhile(line -> !line.equals("| To change | Open | Tests |"))
                .skip(2)
                .takeWhile(line -> line.startsWith("|"))
                .toList();
    }

    @Test
    void every_row_names_packages_or_classes_that_have_tests() {
        List<String> known = Stream.concat(featurePackages(), testFiles.stream().map(WhereToChangeTest::className))
                .toList();

        assertThat(rows).isNotEmpty().allSatisfy(row -> {
            assertThat(testsOf(row)).isNotEmpty();
            assertThat(testsOf(row)).filteredOn(name -> !known.contains(name)).isEmpty();
        });
    }

    @Test
    void every_package_of_tests_is_named_after_its_code_or_is_in_a_row() {
        List<String> named = Stream.concat(
                        rows.stream().flatMap(row -> testsOf(row).stream()),
                        mainFiles.stream().flatMap(WhereToChangeTest::packageNames))
                .toList();

        assertThat(featurePackages())
                .isNotEmpty()
                .filteredOn(name -> !named.contains(name))
                .isEmpty();
    }

    /** {@code KafkaChaosTest} extends a legacy class that only its own package can see. */
    @Test
    void only_legacy_tests_are_outside_the_packages_of_features() throws IOException {
        Properties config = new Properties();
        try (var file = Files.newBufferedReader(Shell.PROJECT.resolve("config/legacy.properties"))) {
            config.load(file);
        }

        assertThat(testFiles)
                .filteredOn(file -> file.matches(".*/dev/bookpost/tests/[^/]+"))
                .filteredOn(file -> !file.matches(config.getProperty("legacy.sources")))
                .map(WhereToChangeTest::className)
                .containsExactly("KafkaChaosTest");
    }

    private static List<String> testsOf(String row) {
        String[] cells = row.split("\\|", -1);
        return CODE.matcher(cells[3]).results().map(name -> name.group(1)).toList();
    }

    private static Stream<String> featurePackages() {
        return testFiles.stream()
                .map(IN_FEATURE_PACKAGE::matcher)
                .filter(Matcher::find)
                .map(path -> path.group(1))
                .distinct();
    }

    private static String className(String file) {
        return Path.of(file).getFileName().toString().replace(".java", "");
    }

    private static Stream<String> packageNames(String file) {
        return Stream.of(file.replaceFirst(".*/src/main/java/(.*)/.*", "$1").split("/"));
    }
}
