package dev.bookpost.tests.upgrade;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.bookpost.bootstrap.Cli;
import dev.bookpost.tests.Eventually;
import dev.bookpost.tests.jdbc.Sql;
import dev.bookpost.tests.jdbc.TestService;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Each file is what {@code bookpost backup} of a released version wrote for its {@link ReleasedDatabase}. */
@Tag("slow")
class ReleasedBackupTest {

    private static final String SET_ASIDE_NOW =
            "select email_outbox.id from email_outbox, outbox_control where set_aside_at = restored_at and expires_at is null";

    @TempDir
    Path folder;

    @ParameterizedTest
    @CsvSource({
        "FORMAT_3, format-3-backup.gz",
        "FORMAT_4, format-4-backup.gz",
        "FORMAT_5, format-5-backup.gz",
        "FORMAT_6, format-6-backup.gz",
        "FORMAT_7, format-7-backup.gz",
        "FORMAT_8, format-8-backup.gz",
        "FORMAT_9, format-9-backup.gz",
        "FORMAT_10, format-10-backup.gz",
        "FORMAT_11, format-11-backup.gz",
        "FORMAT_12, format-12-backup.gz"
    })
    void a_released_backup_restores_to_the_same_data_as_an_upgrade(ReleasedDatabase release, String file)
            throws IOException {
        Path backup = folder.resolve(file);
        try (InputStream original = ReleasedDatabase.class.getResourceAsStream("/formats/" + file)) {
            Files.copy(original, backup);
        }
        Sql upgraded = release.loadUnshifted();
        // A restore deliberately changes the tables and the column that are left out here.
        List<String> queries = upgraded.column("""
                select format('select row(%s) from %I', string_agg(quote_ident(column_name), ', '), table_name)
                from information_schema.columns join pg_tables on (schemaname, tablename) = (table_schema, table_name)
                where table_schema = 'public'
                    and table_name !~ '^(flyway_.*|email_outbox|outbox_control|outbox_dispatcher|outbox_provider|member_token)$'
                    and table_name not in ('api_token', 'studio_event', 'event_webhook')
                    and (table_name, column_name) <> ('booking', 'hold_until')
                group by table_name""");
        Cli.on(upgraded.url(), "migrate").succeeded();

        Sql restored = Sql.emptyDatabase();
        assertThat(Cli.on(restored.url(), "restore", backup.toString()).succeeded())
                .contains("paused");

        assertThat(queries).hasSizeGreaterThan(10);
        queries.add("select (id, seq, kind, recipient, bulk, payload, dead, reason, log) from email_outbox");
        queries.add("select digest from member_token where purpose = 'UNSUBSCRIBE'");
        for (String query : queries) {
            assertThat(restored.column(query)).as(query).containsExactlyInAnyOrderElementsOf(upgraded.column(query));
        }
        if (release == ReleasedDatabase.FORMAT_11) {
            assertThat(restored.column("select id from email_outbox where dead and set_aside_at is not null"))
                    .hasSize(4)
                    .hasSameElementsAs(
                            ReleasedLosses.idsOf(release.expectations().findParents("setAside")));
        }
        Cli.recordRestore(restored.url());
        assertThat(restored.count("booking where hold_until < least(now(), starts_at)"))
                .as("open requests have their time again")
                .isZero();
        if (release.includes(ReleasedDatabase.FORMAT_8)) {
            assertTokensEndAndEventsContinue(restored, upgraded);
        }
        if (release == ReleasedDatabase.FORMAT_9) { // The comparison would also pass if both had lost these rows.
            assertThat(restored.count("email_kept where payload is not null")).isEqualTo(17);
            assertThat(restored.count("email_copy")).isEqualTo(7);
        }
        if (release == ReleasedDatabase.FORMAT_10) {
            assertAdditionsOfFormat10(restored);
        }
        if (release == ReleasedDatabase.FORMAT_12) {
            assertAdditionsOfFormat12(restored);
        }
        assertServiceSends(release, restored);
    }

    private static void assertServiceSends(ReleasedDatabase release, Sql restored) throws IOException {
        String recipient = switch (release) {
            case FORMAT_11 -> "kim@example.test";
            case FORMAT_12 -> "ned@example.test";
            default -> "shop@example.test";
        };
        String key = release.expectations().path("secretKey").asText();
        // The dates in the file are fixed. This email has no expiry, so it is sent in any year.
        try (TestService service = new TestService(restored.url(), 4, settings -> settings.secretKey = key)) {
            for (String id : restored.column(SET_ASIDE_NOW + " and recipient = '" + recipient + "'")) {
                service.operator().post("/api/outbox/" + id + "/requeue", "").expect(200);
            }
            service.operator().post("/api/outbox/resume", "").expect(200);
            Eventually.until(() -> service.recipients().contains(recipient));
            assertThat(service.invite("new@example.test")).isEqualTo(201);
            assertThat(restored.column("select seq from email")).doesNotHaveDuplicates();
        }
    }

    private static void assertAdditionsOfFormat10(Sql restored) throws IOException {
        JsonNode expected = ReleasedDatabase.FORMAT_10.expectations();
        JsonNode losses = expected.path("losses");

        assertThat(restored.column("select id from email_history where dismissed_at is not null"))
                .hasSize(5)
                .hasSameElementsAs(ReleasedLosses.idsOf(losses.findParents("dismissed")));
        assertThat(restored.column("select explanation from email_bounce where explanation is not null"))
                .containsExactlyInAnyOrderElementsOf(losses.findValuesAsText("explanation"));
        assertThat(restored.column("select copy_id from email_copy"))
                .containsAll(ReleasedLosses.idsOf(losses.findParents("copyOf")));
        assertThat(restored.column("select id from member where claimed"))
                .containsAll(expected.path("claims").findValuesAsText("id"));
    }

    private static void assertTokensEndAndEventsContinue(Sql restored, Sql upgraded) {
        assertThat(restored.count("api_token")).isZero();

        String events = "select studio_event from studio_event order by seq";
        List<String> restoredEvents = restored.column(events);
        assertThat(restoredEvents.subList(0, restoredEvents.size() - 1)).isEqualTo(upgraded.column(events));
        assertThat(restoredEvents.getLast()).contains("STUDIO_UPDATED");

        String cursor = "select (cursor_position, cursor_event_id) from event_webhook";
        assertThat(restored.value(cursor)).isEqualTo(upgraded.value(cursor));
    }

    private static void assertAdditionsOfFormat12(Sql restored) throws IOException {
        JsonNode emails = ReleasedDatabase.FORMAT_12.expectations().path("emails");
        assertThat(restored.column("select provider_id from email_delivery where provider_id is not null"))
                .containsExactlyInAnyOrderElementsOf(emails.findValuesAsText("providerId"));
        assertThat(restored.column("select email_id from email_bounce where listed"))
                .hasSameElementsAs(ReleasedLosses.idsOf(emails.findParents("listed")));
    }
}
