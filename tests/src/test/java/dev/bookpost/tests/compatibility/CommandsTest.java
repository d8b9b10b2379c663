package dev.bookpost.tests.compatibility;

import static org.assertj.core.api.Assertions.assertThat;

import dev.bookpost.bootstrap.Main;
import dev.bookpost.tests.install.Shell;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;

class CommandsTest {

    @Test
    void released_commands_flags_and_values_still_exist() throws IOException {
        Released.assertKept("commands.txt", describe("bookpost", new CommandLine(Main.class).getCommandSpec()));
    }

    @Test
    void released_settings_are_still_read_from_the_environment(@TempDir Path directory) throws Exception {
        List<String> settings = Released.lines("settings.txt");
        Map<String, String> environment = settings.stream()
                .map(line -> line.split("=", 2))
                .collect(Collectors.toMap(pair -> pair[0], pair -> pair[1]));
        Files.createFile(directory.resolve("empty.properties"));

        String output = new Shell(directory, environment)
                .run(
                        System.getProperty("java.home") + "/bin/java",
                        "-XX:TieredStopAtLevel=1",
                        "-cp",
                        System.getProperty("java.class.path"),
                        Main.class.getName(),
                        "config")
                .expect(0);

        assertThat(output.lines())
                .containsAll(settings.stream()
                        .map(line -> line.replaceFirst("_PASSWORD=.*", "_PASSWORD=***"))
                        .toList());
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
