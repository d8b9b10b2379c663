package dev.bookpost.tests.install;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import dev.bookpost.bootstrap.Main;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.security.MessageDigest;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import picocli.CommandLine;

/** Runs a copy of the launcher on a simulated system: basic tools, scripts in place of the others, and no JDK. */
@Tag("slow")
class LauncherTest {

    private static final String BASIC_TOOLS =
            "awk bash cat chmod cksum curl cut date dirname env find grep gzip mkdir mktemp "
                    + "mv readlink rm sed sha256sum shasum sort tail tar tee touch";

    private static final String ONE_TEST_PASSES = "echo '[INFO] Tests run: 1, Failures: 0, Errors: 0, Skipped: 0'";
    private static final String RECORD_ARGUMENTS = "printf '%s\\n' \"$@\" >\"$HOME/arguments\"; " + ONE_TEST_PASSES;

    @TempDir
    private Path home;

    private final Map<String, String> environment = new HashMap<>();
    private final List<String> requests = new CopyOnWriteArrayList<>();
    private HttpServer downloads;

    @BeforeEach
    void createSystem() throws Exception {
        shell("""
                mkdir -p bin server "my checkout"/{.mvn,config,docs,ops,packaging}
                cp -R "$PROJECT"/{bookpost,scripts,pom.xml,LICENSE} "my checkout"
                ln -s "../my checkout/bookpost" bin/bookpost
                for tool in %s; do ! command -v $tool || ln -s "$(command -v $tool)" bin; done
                """.formatted(BASIC_TOOLS));
        script("bin/mvn", "echo \"mvn on $JAVA_HOME: $*\"");
        script("bin/id", "echo 1000");
        platform("Linux", "x86_64");
        downloads = HttpServer.create(new InetSocketAddress("127.0.0.1", 0), 0, "/", this::serve);
        downloads.start();
        environment.putAll(Map.of(
                "PATH",
                home + "/bin",
                "HOME",
                home.toString(),
                "XDG_CACHE_HOME",
                "",
                "JAVA_HOME",
                "",
                "BOOKPOST_JDK_DIR",
                home + "/jdks",
                "BOOKPOST_YES",
                "true",
                "BOOKPOST_JDK_URL",
                "http://127.0.0.1:" + downloads.getAddress().getPort()));
    }

    @AfterEach
    void cleanUp() throws Exception {
        downloads.stop(0);
        shell("rm -r bin"); // JUnit would log a warning for each link in it.
    }

    @ParameterizedTest
    @CsvSource({
        "Linux, x86_64, linux/x64, .",
        "Linux, aarch64, linux/aarch64, .",
        "Darwin, arm64, mac/aarch64, Contents/Home"
    })
    void a_missing_jdk_is_downloaded_once(String system, String processor, String build, String layout)
            throws Exception {
        platform(system, processor);
        publishJdk(layout);

        assertThat(launch(0, "format")).contains("mvn on " + home + "/.cache/bookpost/jdk/");
        launch(0, "format");

        assertThat(requests)
                .containsExactly(
                        "/v3/binary/latest/25/ga/" + build + "/jdk/hotspot/normal/eclipse",
                        "/jdk.tgz.sha256.txt",
                        "/jdk.tgz");
    }

    @ParameterizedTest
    @CsvSource({
        "echo extra >> server/jdk.tgz, checksum does not match",
        ": > server/jdk.tgz.sha256.txt, checksum does not match",
        "rm server/jdk.tgz.sha256.txt, Could not download"
    })
    void an_unverified_download_is_not_kept(String damage, String message) throws Exception {
        publishJdk(".");
        shell(damage);

        assertThat(launch(1, "format")).contains(message);
        assertThat(shell("find .cache -type f")).isEmpty();
    }

    @Test
    void nothing_is_downloaded_without_consent() throws Exception {
        environment.remove("BOOKPOST_YES");
        assertThat(launch(1, "format")).contains("JDK 25", "BOOKPOST_YES=true");
        assertThat(requests).isEmpty();
    }

    @Test
    void a_jdk_on_the_path_is_used_when_the_others_are_too_old() throws Exception {
        environment.put("JAVA_HOME", jdk("jdks/old", 21).toString());
        Path current = jdk("elsewhere", 25);
        script("bin/javac", "echo '    java.home = " + current + "' >&2");

        assertThat(launch(0, "format")).contains("mvn on " + current);
    }

