package dev.bookpost.tests.compatibility;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.json.JsonMapper;
import dev.bookpost.bootstrap.Cli;
import dev.bookpost.tests.Client;
import dev.bookpost.tests.booking.TestStudio;
import dev.bookpost.tests.jdbc.Sql;
import dev.bookpost.tests.upgrade.ReleasedDatabase;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What scripts and spreadsheets read. */
@Tag("slow")
class OutputFormatsTest {

    private static final String BOUNCE = """
            From: mailer-daemon@mail.example
            Content-Type: multipart/report; report-type=delivery-status; boundary=part

            --part
            Content-Type: message/delivery-status

            Reporting-MTA: dns; mail.example

            Final-Recipient: rfc822; gone@mail.example
            Action: failed
            Status: 5.1.1

            --part--
            """;

    private final List<String> entries = new ArrayList<>();

    @Test
    void released_json_fields_keep_their_names_and_types(@TempDir Path directory) throws IOException {
        Sql database = ReleasedDatabase.FORMAT_3.load();
        // Fields without a value are left out, so each needs one.
        database.execute("""
                update outbox_control set paused_since = now();
                update outbox_dispatcher set seen_at = now(), relay_state = 'REACHABLE', exact_state = 'REACHABLE',
                    last_error = 'Connection refused'""");
        Cli.on(database.url(), "migrate").succeeded();

        addJson(database, "outbox stats");
        addJson(database, "outbox list", "--limit=100");
        addJson(database, "outbox suppressions");
        for (int seq : List.of(16, 21, 51)) { // dead, in a group, and from outbox_enqueue
            addJson(database, "outbox show", database.value("select id from email where seq = " + seq));
        }
        addJson(database, "outbox show", database.value("select email_id from email_bounce"));
        addJson(
                database,
                "bounces read",
                Files.writeString(directory.resolve("bounce.eml"), BOUNCE).toString());

        Released.assertKept("json-output.txt", entries);
        assertThat(Released.lines("commands.txt"))
                .filteredOn(line -> line.endsWith(" --json"))
                .as("released commands that print JSON")
                .isNotEmpty()
                .allMatch(command -> entries.stream().anyMatch(entry -> entry.startsWith(command)));
    }

    private void addJson(Sql database, String command, String... arguments) throws IOException {
        String[] words = Stream.concat(Stream.of((command + " --json").split(" ")), Stream.of(arguments))
                .toArray(String[]::new);
        String output = Cli.on(database.url(), words).succeeded();
        addFields("bookpost " + command + " --json $", new JsonMapper().readTree(output));
    }

    private void addFields(String path, JsonNode node) {
        entries.add(path + " " + node.getNodeType().name().toLowerCase(Locale.ROOT));
        if (node.isArray()) {
            node.forEach(item -> addFields(path + "[]", item));
        } else {
            node.forEachEntry((name, value) -> addFields(path + "." + name, value));
        }
    }

    @Test
    void released_csv_columns_keep_their_headings_and_positions() throws IOException {
        try (TestStudio studio = new TestStudio("released_csv")) {
            Client operator = studio.operator.client();
            for (String language : List.of("en", "ko")) {
                operator.send("PATCH", "/api/members/me", "{'locale': '" + language + "'}")
                        .expect(200);
                for (String list : List.of("/api/members", "/api/bookings", "/studio/members", "/studio/bookings")) {
                    String csv = Client.send(operator.request(list + "/export").header("Accept-Language", language))
                            .expect(200)
                            .response()
                            .body();
                    assertThat(csv).as("Excel needs the byte order mark").startsWith("\ufeff");
                    String[] headings = csv.substring(1, csv.indexOf("\r\n")).split(",", -1);
                    for (int i = 0; i < headings.length; i++) {
                        entries.add("%s/export %s %02d %s".formatted(list, language, i + 1, headings[i]));
                    }
                }
            }
        }
        Released.assertKept("csv-columns.txt", entries);
    }
}
