package dev.bookpost.tests.install;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Runs {@code verify --changed} in a Git repository that has the launcher and the POMs, with a script in place of Maven. */
@Tag("slow")
class VerifyChangedTest {

    private static final String PAGE = "adapters-http/src/main/jte/book.jte";
    private static final String COMMIT = "git add -A && git -c user.name=a -c user.email=a@example.test commit -qm a";

    @TempDir
    private Path home;

    private Path checkout;

    @BeforeEach
    void createCheckout() throws Exception {
        checkout = Files.createDirectory(home.resolve("my checkout"));
        shell("""
                mkdir .mvn config docs ops packaging ../bin
                (cd "$PROJECT" && tar -cf - bookpost scripts LICENSE tests/changes.txt pom.xml */pom.xml {library,tests}/*/pom.xml) | tar -xf -
                echo target/ >.gitignore
                for tool in jq ps openssl chromedriver psql mariadb mariadbd docker; do echo '#!/bin/sh' >../bin/$tool; done
                printf '%s\\n' '#!/bin/sh' 'printf "%s\\n" "$@" >../arguments' \\
                    'echo "[INFO] Tests run: 1, Failures: 0, Errors: 0, Skipped: 0"' >../bin/mvn
                chmod +x ../bin/*
                git init -q
                """ + COMMIT);
    }

    @Test
    void a_page_is_linted_and_tested_without_packaging_the_library() throws Exception {
        change(PAGE);
        change("adapters-http/target/classes/CompiledWithoutLinters.class");

        assertThat(verify(0, "--changed"))
                .contains("Linting: adapters-http\n", "./bookpost verify --part studio --part members --part load");
        assertThat(marked("lint")).containsExactly("adapters-http");
        assertThat(marked("test"))
                .contains("adapters-http", "tests/booking", "tests/system", "tests/docs")
                .doesNotContain("domain", "tests/stores");
        assertThat(mavenArguments())
                .contains("test", "-Dchanged", "-DexcludedGroups=full")
                .doesNotContain("verify", "-Plint");
        assertThat(checkout.resolve("adapters-http/target/classes")).doesNotExist();
    }

    @ParameterizedTest
    @CsvSource({
        "library/spring-boot-starter/src/main/java/A.java, tests/starter, tests/booking",
        "adapters-providers/src/main/java/dev/bookpost/providers/outbox/events/SesEvents.java, tests/outbox, tests/upgrade",
        "tests/stores/src/test/java/ATest.java, tests/stores, tests/outbox",
        "tests/outbox-fixtures/src/test/java/A.java, tests/stores, tests/booking",
        "library/examples/jdbc/src/main/java/A.java, tests/packaging, tests/outbox"
    })
    void other_changes_get_the_packaged_jars(String file, String tested, String notTested) throws Exception {
        change(file);

        verify(0, "--changed");

        assertThat(marked("test")).contains(tested).doesNotContain(notTested);
        assertThat(mavenArguments()).contains("verify", "-Pall");
    }

    @ParameterizedTest
    @ValueSource(strings = {"new folder/새 파일.txt", "adapters-http/pom.xml", "config/checkstyle.xml"})
    void an_unknown_path_selects_everything(String file) throws Exception {
        change(PAGE);
        change(file);

        assertThat(verify(0, "--changed")).contains("Everything is verified, because of " + file);
        assertThat(mavenArguments()).contains("verify", "-Pall", "-Plint").doesNotContain("-pl", "-Dchanged");
    }

    @Test
    void a_page_of_the_manual_also_selects_the_tests_that_name_it() throws Exception {
        shell("mkdir -p wiring/src/test && echo 'read(\"../docs/failover.md\")' >wiring/src/test/A.java && " + COMMIT);
        change("docs/failover.md");

        verify(0, "--changed");

        assertThat(marked("test")).containsExactlyInAnyOrder("tests/docs", "wiring");
        assertThat(marked("lint")).isEmpty();
    }

    @Test
    void a_moved_file_counts_in_both_places_and_an_earlier_choice_is_forgotten() throws Exception {
        change(PAGE);
        verify(0, "--changed");
        change("tests/booking/src/test/A.java");
        shell(COMMIT + " && mv tests/booking/src tests/upgrade && " + COMMIT);

        verify(0, "--changed", "HEAD~1", "-DskipLint");

        assertThat(marked("test")).containsExactlyInAnyOrder("tests/booking", "tests/upgrade", "tests/docs");
        assertThat(marked("lint")).isEmpty();
    }

