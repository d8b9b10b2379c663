package dev.bookpost.bootstrap;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.databind.node.MissingNode;
import dev.bookpost.bootstrap.settings.Secrets;
import dev.bookpost.outbox.MailOutboxBuilder;
import dev.bookpost.outbox.OutboxConsole;
import dev.bookpost.tests.install.Shell;
import java.io.IOException;
import java.lang.reflect.Method;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;

/** Generates the tables in docs/settings.md from the service's options and the starter's metadata, and fails if they are stale. */
class SettingsReferenceTest {

    private static final Path PAGE = Shell.PROJECT.resolve("docs/settings.md");
    private static final String OUTBOX =
            "| Property | Builder method | Variable | Default | Description |\n|---|---|---|---|---|\n";
    private static final String SERVICE = "| Variable | Default | Description |\n|---|---|---|\n";

    /** The flag, method and property of the options that are not about sending. A dash means that there is none. */
    private static final List<List<String>> OTHER_OPTIONS =
            """
            console-user          password       console.user
            console-password      password       console.password
            -                     behindOwnLogin console.role
            -                     behindOwnLogin console.authority
            -                     path           console.path
            console-read-only     readOnly       console.read-only
            console-show-contents showContents   console.show-contents
            console-time-zone     timeZone       console.time-zone
            -                     keepSubjects   keep-subjects
            -                     skipMigrations migrate
            -                     tracing        tracing
            """.lines().map(line -> List.of(line.split(" +"))).toList();

    private final Map<String, OptionSpec> flags = new TreeMap<>();
    private final Map<String, JsonNode> properties = new LinkedHashMap<>();

    @Test
    void the_reference_lists_every_setting() throws IOException {
        CommandSpec.forAnnotatedObject(new Settings()).options().stream()
                .filter(option -> !option.hidden())
                .forEach(option -> flags.put(option.longestName().substring(2), option));
        new JsonMapper()
                .readTree(SameOptionsInAllHostsTest.METADATA.toFile())
                .get("properties")
                .forEach(each -> properties.put(each.get("name").asText().replace("bookpost.outbox.", ""), each));

        // Each row takes its flag and property out of the maps, which leaves those of only one host.
        StringBuilder outbox = new StringBuilder(OUTBOX);
        Stream.concat(SameOptionsInAllHostsTest.OPTIONS.stream(), OTHER_OPTIONS.stream())
                .forEach(names -> outbox.append(outboxRow(names.get(0), names.get(1), names.get(2))));
        List.copyOf(properties.keySet()).forEach(name -> outbox.append(outboxRow("-", "-", name)));
        StringBuilder service = new StringBuilder(SERVICE);
        flags.values()
                .forEach(option -> service.append(
                        row(variable(option), code(defaultOf(option)), String.join(" ", option.description()))));

        String page = withTable(withTable(Files.readString(PAGE), OUTBOX, outbox), SERVICE, service);
        assertThat(PAGE)
                .as("To update the page: cp tests/system/target/settings.md docs/")
                .hasSameTextualContentAs(Files.writeString(Path.of("target/settings.md"), page));
    }

    @Test
    void the_page_names_every_method_of_the_builders_and_the_table_no_other() throws IOException {
        List<String> methods = Stream.of(MailOutboxBuilder.class, OutboxConsole.Builder.class)
                .flatMap(type -> Stream.of(type.getMethods()).filter(method -> method.getReturnType() == type))
                .map(Method::getName)
                .filter(name -> !name.matches("namingSpringProperties|sendsFor")) // only the starter calls them
                .toList();

        assertThat(OTHER_OPTIONS).allMatch(names -> methods.contains(names.get(1)));
        assertThat(Files.readString(PAGE))
                .contains(methods.stream().map(SettingsReferenceTest::code).toList());
    }

    @Test
    void pages_that_library_users_share_with_the_service_name_no_variables() throws IOException {
        String shared = "bounces databases failover operations operating/console operating/delivery using/capture"
                + " using/mysql using/providers";
        for (String name : shared.split(" ", -1)) {
            assertThat(Files.readAllLines(PAGE.resolveSibling(name + ".md")))
                    .as(name)
                    .noneMatch(line -> line.contains("BOOKPOST_"));
        }
    }

    private String outboxRow(String flag, String method, String name) {
        OptionSpec option = flag.equals("-") ? null : requireNonNull(flags.remove(flag), flag);
        JsonNode property = name.startsWith("spring.") ? MissingNode.getInstance() : properties.remove(name);
        String value = property.path("defaultValue").asText();
        String inService = option == null ? "" : defaultOf(option);
        String defaults = inService.isEmpty() || inService.equalsIgnoreCase(value)
                ? code(value)
                : (code(value) + " (service: " + code(inService) + ")").strip();
        String description = property.isMissingNode()
                ? String.join(" ", option.description())
                : property.get("description").asText();
        return row(
                code(name),
                code(method),
                option == null ? "" : variable(option),
                defaults,
                description.replace(" It is a secret.", ""));
    }

    private static String withTable(String page, String header, CharSequence table) {
        int start = page.indexOf("\n" + header) + 1;
        int end = page.indexOf("\n\n", start);
        return page.substring(0, start) + table + (end < 0 ? "" : page.substring(end + 1));
    }

    private static String row(String... cells) {
        assertThat(cells[cells.length - 1]).as("description of " + cells[0]).isNotBlank();
        return "| " + String.join(" | ", cells) + " |\n";
    }

    private static String code(String text) {
        return text.isEmpty() || text.equals("-") ? "" : "`" + text + "`";
    }

    private static String variable(OptionSpec option) {
        String name = SettingsSource.nameOf(option);
        return code(Secrets.isSecret(name) ? name + "[_FILE]" : name);
    }

    private static String defaultOf(OptionSpec option) {
        if (!(option.getValue() instanceof Duration duration)) {
            return Settings.display(option);
        }
        return duration.equals(Duration.ofDays(duration.toDays()))
                ? duration.toDays() + "d"
                : duration.toString().substring(2).toLowerCase(Locale.ROOT);
    }
}