    @Test
    void a_system_without_a_package_of_jdk_25_does_not_install_an_older_one() throws Exception {
        script("bin/id", "echo 0");
        script("bin/apt-get", "echo apt-get \"$@\"");
        script("bin/apt-cache", "true");
        publishJdk(".");

        assertThat(launch(0, "format")).contains("apt-get update", "Temurin").doesNotContain("install");
    }

    @ParameterizedTest
    @ValueSource(strings = {"demo", "test"})
    void a_missing_maven_is_named_with_its_version(String command) throws Exception {
        jdk("jdks/current", 25);
        shell("rm bin/mvn");

        assertThat(launch(1, command)).contains("Maven 3.10 or newer", "maven.apache.org");
    }

    @Test
    void a_failed_build_shows_its_progress_and_the_reason() throws Exception {
        jdk("jdks/current", 25);
        script("bin/mvn", "echo '[INFO] Building Bookpost domain 1.0    [2/9]'; echo 'No space left'; exit 1");

        assertThat(launch(1, "demo")).contains("[2/9] domain", "No space left", "The build failed");
    }

    @ParameterizedTest
    @CsvSource({"demo, false", "serve, true"})
    void the_demo_does_not_wait_for_the_class_archives(String command, boolean isPrepared) throws Exception {
        jdk("jdks/current", 25);
        environment.put("CI", "");
        script("bin/sleep", "true");
        script(
                "bin/mvn",
                "mkdir -p bootstrap/target/lib bootstrap/target/lib-kafka; touch bootstrap/target/bootstrap-1.jar");

        String output = launch(0, command);

        assertThat(output).contains("Main|" + command + "|");
        assertThat(output.contains("Preparing for faster startup")).isEqualTo(isPrepared);
    }

    @Test
    void every_command_of_the_program_is_passed_on() throws Exception {
        jdk("jdks/current", 25);
        shell("mkdir -p 'my checkout/target/runs' && pwd > 'my checkout/target/runs/built'");

        for (String command : new CommandLine(Main.class).getSubcommands().keySet()) {
            assertThat(launch(0, command, "a file")).contains("Main|" + command + "|a file|");
        }
        assertThat(launch(2, "sevre")).contains("Unknown command: sevre");
    }

    @Test
    void a_garbage_collector_chosen_by_the_user_replaces_the_default() throws Exception {
        jdk("jdks/current", 25);
        shell("mkdir -p 'my checkout/target/runs' && pwd > 'my checkout/target/runs/built'");
        assertThat(launch(0, "serve")).contains("UseSerialGC");

        environment.put("JAVA_OPTS", "-Xmx2g -XX:+UseG1GC");
        assertThat(launch(0, "serve")).contains("UseG1GC").doesNotContain("UseSerialGC");
    }

    @Test
    void every_problem_with_the_release_details_is_named_before_anything_is_installed_or_built() throws Exception {
        environment.putAll(Map.of(
                "RELEASE_KEY", "",
                "RELEASE_PROJECT_URL", "project.example",
                "RELEASE_SOURCE_URL", "https://user:secret@source.example/bookpost.git",
                "RELEASE_DEVELOPER_NAME", "${user.name}",
                "RELEASE_DEVELOPER_EMAIL", "release@project.example\n"));
        shell("echo '<version>1-SNAPSHOT</version>' >'my checkout/pom.xml'");

        assertThat(launch(1, "package", "tar", "bundle"))
                .contains("KEY is not set", "PROJECT_URL must be", "SOURCE_URL must be", "snapshot")
                .contains("NAME must not contain", "EMAIL must not contain")
                .doesNotContain("secret");
        assertThat(requests).isEmpty();
    }

    @Test
    void a_bundle_that_cannot_be_built_leaves_no_older_one_to_upload() throws Exception {
        environment.put("RELEASE_KEY", "");
        shell("mkdir -p 'my checkout/target/dist' && touch 'my checkout/target/dist/central-bundle-1.zip'");

        launch(1, "package", "bundle");

        assertThat(shell("ls 'my checkout/target/dist'")).isEmpty();
    }

