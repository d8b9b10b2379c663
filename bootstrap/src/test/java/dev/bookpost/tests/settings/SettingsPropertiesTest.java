package dev.bookpost.tests.settings;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.bookpost.bootstrap.settings.DatabaseUrl;
import dev.bookpost.bootstrap.settings.Durations;
import dev.bookpost.bootstrap.settings.SettingsFile;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.StringReader;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Properties;
import java.util.Random;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import picocli.CommandLine.TypeConversionException;

/** Property tests with a fixed seed. Try others with {@code -Dseed=N}. */
class SettingsPropertiesTest {

    private static final int CASES = 2_000;
    private static final String NAME = "BOOKPOST_SMTP_PASSWORD";
    private static final String CHARACTERS = "abntu019 \\$={}:#!@/?&%+,;`'\"é한";

    private final Random random = new Random(Long.getLong("seed", 1));

    private String text(String alphabet) {
        return random.ints(random.nextInt(1, 20), 0, alphabet.length())
                .mapToObj(i -> alphabet.substring(i, i + 1))
                .collect(Collectors.joining());
    }

    private static String read(String text) {
        SettingsFile file = SettingsFile.parse("test", text);
        assertThat(file.errors()).as(text).isEmpty();
        return file.entries().get(NAME).value();
    }

    @Test
    void what_java_writes_as_properties_is_read_back() throws IOException {
        for (int i = 0; i < CASES; i++) {
            String value = text(CHARACTERS).strip().replaceFirst("^['\"]", "x");
            Properties properties = new Properties();
            properties.setProperty(NAME, value);
            ByteArrayOutputStream file = new ByteArrayOutputStream();
            properties.store(file, text(CHARACTERS));
            assertThat(read(file.toString(StandardCharsets.ISO_8859_1))).isEqualTo(value);
        }
    }

    @Test
    void what_is_quoted_for_a_shell_is_read_back() {
        for (int i = 0; i < CASES; i++) {
            String value = text(CHARACTERS);
            assertThat(read("export " + NAME + "=\"" + value.replaceAll("[\"\\\\$`]", "\\\\$0") + "\"\n"))
                    .isEqualTo(value);
            String literal = value.replace("'", "");
            assertThat(read(NAME + "='" + literal + "'\r\n")).isEqualTo(literal);
        }
    }

    @Test
    void any_unquoted_text_means_what_it_means_to_java_or_its_line_is_named() throws IOException {
        for (int i = 0; i < CASES; i++) {
            String text = NAME + "=x" + text(CHARACTERS + "\\\\\n\t");
            SettingsFile file = SettingsFile.parse("test", text);
            assertThat(file.errors()).allMatch(error -> error.startsWith("test, line 1:"));
            if (file.errors().isEmpty() && file.warnings().isEmpty()) {
                Properties properties = new Properties();
                properties.load(new StringReader(text));
                assertThat(read(text))
                        .as(text)
                        .isEqualTo(properties.getProperty(NAME).strip());
            }
        }
    }

    @Test
    void durations_mean_the_same_in_every_notation() {
        for (int i = 0; i < CASES; i++) {
            Duration duration = Duration.ofSeconds(random.nextInt(10_000_000));
            String parts = "%dd %d hours %dm%dS"
                    .formatted(
                            duration.toDays(),
                            duration.toHoursPart(),
                            duration.toMinutesPart(),
                            duration.toSecondsPart());
            assertThat(Stream.of(parts, duration.toString(), duration.toMillis() + "ms")
                            .map(Durations::parse))
                    .containsOnly(duration);
            assertThatThrownBy(() -> Durations.parse(parts + text("019.,-")))
                    .isInstanceOf(TypeConversionException.class);
        }
    }

    @Test
    void any_password_is_taken_out_of_a_database_url() {
        for (int i = 0; i < CASES; i++) {
            String password = text(CHARACTERS);
            String encoded = URLEncoder.encode(password, StandardCharsets.UTF_8);
            assertPassword("jdbc:postgresql://a:5432,[::1]/db?password=" + encoded + "&sslmode=require", password);
            assertPassword(
                    "postgres://ann:" + encoded.replace("+", "%20") + "@a:5432,[::1]/db?sslmode=require", password);
            String unencoded = text("abc123@/#:+$!&=");
            assertPassword("postgresql://ann@studio:" + unencoded + "@a:5432,[::1]/db?sslmode=require", unencoded);
        }
    }

    private static void assertPassword(String text, String password) {
        DatabaseUrl url = DatabaseUrl.parse(text).orElseThrow(() -> new AssertionError(text));
        assertThat(url.credentials()).as(text).containsEntry("password", password);
        assertThat(url.jdbcUrl()).as(text).isEqualTo("jdbc:postgresql://a:5432,[::1]/db?sslmode=require");
    }
}
