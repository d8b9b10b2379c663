package dev.bookpost.tests.settings;

import static org.assertj.core.api.Assertions.assertThat;

import dev.bookpost.bootstrap.Cli;
import dev.bookpost.bootstrap.Settings;
import dev.bookpost.db.schema.Scripts;
import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("slow")
class SettingsTest {

    @TempDir
    Path directory;

    private String file(String text) throws IOException {
        return Files.writeString(Files.createTempFile(directory, "settings", ".conf"), text)
                .toString();
    }

    @ParameterizedTest
    @ValueSource(strings = {"pa$$word", "a${b}c", "${sys:user.name}", "@@home", " spaces ", "tcp://x", "\"a\\b\""})
    void values_are_verbatim(String password) throws IOException {
        assertThat(Cli.settings(Map.of("BOOKPOST_SMTP_PASSWORD", password)).smtpPassword)
                .isEqualTo(password);
        assertThat(Cli.settings(Map.of(), "--smtp-password", password).smtpPassword)
                .isEqualTo(password);
        assertThat(Cli.settings(Map.of("BOOKPOST_DB_PASSWORD_FILE", file(password + "\r\n"))).dbPassword)
                .isEqualTo(password);
    }

    @Test
    void config_prints_the_wait_for_the_final_reply_that_is_in_effect() throws IOException {
        String defaults = Cli.run("config", "--embedded").succeeded();
        Cli again = Cli.run("config", "--config", file(defaults));
        Cli deadlineOnly = Cli.run("config", "--embedded", "--outbox-send-deadline=20s");

        assertThat(again.succeeded()).contains("BOOKPOST_OUTBOX_FINAL_REPLY_TIMEOUT=PT10M\n");
        assertThat(again.err()).doesNotContain("final reply");
        assertThat(deadlineOnly.succeeded()).contains("BOOKPOST_OUTBOX_FINAL_REPLY_TIMEOUT=PT0S\n");
        assertThat(deadlineOnly.err()).contains("also limits the wait for the final reply");
    }

    @Test
    void a_host_name_that_starts_with_127_gets_no_unencrypted_password() {
        Cli config = Cli.run(
                "config",
                "--embedded",
                "--smtp-host=127.example.com",
                "--smtp-security=none",
                "--smtp-user=a",
                "--smtp-password=b");

        assertThat(config.failed(1)).contains("clear text");
    }

    @Test
    void a_flag_does_not_invert_its_environment_variable() {
        Map<String, String> environment = Map.of(
                "BOOKPOST_EMBEDDED", "true", "BOOKPOST_METRICS", "true", "BOOKPOST_OUTBOX_COUNT_ALL_FAILURES", "true");
        assertThat(Cli.run(environment, "config", "--embedded", "--metrics", "--outbox-count-all-failures")
                        .succeeded())
                .contains("EMBEDDED=true", "METRICS=true", "COUNT_ALL_FAILURES=true");
    }

    @Test
    void only_settings_are_read_from_the_environment() {
        Map<String, String> environment =
                Map.of("BOOKPOST_VERSION", "1", "BOOKPOST_HELP", "true", "BOOKPOST_DB_USER", "a$$b ${c}");
        assertThat(Cli.run(environment, "config", "--embedded").succeeded()).contains("BOOKPOST_DB_USER=a$$b ${c}\n");
    }