    @Test
    void verify_ends_with_each_failures_cause_and_log_and_the_totals() throws Exception {
        mavenForVerify("""
                reports=tests/target/surefire-reports
                mkdir -p $reports
                touch $reports/a.SumTest-output.txt
                printf '%b\\n' 'a.SumTest.adds -- Time elapsed: 1 s <<< FAILURE!' 'java.lang.AssertionError: 1 is not 2' \\
                    '\\tat a.Helper.check(Helper.java:3)' '\\tat a.SumTest.adds(SumTest.java:7)' >$reports/a.SumTest.txt
                echo '[INFO] Building Bookpost domain 1.0    [2/9]'
                echo '[INFO] Tests run: 4, Failures: 0, Errors: 0, Skipped: 0'
                echo 'An expected error'
                echo '[ERROR] Tests run: 3, Failures: 1, Errors: 0, Skipped: 1, Time elapsed: 1 s <<< FAILURE! -- in a.SumTest'
                echo '[ERROR] Tests run: 3, Failures: 1, Errors: 0, Skipped: 1'
                exit 1""");

        assertThat(launch(1, "verify"))
                .containsSubsequence(
                        "[2/9] domain", "FAILED a.SumTest.adds", "1 is not 2", "SumTest.java:7", "SumTest-output.txt")
                .endsWith("\n5 passed, 1 failed, 1 skipped\n")
                .doesNotContain("An expected error");

        script("bin/mvn", ONE_TEST_PASSES);
        assertThat(launch(0, "verify")).doesNotContain("SumTest").endsWith("\n1 passed, 0 failed, 0 skipped\n");
    }

    @Test
    void a_long_message_is_shown_by_its_start_and_its_end() throws Exception {
        mavenForVerify("""
                mkdir -p db/target/surefire-reports
                awk 'BEGIN { print "a.B.c <<< FAILURE!"; for (i = 1; i <= 90; i++) print "line " i "."; print "\\tat a.B.c(B.java:1)" }' \\
                    >db/target/surefire-reports/a.B.txt""");

        assertThat(launch(1, "test"))
                .containsSubsequence("line 1.", "line 6.", "[...]", "line 85.", "line 90.")
                .doesNotContain("line 7.", "line 84.");
    }

    @Test
    void a_message_that_quotes_a_stack_trace_is_shown_to_its_end_and_so_is_its_cause() throws Exception {
        mavenForVerify("""
                mkdir -p db/target/surefire-reports
                printf '%b\\n' 'a.B.c <<< FAILURE!' 'Expecting:' '\\tat a.Main.main(Main.java:1)' 'to contain: Started' \\
                    '\\tat a.BTest.c(BTest.java:7)' '\\tSuppressed: add -Dtest.delays=7' '\\t\\tat a.D.e(D.java:2)' \\
                    'Caused by: a.Error:' 'but was: 2' >db/target/surefire-reports/a.B.txt""");

        assertThat(launch(1, "test"))
                .containsSubsequence("to contain: Started", "-Dtest.delays=7", "but was: 2", "at BTest.java:7")
                .doesNotContain("Main.java", "D.java");
    }

