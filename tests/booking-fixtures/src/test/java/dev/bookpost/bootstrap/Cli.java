package dev.bookpost.bootstrap;

import static org.assertj.core.api.Assertions.assertThat;

import com.zaxxer.hikari.HikariDataSource;
import dev.bookpost.persistence.outbox.postgres.JooqOutboxStore;
import dev.bookpost.persistence.studio.Database;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** The result of a command that ran in this JVM, and access to the wiring for tests in other packages. */
public record Cli(int code, String out, String err) {

    public static Cli run(String... arguments) {
        return run(Map.of(), arguments);
    }

    public static synchronized Cli run(Map<String, String> environment, String... arguments) {
        PrintStream realOut = System.out;
        PrintStream realErr = System.err;
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        ByteArrayOutputStream err = new ByteArrayOutputStream();
        System.setOut(new PrintStream(out, true, StandardCharsets.UTF_8));
        System.setErr(new PrintStream(err, true, StandardCharsets.UTF_8));
        try {
            int code = Main.execute(environment, arguments);
            return new Cli(code, out.toString(StandardCharsets.UTF_8), err.toString(StandardCharsets.UTF_8));
        } finally {
            System.setOut(realOut);
            System.setErr(realErr);
        }
    }

    public static Cli on(String databaseUrl, String... arguments) {
        return run(Map.of("BOOKPOST_DB_URL", databaseUrl), arguments);
    }

    /** Prepares a command for a JVM of its own, with both output streams merged. */
    public static ProcessBuilder process(String maxHeap, String... arguments) {
        List<String> command = new ArrayList<>(List.of(
                ProcessHandle.current().info().command().orElseThrow(),
                "-Xmx" + maxHeap,
                "-XX:TieredStopAtLevel=1",
                "-XX:+UnlockDiagnosticVMOptions",
                "-XX:-BytecodeVerificationRemote", // as in the tests' own JVMs
                "-XX:+UseSerialGC", // as the launcher and the packages do
                "-XX:MetaspaceSize=256m", // or loading classes causes several full collections
                "-cp",
                System.getProperty("java.class.path"),
                Main.class.getName()));
        command.addAll(List.of(arguments));
        return new ProcessBuilder(command).redirectErrorStream(true);
    }

    /** Returns the settings as the service would read them. */
    public static Settings settings(Map<String, String> environment, String... arguments) throws IOException {
        Settings settings = new Settings();
        Main.parser(settings, SettingsSource.read(environment, arguments)).parseArgs(arguments);
        return settings;
    }

    /** Returns a pool configured as the service's is. */
    public static HikariDataSource pool(String url, int size) {
        DatabaseSettings settings = new DatabaseSettings();
        settings.dbUrl = url;
        settings.dbPoolSize = size;
        return settings.pool();
    }

    /** Records a restore as the booking service does at its start, but starts nothing. */
    public static void recordRestore(String url) {
        try (HikariDataSource pool = pool(url, 1)) {
            ServiceRestores.check(new Database(pool, null), new JooqOutboxStore(pool, null), true);
        }
    }

    /** Asserts success and returns standard output. */
    public String succeeded() {
        assertThat(code).as(err).isZero();
        return out;
    }

    /** Asserts the exit code and returns standard error. */
    public String failed(int expectedCode) {
        assertThat(code).as(out + err).isEqualTo(expectedCode);
        return err;
    }
}
