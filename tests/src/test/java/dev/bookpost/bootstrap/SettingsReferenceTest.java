package dev.bookpost.bootstrap;

import static org.assertj.core.api.Assertions.assertThat;

import dev.bookpost.bootstrap.settings.Secrets;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Comparator;
import java.util.Locale;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;

/** Generates the table in docs/settings.md from the options, and fails if the page is out of date. */
class SettingsReferenceTest {

    private static final Path PAGE = Path.of("../docs/settings.md");
    private static final String HEADER = "| Setting | Default | Description |\n|---|---|---|\n";

    @Test
    void the_reference_lists_every_setting() throws IOException {
        String page = Files.readString(PAGE);
        String rows = CommandSpec.forAnnotatedObject(new Settings()).options().stream()
                .filter(option -> !option.hidden())
                .sorted(Comparator.comparing(OptionSpec::longestName))
                .map(SettingsReferenceTest::row)
                .collect(Collectors.joining());
        Path generated = Files.writeString(
                Path.of("target/settings.md"), page.substring(0, page.indexOf(HEADER)) + HEADER + rows);
        assertThat(PAGE)
                .as("To update the page: cp tests/target/settings.md docs/")
                .hasSameTextualContentAs(generated);
    }

    private static String row(OptionSpec option) {
        String name = SettingsSource.nameOf(option);
        String value = option.getValue() instanceof Duration duration ? format(duration) : Settings.display(option);
        String description = String.join(" ", option.description()).replace("|", "\\|");
        assertThat(description).as("description of " + name).isNotBlank();
        return "| `%s` | %s | %s%s |\n"
                .formatted(
                        name,
                        value.isEmpty() ? "" : "`" + value + "`",
                        description,
                        Secrets.isSecret(name) ? " **Secret.**" : "");
    }

    private static String format(Duration duration) {
        return duration.equals(Duration.ofDays(duration.toDays()))
                ? duration.toDays() + "d"
                : duration.toString().substring(2).toLowerCase(Locale.ROOT);
    }
}
