package dev.bookpost.tests.settings;

import static org.assertj.core.api.Assertions.assertThat;

import dev.bookpost.bootstrap.Cli;
import dev.bookpost.persistence.outbox.sql.AesPayloadCipher;
import dev.bookpost.tests.Client;
import dev.bookpost.tests.jdbc.Sql;
import dev.bookpost.tests.smtp.MockProvider;
import java.io.BufferedReader;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@Tag("slow")
class StartupTest {

    private static final String ORIGINAL_KEY = "the-key-that-encrypted-the-queued-emails";
    private static final String OTHER_KEY = "a-key-that-was-generated-after-the-restore";

    @TempDir
    Path directory;

    @Test
    @Timeout(180)
    @Tag("full")
    @Tag("servers")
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
        assertThat(Cli.run("outbox", "stats", restored).succeeded()).contains("waiting");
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
            assertThat(output).containsPattern("tzdb \\d{4}[a-z]").contains("The secret key is in");
            assertThat(output).contains("BOOKPOST_SMTP_HOST is not set");
            new Client(output.substring(output.lastIndexOf("http://")).strip(), null)
                    .get("/health/ready")
                    .expect(200);
        } finally {
            service.destroyForcibly().onExit().join();
        }
    }

    @Test
    void a_key_is_generated_if_none_is_set() throws IOException {
        failedStart(Sql.emptyDatabase(), "--data-dir=" + directory, "--mail-from=studio@mail.example");

        assertThat(directory.resolve("secret-key")).content().hasSize(65);
    }

    @Test
    void no_key_is_made_up_for_an_applications_outbox() throws IOException {
        assertThat(failedStart(
                        Sql.emptyDatabase(),
                        "--outbox-schema=bookpost",
                        "--data-dir=" + directory,
                        "--mail-from=shop@mail.example"))
                .contains("Could not connect");
        assertThat(directory).isEmptyDirectory();
    }

    @Test
    void a_mail_server_without_a_sender_address_warns() throws IOException {
        assertThat(failedStart(Sql.emptyDatabase(), "--embedded", "--secret-key=" + "k".repeat(32)))
                .contains("Set BOOKPOST_MAIL_FROM");
    }

    @Test
    void no_key_is_generated_for_an_external_database_with_encrypted_emails() throws IOException {
        Sql database = Sql.sampleDatabase();
        addReminder(database, ORIGINAL_KEY);

        assertThat(failedStart(database, "--embedded", "--data-dir=" + directory))
                .contains("original key");
        assertThat(directory).isEmptyDirectory();
    }

    @Test
    @Timeout(240)
    void a_start_names_an_email_that_its_key_cannot_read_although_it_is_not_due() throws IOException {
        Sql database = Sql.sampleDatabase();
        addReminder(database, null);
        String original = addReminder(database, ORIGINAL_KEY);
        assertThat(startupOutput(database, ORIGINAL_KEY)).doesNotContain("secret key");
        assertThat(startupOutput(database, OTHER_KEY)).contains("such as " + original, "restart with the original key");

        String queuedByMistake = addReminder(database, OTHER_KEY);
        assertThat(startupOutput(database, ORIGINAL_KEY)).contains("such as " + queuedByMistake);
    }

    @Test
    @Timeout(120)
    void the_check_of_the_key_does_not_read_large_emails() throws IOException {
        Sql database = Sql.sampleDatabase();
        String compressible = addReminder(database, OTHER_KEY);
        database.execute("""
                update email_outbox set payload = payload || jsonb_build_object('attachment', repeat('a', 100000)), payload_bytes = 100100
                where id = '%s'""".formatted(compressible));
        String neverMeasured = addReminder(database, OTHER_KEY);
        database.execute("""
                update email_outbox set payload_bytes = null, payload = payload || jsonb_build_object(
                    'attachment', (select string_agg(md5(n::text), '') from generate_series(1, 1000) n))
                where id = '%s'""".formatted(neverMeasured));

        assertThat(startupOutput(database, ORIGINAL_KEY)).doesNotContain("secret key");
    }

    @Test
    void with_an_external_database_no_key_is_generated_under_the_working_directory() throws IOException {
        Path relative = Path.of("").toAbsolutePath().relativize(directory);
        assertThat(failedStart(Sql.emptyDatabase(), "--data-dir=" + relative, "--mail-from=studio@mail.example"))
                .contains("BOOKPOST_SECRET_KEY", "absolute");
        assertThat(directory).isEmptyDirectory();
    }

    /** Returns the id of the new email. */
    private static String addReminder(Sql database, String key) {
        String id = UUID.randomUUID().toString();
        String payload = new AesPayloadCipher(key).encrypt("{\"token\": \"secret\"}");
        database.execute("""
                insert into email_outbox (id, kind, version, reference, recipient, locale, payload, due_at, next_attempt_at)
                select '%s', 'test', 1, gen_random_uuid(), 'ann@mail.example', 'en', '%s', later, later
                from cast(now() + '7 days' as timestamptz) later""".formatted(id, payload));
        return id;
    }

    /** Returns the error output of a start that ends at the migration, if not earlier. */
    private static String failedStart(Sql database, String... options) throws IOException {
        try (MockProvider provider = new MockProvider()) {
            List<String> arguments = new ArrayList<>(List.of(
                    "serve",
                    "--smtp-host=127.0.0.1",
                    "--smtp-port=" + provider.port(),
                    "--public-url=http://localhost",
                    "--db-migrate-url=" + database.url().replace("?", "_missing?")));
            arguments.addAll(List.of(options));
            return Cli.on(database.url(), arguments.toArray(String[]::new)).failed(1);
        }
    }

    private String startupOutput(Sql database, String key) throws IOException {
        Process service = Cli.process(
                        "256m",
                        "serve",
                        "--embedded",
                        "--http-port=0",
                        "--data-dir=" + directory,
                        "--secret-key=" + key,
                        "--db-url=" + database.url())
                .start();
        try {
            return startupOutput(service);
        } finally {
            service.destroyForcibly().onExit().join();
        }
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
