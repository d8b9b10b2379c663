package dev.bookpost.tests.timetable;

import static org.assertj.core.api.Assertions.assertThat;

import dev.bookpost.domain.studio.hours.OpeningHours;
import dev.bookpost.tests.install.Shell;
import java.io.IOException;
import java.nio.file.Files;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ManualHoursTest {
    private static final Pattern EXAMPLE =
            Pattern.compile("(?<!Ambiguous ones such as )`((?:오전 )?\\d{1,2}(?:[:시]|am|-\\d{1,2}\\b)[^`]*)`");

    @ParameterizedTest
    @ValueSource(strings = {"bookings.md", "timetable-changes.md"})
    void the_hours_that_the_manual_gives_as_examples_are_accepted(String page) throws IOException {
        List<String> examples = EXAMPLE.matcher(Files.readString(Shell.PROJECT.resolve("docs/booking/" + page)))
                .results()
                .map(example -> example.group(1))
                .toList();

        assertThat(examples)
                .isNotEmpty()
                .allSatisfy(hours -> assertThat(new OpeningHours(Map.of("mon", hours))
                                .text()
                                .get("mon")
                                .split(","))
                        .hasSameSizeAs(hours.split(",")));
    }
}
