package dev.bookpost.tests.install;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs the package's {@code /usr/bin/bookpost} as an ordinary user, and prints the command that it would start. */
class DebianWrapperTest {

    @TempDir
    private Path folder;

    @BeforeEach
    void install() throws IOException {
        String wrapper = Files.readString(Shell.PROJECT.resolve("packaging/deb/bookpost"))
                .replace("/usr/lib/bookpost/bin/bookpost", "echo started")
                .replace("/etc/bookpost/", folder + "/");
        Files.setPosixFilePermissions(folder, PosixFilePermissions.fromString("rwxr-xr-x"));
        create("bookpost", wrapper, "r--r--r--");
        create("own settings", "", "r--r--r--");
        create("bookpost.properties", "BOOKPOST_SMTP_PASSWORD=secret", "---------");
    }

    @Test
    void a_settings_file_of_its_own_needs_no_access_to_the_services() throws Exception {
        assertThat(run("bounces", "read", "--config", "own settings").expect(0))
                .isEqualTo("started bounces read --config own settings\n");
        assertThat(run("--config=own settings", "outbox", "stats").expect(0)).startsWith("started");
    }

    @Test
    void a_mail_server_is_asked_to_retry_while_the_settings_are_unreadable() throws Exception {
        assertThat(run("bounces", "read").expect(75)).contains("bookpost.properties", "bounces.md");
        assertThat(run("bounces", "read", "--config", "missing").expect(75)).contains("Cannot read missing");
    }

    @Test
    void other_commands_ask_for_sudo() throws Exception {
        assertThat(run("outbox", "stats").expect(1)).contains("sudo");
    }

    private void create(String name, String text, String permissions) throws IOException {
        Path file = Files.writeString(folder.resolve(name), text);
        Files.setPosixFilePermissions(file, PosixFilePermissions.fromString(permissions));
    }

    private Shell.Result run(String... arguments) throws IOException, InterruptedException {
        List<String> command = new ArrayList<>();
        if (System.getProperty("user.name").equals("root")) {
            command.addAll(List.of("setpriv", "--reuid=65534", "--regid=65534", "--clear-groups"));
        }
        command.addAll(List.of("sh", "bookpost"));
        command.addAll(List.of(arguments));
        return new Shell(folder, Map.of()).run(command.toArray(String[]::new));
    }
}