    @Test
    void a_failed_test_fails_the_run_although_maven_goes_on_with_the_other_modules() throws Exception {
        mavenForVerify(RECORD_ARGUMENTS + "; echo '[ERROR] Tests run: 2, Failures: 0, Errors: 1, Skipped: 0'");

        assertThat(launch(1, "test")).contains("FAILED").endsWith("\n2 passed, 1 failed, 0 skipped\n");
        assertThat(mavenArguments()).contains("-Dmaven.test.failure.ignore");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "echo '12:00:00 [ERROR] There are test failures.'",
                "echo '[ERROR] There was a timeout in the fork'",
                "mkdir -p db/target/surefire-reports; echo 'a.B.c <<< FAILURE!' >db/target/surefire-reports/a.B.txt"
            })
    void a_failure_that_is_not_in_the_totals_fails_the_run_too(String failure) throws Exception {
        mavenForVerify(ONE_TEST_PASSES + "; " + failure);

        assertThat(launch(1, "test")).contains("FAILED. ");
    }

    @Test
    void a_run_names_its_five_slowest_classes() throws Exception {
        mavenForVerify("for time in 9.5 1203 0.01 75.2 3 20; do"
                + " echo \"[INFO] Tests run: 1, Skipped: 0, Time elapsed: $time s -- in a.Takes$time\"; done; "
                + ONE_TEST_PASSES);

        assertThat(launch(0, "test"))
                .containsSubsequence("slowest", "1203 s  a.Takes1203", "75 s", "20 s", "9 s", "3 s  a.Takes3")
                .doesNotContain("a.Takes0.01");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "[WARNING] /src/A.java:[1,2] [NullAway] is null",
                "[ERROR] Failed to execute goal check",
                "No space left"
            })
    void verify_shows_why_the_build_failed(String reason) throws Exception {
        mavenForVerify("echo '" + reason + "'; exit 1");
        assertThat(launch(1, "verify")).contains(reason, "FAILED");
    }

    @Test
    void a_crashed_test_jvm_counts_as_a_failure() throws Exception {
        mavenForVerify(ONE_TEST_PASSES
                + "; printf '[ERROR] %s\\n' 'Process Exit Code: 137' 'Crashed tests:' a.HaltTest; exit 1");
        assertThat(launch(1, "verify"))
                .contains("status 137 in a.HaltTest")
                .endsWith("1 passed, 1 failed, 0 skipped\n");
    }

    @Test
    void verify_fails_if_the_chosen_tests_do_not_exist() throws Exception {
        mavenForVerify("true");
        assertThat(launch(1, "verify", "-Dtest=*Misspelled")).contains("No test matched");
        assertThat(launch(1, "verify", "-Dtest=A*,MisspelledTest#a")).contains("no test class MisspelledTest.");
        assertThat(launch(1, "verify", "--part", "load")).contains("No test matched");
        assertThat(launch(1, "verify", "-Dtest.delays=randon")).contains("needs the word random");
        launch(0, "verify", "-Dtest.delays=random");
        assertThat(launch(1, "verify", "--part", "lode")).contains("--part needs one of: standard");
    }

    @Test
    void a_failed_part_stops_no_other_and_can_be_repeated_alone() throws Exception {
        mavenForVerify(ONE_TEST_PASSES + "; case $* in *-Dgroups=chaos*) exit 1; esac");

        assertThat(launch(1, "verify", "--part", "chaos", "--part", "load", "-Da=b c"))
                .containsPattern("--seed \\d+")
                .containsPattern("chaos +FAILED .*\nload +passed")
                .contains("Why the part chaos failed")
                .endsWith("verify --part chaos -Da=b\\ c\n");
    }

    @Test
    void the_test_command_needs_only_a_jdk_and_maven_and_adds_no_profile() throws Exception {
        jdk("jdks/current", 25);
        script("bin/mvn", RECORD_ARGUMENTS);

        assertThat(launch(0, "test", "-pl", "domain")).endsWith("\n1 passed, 0 failed, 0 skipped\n");
        assertThat(mavenArguments()).contains("test", "-pl", "domain").noneMatch(argument -> argument.startsWith("-P"));
        assertThat(launch(1, "test", "-Dtest=MisspelledTest")).contains("no test class MisspelledTest.");

        script("bin/mvn", "exit 1");
        assertThat(launch(1, "test")).contains("FAILED");
    }

    @ParameterizedTest
    @ValueSource(strings = {"test", "verify", "verify --quick", "verify --part load --part members"})
    void a_command_fails_if_a_named_class_did_not_run(String command) throws Exception {
        shell("touch 'my checkout'/docs/{QuickTest,SlowTest}.java");
        mavenForVerify("echo '[INFO] Tests run: 1, Time elapsed: 1 s -- in a.QuickTest'; " + ONE_TEST_PASSES);

        launch(0, (command + " -Dtest=QuickTest#adds,Other*").split(" "));
        assertThat(launch(1, (command + " -Dtest=QuickTest,SlowTest").split(" ")))
                .contains("SlowTest did not run");
    }

    @ParameterizedTest
    @CsvSource({
        "verify, verify -Pall -Plint",
        "verify --quick, test -Plint",
        "verify --slow, verify -Pall -Plint -Pno-quick-tests",
        "verify -DskipLint, verify -Pall",
        "verify --part load, verify -Pall"
    })
    void verify_selects_the_phase_and_profiles(String command, String expected) throws Exception {
        mavenForVerify(RECORD_ARGUMENTS);

        launch(0, command.split(" "));

        assertThat(mavenArguments())
                .filteredOn(argument -> argument.matches("test|verify|-P.*"))
                .containsExactly(expected.split(" "));
    }

    @Test
    void verify_compiles_again_what_was_compiled_without_the_linters() throws Exception {
        mavenForVerify(ONE_TEST_PASSES);
        String classes = "mkdir -p 'my checkout/db/target/classes' && cd 'my checkout/db/target/classes' && ";
        shell(classes + "touch BeforeAnyVerify.class");
        launch(0, "verify");
        shell(
                classes
                        + "touch -t 200001010000 Linted.class && touch -t 200101010000 ../../../target/linted && touch Later.class");

        launch(0, "verify");

        assertThat(shell(classes + "ls")).isEqualToIgnoringWhitespace("Linted.class");
    }

    private List<String> mavenArguments() throws IOException {
        return Files.readAllLines(home.resolve("arguments"));
    }

    private void mavenForVerify(String body) throws IOException {
        jdk("jdks/current", 25);
        for (String tool : List.of("git", "jq", "ps", "openssl", "chromedriver", "psql", "mariadb", "mariadbd")) {
            script("bin/" + tool, "true");
        }
        script("bin/mvn", body);
    }

    @Test
    void windows_users_are_pointed_to_wsl() throws Exception {
        platform("MINGW64_NT-10.0", "x86_64");
        assertThat(launch(1, "demo")).contains("WSL");
    }

    @Test
    void the_launcher_avoids_what_macos_and_bash_3_lack() throws Exception {
        assertThat(shell("cat \"$PROJECT\"/bookpost \"$PROJECT\"/scripts/*.sh").lines())
                .noneMatch(Pattern.compile(
                                "[@!+]\\(|mapfile|readarray|(declare|local) -[Agn]|&>>|\\|&|;&|(,,|\\^\\^)}|wait -n| timeout |readlink -f|sed -i")
                        .asPredicate());
    }

    private String launch(int status, String... arguments) throws Exception {
        String[] command = Stream.concat(Stream.of(home + "/bin/bookpost"), Stream.of(arguments))
                .toArray(String[]::new);
        return new Shell(home, environment).run(command).expect(status);
    }

    private String shell(String script) throws Exception {
        return new Shell(home, Map.of("PROJECT", Shell.PROJECT.toString()))
                .run("bash", "-ec", script)
                .expect(0);
    }

    private void script(String path, String body) throws IOException {
        Path file = home.resolve(path).normalize();
        Files.createDirectories(file.getParent());
        Files.writeString(file, "#!/bin/sh\n" + body + "\n");
        Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rwx------"));
    }

    private void platform(String system, String processor) throws IOException {
        script("bin/uname", "if [ $1 = -s ]; then echo %s; else echo %s; fi".formatted(system, processor));
    }

    private Path jdk(String path, int version) throws IOException {
        script(path + "/bin/javac", "true");
        script(path + "/bin/java", "printf '%s|' \"$@\"");
        Files.writeString(home.resolve(path + "/release"), "JAVA_VERSION=\"" + version + ".0.1\"\n");
        return home.resolve(path);
    }

    private void publishJdk(String layout) throws Exception {
        jdk("jdk-25/" + layout, 25);
        shell("tar -czf server/jdk.tgz jdk-25");
        byte[] checksum =
                MessageDigest.getInstance("SHA-256").digest(Files.readAllBytes(home.resolve("server/jdk.tgz")));
        Files.writeString(
                home.resolve("server/jdk.tgz.sha256.txt"), HexFormat.of().formatHex(checksum) + "  jdk.tgz\n");
    }

    private void serve(HttpExchange exchange) throws IOException {
        try (exchange) {
            String path = exchange.getRequestURI().getPath();
            requests.add(path);
            Path file = home.resolve("server" + path);
            if (path.startsWith("/v3/")) {
                exchange.getResponseHeaders().set("Location", "/jdk.tgz");
                exchange.sendResponseHeaders(307, -1);
            } else if (Files.exists(file)) {
                exchange.sendResponseHeaders(200, 0);
                Files.copy(file, exchange.getResponseBody());
            } else {
                exchange.sendResponseHeaders(404, -1);
            }
        }
    }
}
