package dev.bookpost.tests.upgrade;

import static dev.bookpost.tests.upgrade.ReleasedLosses.idsOf;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.bookpost.tests.Eventually;
import dev.bookpost.tests.jdbc.Sql;
import dev.bookpost.tests.resend.LossConsole;
import java.io.IOException;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.simplejavamail.api.email.AttachmentResource;

/**
 * What must hold for each outbox since format 11, in the service or the library. A release wrote it from empty, and was stopped cleanly.
 * Its JSON file describes each email with its {@code state}, the text that it {@code mentions}, and these fields:
 *
 * <ul>
 *   <li>{@code queued}: a process sends it.
 *   <li>{@code setAside}: it is dead as restored from a backup.
 * </ul>
 */
abstract class ReleasedOutboxContract {

    Sql database;
    JsonNode emails;

    @AutoClose
    ReleasedHost host;

    /** Returns the URL of a new database with the released tables. */
    abstract String load() throws IOException, SQLException;

    abstract JsonNode expectedEmails() throws IOException;

    abstract ReleasedHost start() throws IOException;

    @BeforeEach
    void loadDatabase() throws IOException, SQLException {
        database = new Sql(load());
        emails = expectedEmails();
    }

    @Test
    void a_process_sends_exactly_the_queued_emails_and_announces_no_restore() throws IOException {
        startAndSendQueue();

        assertThat(emails).hasSizeGreaterThan(15).allSatisfy(email -> {
            String state = email.has("queued") ? "SENT" : email.path("state").asText();
            assertThat(idsIn("'" + state + "'")).contains(email.path("id").asText());
        });
        assertThat(listed("state=DEAD&reason=RESTORED")).hasSameElementsAs(idsOf(emails.findParents("setAside")));
        host.close();
        assertSentExactly(having("queued"));
        assertThat(host.alerts()).noneMatch(alert -> alert.contains("was restored"));
    }

    @Test
    void the_restore_statement_sets_the_queued_emails_aside_too() throws IOException {
        database.execute("update " + tablePrefix() + "control set restored = true");

        assertRestoreIsRecognised();
    }

    /** For the dumps. A copy of an H2 file leaves no sign in the heartbeats. */
    void assertDumpOfRunningOutboxIsRecognised() throws IOException {
        String table = tablePrefix() + "dispatcher";
        database.execute("update " + table + " set relay_state = 'REACHABLE'");
        if (database.url().startsWith("jdbc:postgresql:")) {
            database.execute("update " + table + " set exact_state = 'REACHABLE'");
            // On a new server, the table can get the same OID as it had.
            database.execute("update " + table + " set table_oid = 1 where table_oid = tableoid");
        }

        assertRestoreIsRecognised();
    }

    private void assertRestoreIsRecognised() throws IOException {
        host = start();

        Eventually.until(() -> host.alerts().stream().anyMatch(alert -> alert.contains("was restored")));
        List<JsonNode> setAside = new ArrayList<>(having("queued"));
        setAside.addAll(emails.findParents("setAside"));
        assertThat(listed("state=DEAD&reason=RESTORED")).hasSameElementsAs(idsOf(setAside));
        host.close();
        assertThat(host.sent()).isEmpty();
    }

    void startAndSendQueue() throws IOException {
        host = start();
        awaitQueue();
    }

    /** Waits until only the emails for a later date are left. */
    void awaitQueue() {
        List<String> scheduled = scheduledIds();
        Eventually.until(() -> scheduled.containsAll(idsIn("'PENDING', 'SENDING'")));
    }

    List<String> scheduledIds() {
        return idsOf(emails.valueStream()
                .filter(email -> email.path("state").asText().equals("PENDING") && !email.has("queued"))
                .toList());
    }

    /** Returns what comes before {@code control} and {@code dispatcher} in the names of those tables. This is the library's. */
    String tablePrefix() {
        return database.url().startsWith("jdbc:postgresql:") ? "bookpost.outbox_" : "bookpost_";
    }

    private List<String> idsIn(String states) {
        String table = tablePrefix().replace("outbox_", "") + "email";
        return database.column("select id from " + table + " where state in (" + states + ")");
    }

    void assertSentExactly(List<JsonNode> expected) {
        assertThat(host.sent()).hasSameSizeAs(expected);
        assertThat(expected)
                .allSatisfy(email -> assertThat(host.sent()).satisfiesOnlyOnce(sent -> {
                    assertThat(sent.getRecipients().getFirst().getAddress())
                            .isEqualTo(email.path("recipient").asText());
                    assertThat(LossConsole.plain(sent.getPlainText()))
                            .contains(email.required("mentions").asText());
                    assertThat(sent.getAttachments())
                            .extracting(AttachmentResource::getName)
                            .containsAll(email.findValuesAsText("attachment"));
                }));
    }

    /** Returns the emails that have any of these fields. It fails if none has one, so that a misspelled name cannot make a test pass. */
    List<JsonNode> having(String... fields) {
        assertThat(fields).allMatch(field -> emails.findParent(field) != null);
        return emails.valueStream()
                .filter(email -> Stream.of(fields).anyMatch(email::has))
                .toList();
    }

    List<String> listed(String filter) {
        return host.page("/export?" + filter)
                .lines()
                .skip(1)
                .map(row -> row.substring(1, 37))
                .toList();
    }

    static String pageOf(JsonNode email) {
        return "/mails/" + email.path("id").asText();
    }
}