    @Test
    void a_changed_test_needs_only_the_long_parts_in_its_tags() throws Exception {
        change("tests/booking-fixtures/src/test/A.java");
        assertThat(verify(0, "--changed")).doesNotContain("--part");

        shell("printf '@Tag(\"%s\")\\n' slow full load >tests/booking-fixtures/src/test/A.java");
        assertThat(verify(0, "--changed")).contains("./bookpost verify --part load\n");
    }

    @Test
    void a_changed_contract_needs_the_part_that_runs_it_on_mysql() throws Exception {
        change("tests/stores/src/test/ClaimContract.java");

        assertThat(verify(0, "--changed")).contains("./bookpost verify --part mysql\n");
    }

    @Test
    void a_quick_run_leaves_out_the_examples_and_the_launcher_selects_only_its_own_tests() throws Exception {
        shell("mkdir -p db/src/test && echo 'package dev.bookpost;' >db/src/test/A.java && " + COMMIT);
        shell("echo >>bookpost");
        change("library/examples/jdbc/src/main/java/A.java");

        verify(0, "--changed", "--quick");

        assertThat(marked("test")).containsExactlyInAnyOrder("tests/packaging", "tests/docs");
        assertThat(mavenArguments()).contains("test").doesNotContain("-Pall", "-DexcludedGroups=full");
    }

    @Test
    void mistakes_are_explained_before_anything_is_built() throws Exception {
        assertThat(verify(2, "--changed")).contains("Nothing has changed since HEAD");
        assertThat(verify(1, "--changed", "mian")).contains("mian is not a commit");
        assertThat(verify(1, "--changed=mian")).contains("mian is not a commit");
        assertThat(verify(0, "--changed", "--help")).startsWith("Usage:");
        assertThat(verify(1, "--changed", "--part", "load")).contains("cannot be combined");
        assertThat(verify(1, "--changed", "-pl", "domain")).contains("cannot be combined");
        assertThat(home.resolve("arguments")).doesNotExist();
    }

    @Test
    void every_module_and_part_in_the_rules_exists() throws Exception {
        List<String> parts = verify(0, "--list-parts").lines().toList();
        List<String[]> rows = Files.readAllLines(checkout.resolve("tests/changes.txt")).stream()
                .filter(line -> !line.isEmpty() && !line.startsWith("#"))
                .map(line -> line.split("\\|", -1))
                .toList();

        assertThat(rows).isNotEmpty().allSatisfy(row -> {
            assertThat(row).hasSize(3);
            assertThat(words(row[1]))
                    .allMatch(module -> module.equals("all") || Files.exists(checkout.resolve(module + "/pom.xml")));
            assertThat(words(row[2])).allMatch(part -> part.startsWith("-D") || parts.contains(part));
        });
    }

    private static List<String> words(String text) {
        return Stream.of(text.split(" ")).filter(word -> !word.isEmpty()).toList();
    }

    private void change(String file) throws IOException {
        Files.createDirectories(checkout.resolve(file).getParent());
        Files.writeString(checkout.resolve(file), "changed");
    }

    private List<String> marked(String step) throws IOException {
        try (Stream<Path> files = Files.walk(checkout)) {
            return files.filter(file -> file.endsWith("target/chosen-to-" + step))
                    .map(file ->
                            checkout.relativize(file.getParent().getParent()).toString())
                    .toList();
        }
    }

    private List<String> mavenArguments() throws IOException {
        return Files.readAllLines(home.resolve("arguments"));
    }

    private String verify(int status, String... options) throws Exception {
        return run(Stream.concat(Stream.of(checkout + "/bookpost", "verify"), Stream.of(options))
                        .toArray(String[]::new))
                .expect(status);
    }

    private void shell(String script) throws Exception {
        run("bash", "-ec", "cd 'my checkout'; " + script).expect(0);
    }

    private Shell.Result run(String... command) throws Exception {
        Map<String, String> environment = Map.of(
                "PROJECT", Shell.PROJECT.toString(),
                "HOME", home.toString(),
                "JAVA_HOME", System.getProperty("java.home"),
                "PATH", home + "/bin:" + System.getenv("PATH"));
        return new Shell(home, environment).run(command);
    }
}
