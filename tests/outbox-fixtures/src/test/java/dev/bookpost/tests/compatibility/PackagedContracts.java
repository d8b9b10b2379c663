package dev.bookpost.tests.compatibility;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.bookpost.tests.jdbc.Dbms;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;

/**
 * Runs contracts again, with the packaged library first on the class path. Its jOOQ
 * has been shrunk, and a member that only reflection reaches would be missed nowhere else. A failure here that the same contract does
 * not have otherwise usually needs a rule in {@code library/outbox/shrink/jooq.pro}.
 */
public final class PackagedContracts {

    /** These add no query. */
    private static final String OTHER_CONTRACTS =
            ".*([.](Pools|SpareConnections|Firewall|Starter|StarterSchema|FailedMigration)Contract"
                    + "|MigrationScript(Contract|Test)|(Wording|Forms)Test|InPostgresMode)#.*";

    private PackagedContracts() {}

    /** Runs the contracts of the current module. Takes a folder for the log, which is also on the class path. */
    public static void assertPass(Path folder, Dbms dbms) throws IOException, InterruptedException {
        run(folder, dbms, "--select-package=dev.bookpost.tests");
    }

    /** Runs one contract, whose name is below {@code dev.bookpost.tests}. */
    public static void assertPasses(Path folder, Dbms dbms, String contract) throws IOException, InterruptedException {
        run(folder, dbms, "--select-class=dev.bookpost.tests." + contract);
    }

    private static void run(Path folder, Dbms dbms, String selector) throws IOException, InterruptedException {
        List<String> command = new ArrayList<>(List.of(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-ea",
                "-XX:TieredStopAtLevel=1",
                "-XX:+UseSerialGC",
                "--enable-native-access=ALL-UNNAMED"));
        System.getProperties().stringPropertyNames().stream()
                .filter(name -> name.matches("test\\..*|user.timezone|org.jooq.*|basedir"))
                .forEach(name -> command.add("-D" + name + "=" + System.getProperty(name)));
        command.addAll(List.of(
                "-Dtest.dbms=" + dbms,
                "-Dtest.groups=",
                "-Dtest.excludedGroups=",
                "org.junit.platform.console.ConsoleLauncher",
                "execute",
                "--fail-if-no-tests",
                "--details=summary",
                "--disable-ansi-colors",
                "--exclude-tag=databases",
                "--include-tag=on-databases",
                "--include-classname=.*(Test|Contract)([$].*)?",
                "--exclude-methodname=" + OTHER_CONTRACTS));
        command.add(selector);
        Path log = folder.resolve("output.txt");
        ProcessBuilder builder =
                new ProcessBuilder(command).redirectErrorStream(true).redirectOutput(log.toFile());
        String classPath = String.join(
                File.pathSeparator,
                PackagedJars.of("outbox").toString(),
                folder.toString(),
                System.getProperty("java.class.path"));
        builder.environment().put("CLASSPATH", classPath);

        Process tests = builder.start();
        try {
            boolean ended = tests.waitFor(25, TimeUnit.MINUTES);
            String output = new String(Files.readAllBytes(log), UTF_8);
            System.out.println(output);
            assertThat(ended && tests.exitValue() == 0)
                    .withFailMessage(() -> output.substring(Math.max(0, output.lastIndexOf("\nFailures ("))))
                    .isTrue();
        } finally {
            tests.destroy();
        }
    }
}