    @ParameterizedTest
    @ValueSource(strings = {"UTF-8", "UTF-16LE", "UTF-16BE"})
    void a_file_is_read_as_people_write_it(Charset charset) throws IOException {
        String text = """
                \uFEFFBOOKPOST_HTTP_PORT = 81
                export BOOKPOST_SMTP_HOST=mail.example # the provider
                bookpost_smtp_user='CORP\\user'
                bookpost.smtp-password="pa$$ \\"암호\\"" # quoted
                BOOKPOST_OUTBOX_LEASE: 90s
                BOOKPOST_REQUIRE_CONFIRMED_EMAIL=no
                BOOKPOST_ROLES=http, \\
                    publisher
                """;
        Path file = Files.write(
                directory.resolve("settings"), text.replace("\n", "\r\n").getBytes(charset));
        Settings settings = Cli.settings(Map.of("BOOKPOST_CONFIG", file.toString()));
        assertThat(settings)
                .extracting("httpPort", "smtpHost", "smtpUser", "smtpPassword", "outboxLease", "requireConfirmedEmail")
                .containsExactly(81, "mail.example", "CORP\\user", "pa$$ \"암호\"", Duration.ofSeconds(90), false);
        assertThat(settings.roles).containsExactly(Settings.ProcessRole.HTTP, Settings.ProcessRole.PUBLISHER);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "SMTP_USER=CORP\\user",
                "SMTP_USER=CORP\\nancy",
                "SMTP_PASSWORD=hunter2\\",
                "HTTP_PORT=eighty",
                "OUTBOX_LEASE=60",
                "ROLES=http; dispatcher",
                "EMBEDDED=maybe",
                "SMTP_PASSWORD_FILE=no-such-file"
            })
    void an_error_names_its_line(String line) throws IOException {
        String file = file("# Settings\nBOOKPOST_" + line + "\nBOOKPOST_OUTBOX_BATCH=5\n");
        assertThat(Cli.run("config", "--config", file).failed(2))
                .contains(file + ", line 2: BOOKPOST_")
                .doesNotContain("hunter2");
    }

    @Test
    void no_line_is_ignored_silently() throws IOException {
        String file = file("hunter2\nBOOKPOST_HTTP_PROT=1\nBOOKPOST_DB_USER=a # b\nBOOKPOST_DB_USER=c\n");
        assertThat(Cli.run("config", "--embedded", "--config", file).err())
                .contains("line 1:", "line 2:", "line 3:", "line 4:")
                .doesNotContain("hunter2");
    }

    @Test
    void secrets_are_never_printed() throws IOException {
        Map<String, String> secrets = Map.of(
                "BOOKPOST_DB_URL_FILE",
                file("postgres://ann:hunter2@db.example/studio?sslpassword=hunter2"),
                "BOOKPOST_DB_MIGRATE_URL",
                "host=db.example password='hunter2'",
                "BOOKPOST_SECRET_KEY",
                "hunter2");
        Cli config = Cli.run(secrets, "config");
        assertThat(config.out() + config.failed(1))
                .contains("db.example/studio", "at least 32", "MIGRATE_URL must")
                .doesNotContain("hunter2");
        assertThat(Cli.run("config", "--smtp-pasword", "hunter2").failed(2))
                .contains("pasword")
                .doesNotContain("hunter2");
        assertThat(Cli.run("config", "--db-user", "--db-password=hunter2").failed(2))
                .doesNotContain("hunter2");
        assertThat(Cli.run("confg", "--db-password", "hunter2").failed(2))
                .contains("confg")
                .doesNotContain("hunter2");
        assertThat(Cli.run(secrets, "serve", "--help").succeeded())
                .contains("STARTTLS")
                .doesNotContain("hunter2", "${");
    }

    @Test
    void a_secret_file_overrides_the_settings_file_but_conflicts_with_a_variable() throws IOException {
        String secret = file("from the secret file");
        Map<String, String> layered =
                Map.of("BOOKPOST_DB_PASSWORD_FILE", secret, "BOOKPOST_CONFIG", file("BOOKPOST_DB_PASSWORD=other"));
        assertThat(Cli.settings(layered).dbPassword).isEqualTo("from the secret file");
        Map<String, String> both = Map.of("BOOKPOST_DB_PASSWORD_FILE", secret, "BOOKPOST_DB_PASSWORD", "other");
        assertThat(Cli.run(both, "outbox", "stats").failed(2)).contains("also set");
    }

    @Test
    void every_setting_of_version_0_1_is_known_except_the_templates() {
        List<String> names =
                Scripts.read("formats/format-1-settings.txt").lines().toList();
        Map<String, String> environment = new HashMap<>();
        names.forEach(name -> environment.put(name, ""));
        environment.remove("BOOKPOST_MAIL_TEMPLATES");
        environment.putAll(Map.of(
                "BOOKPOST_HISTORY_RETENTION",
                "PT0S",
                "BOOKPOST_PUBLIC_URL",
                "https://studio.example/",
                "BOOKPOST_METRICS",
                "true",
                "BOOKPOST_CORS_ORIGINS",
                "https://a.example, https://b.example"));
        Cli config = Cli.run(environment, "config", "--embedded");
        assertThat(config.succeeded()).contains("=https://a.example,https://b.example\n", "BOOKPOST_METRICS=true");
        assertThat(config.err()).doesNotContain("not a Bookpost setting");
    }
}
