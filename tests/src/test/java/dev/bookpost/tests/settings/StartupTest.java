package dev.bookpost.tests.settings;

import static org.assertj.core.api.Assertions.assertThat;

import dev.bookpost.bootstrap.Cli;
import dev.bookpost.tests.Client;
import dev.bookpost.tests.database.Sql;
import java.io.BufferedReader;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@Tag("slow")
class StartupTest {

    @TempDir
    Path directory;

    @Test
    @Timeout(180)
    @Tag("full")
    void the_embedded_database_can_be_backed_up_running_or_stopped() throws IOException {
        String data = "--data-dir=" + directory.resolve("data");
        Process service = Cli.process("256m", "serve", "--embedded", "--http-port=0", data)
                .start();
        try {
            startupOutput(service);
            assertThat(Cli.run("backup", data, directory.resolve("running").toString())
                            .succeeded())
                    .contains("secret-key");
        } finally {
            service.destroy();
            service.onExit().join();
        }
        String file = directory.resolve("stopped").toString();
        Cli.run("backup", data, file).succeeded();
        String restored = "--data-dir=" + directory.resolve("restored");
        Cli.run("restore", "--embedded", restored, file).succeeded();
        assertThat(Cli.run("outbox", "stats", restored).succeeded()).contains("paused");
    }

    @Test
    @Timeout(120)
    void startup_names_the_real_port_and_warns_about_the_test_inbox() throws IOException {
        Process service = Cli.process(
                        "256m",
                        "serve",
                        "--embedded",
                        "--http-port=0",
                        "--data-dir=" + directory,
                        "--db-url=" + Sql.emptyDatabase().url())
                .start();
        try {
            String output = startupOutput(service);
            assertThat(output).containsPattern("tzdb \\d{4}[a-z]").doesNotContain("BOOKPOST_SECRET_KEY is not set");
            assertThat(output).contains("BOOKPOST_SMTP_HOST is not set");
            new Client(output.substring(output.lastIndexOf("http://")).strip(), null)
                    .get("/health/ready")
                    .expect(200);
        } finally {
            service.destroyForcibly().onExit().join();
        }
    }

    @Test
    void starting_without_a_secret_key_warns() {
        String unknownDatabase = Sql.emptyDatabase().url().replace("?", "_missing?"); // Makes the command return.
        Cli serve = Cli.on(
                unknownDatabase,
                "serve",
                "--smtp-host=localhost",
                "--mail-from=studio@mail.example",
                "--public-url=http://localhost");
        assertThat(serve.failed(1)).contains("BOOKPOST_SECRET_KEY is not set", "Could not connect");
    }

    private static String startupOutput(Process service) throws IOException {
        StringBuilder output = new StringBuilder();
        BufferedReader lines = service.inputReader(StandardCharsets.UTF_8);
        for (String line = lines.readLine(); line != null; line = lines.readLine()) {
            output.append(line).append('\n');
            if (line.startsWith("Bookpost   at")) {
                return output.toString();
            }
        }
        throw new AssertionError("The service did not start:\n" + output);
    }
}
