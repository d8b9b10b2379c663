package dev.bookpost.tests.compatibility;

import static org.assertj.core.api.Assertions.assertThat;

import dev.bookpost.bootstrap.Cli;
import dev.bookpost.bootstrap.Main;
import dev.bookpost.bootstrap.Settings;
import dev.bookpost.tests.install.Shell;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyPairGenerator;
import java.security.KeyStore;
import java.util.ArrayList;
import java.util.Base64;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javax.net.ssl.TrustManagerFactory;
import javax.net.ssl.X509TrustManager;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;

@Tag("slow")
class CommandsTest {

    @Test
    void released_commands_flags_and_values_still_exist() throws IOException {
        Released.assertKept("commands.txt", describe("bookpost", new CommandLine(Main.class).getCommandSpec()));
    }

    @Test
    void released_settings_are_still_read_from_the_environment(@TempDir Path directory) throws Exception {
        Map<String, String> environment = Released.lines("settings.txt").stream()
                .map(line -> line.split("=", 2))
                .collect(Collectors.toMap(pair -> pair[0], pair -> pair[1]));
        Files.createFile(directory.resolve("empty.properties"));
        Files.writeString(directory.resolve("ca.pem"), pem("CERTIFICATE", anyCertificate()));
        byte[] key = KeyPairGenerator.getInstance("Ed25519")
                .generateKeyPair()
                .getPrivate()
                .getEncoded();
        Files.writeString(directory.resolve("dkim.pem"), pem("PRIVATE KEY", key));

        List<String> printed = new Shell(directory, environment)
                .run(Cli.process("256m", "config").command().toArray(String[]::new))
                .expect(0)
                .lines()
                .filter(line -> line.matches("BOOKPOST_\\w+=.*"))
                .toList();

        List<String> secrets = printed.stream()
                .filter(line -> line.endsWith("=***"))
                .map(line -> line.replace("=***", ""))
                .toList();
        Released.assertKept("secret-settings.txt", secrets);
        Released.assertKept(
                "settings.txt",
                Stream.concat(
                                printed.stream()
                                        .filter(line -> !line.endsWith("=***"))
                                        .map(line -> line.replace(" (credentials and parameters hidden)", "")),
                                secrets.stream().map(name -> name + "=" + environment.get(name)))
                        .toList());
    }

    /** They cannot be in {@code settings.txt}, because they exclude the operator's account there. */
    @Test
    void the_consoles_settings_are_still_read_from_the_environment() {
        Map<String, String> environment = Map.of(
                "BOOKPOST_CONSOLE_PASSWORD", "correct horse battery",
                "BOOKPOST_CONSOLE_READ_ONLY", "true",
                "BOOKPOST_CONSOLE_SHOW_CONTENTS", "true",
                "BOOKPOST_CONSOLE_TIME_ZONE", "Asia/Seoul",
                "BOOKPOST_CONSOLE_USER", "support");
        String printed = Cli.run(environment, "config", "--embedded").out();
        environment.forEach((name, value) ->
                assertThat(printed).contains(name + "=" + (name.endsWith("PASSWORD") ? "***" : value)));
    }

    /** It cannot be in {@code settings.txt}, because it contradicts {@code BOOKPOST_OUTBOX_COUNT_ALL_FAILURES} there. */
    @Test
    void the_time_to_retry_is_still_read_from_the_environment() {
        String printed = Cli.run(Map.of("BOOKPOST_OUTBOX_RETRY_FOR", "3d"), "config", "--embedded")
                .out();

        assertThat(printed).contains("BOOKPOST_OUTBOX_RETRY_FOR=PT72H");
    }

    private static byte[] anyCertificate() throws GeneralSecurityException {
        TrustManagerFactory trust = TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
        trust.init((KeyStore) null);
        return ((X509TrustManager) trust.getTrustManagers()[0]).getAcceptedIssuers()[0].getEncoded();
    }

    private static String pem(String label, byte[] content) {
        return "-----BEGIN %1$s-----\n%2$s\n-----END %1$s-----\n"
                .formatted(label, Base64.getMimeEncoder().encodeToString(content));
    }

    @Test
    void released_settings_and_flags_keep_their_defaults() throws IOException {
        Stream<String> settings = CommandSpec.forAnnotatedObject(new Settings()).options().stream()
                .map(option -> option.longestName() + "=" + text(option.getValue()));
        Released.assertKept(
                "service-defaults.txt",
                Stream.concat(settings, flagDefaults("bookpost", new CommandLine(Main.class).getCommandSpec()))
                        .toList());
    }

    private static String text(Object value) {
        return value instanceof Collection<?> items
                ? items.stream().map(String::valueOf).collect(Collectors.joining(","))
                : Objects.toString(value, "");
    }

    private static Stream<String> flagDefaults(String name, CommandSpec command) {
        return Stream.concat(
                command.options().stream()
                        .filter(option -> option.defaultValue() != null && !option.inherited())
                        .map(option -> name + " " + option.longestName() + "=" + option.defaultValue()),
                command.subcommands().entrySet().stream()
                        .flatMap(entry -> flagDefaults(
                                name + " " + entry.getKey(), entry.getValue().getCommandSpec())));
    }

    private static List<String> describe(String name, CommandSpec command) {
        List<String> entries = new ArrayList<>(List.of(name));
        command.positionalParameters()
                .forEach(parameter ->
                        entries.add(name + " argument " + parameter.index().min()));
        for (OptionSpec option : command.options()) {
            for (String flag : option.names()) {
                entries.add(name + " " + flag + (option.arity().min() == 0 ? "" : " VALUE"));
                if (option.completionCandidates() != null) {
                    option.completionCandidates().forEach(value -> entries.add(name + " " + flag + "=" + value));
                }
            }
        }
        command.subcommands()
                .forEach(
                        (word, subcommand) -> entries.addAll(describe(name + " " + word, subcommand.getCommandSpec())));
        return entries;
    }
}
