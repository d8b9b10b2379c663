package dev.bookpost.tests.upgrade;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.bookpost.domain.outbox.MailState;
import dev.bookpost.outbox.JdbcMailOutbox;
import dev.bookpost.outbox.ResendResult;
import dev.bookpost.tests.Eventually;
import dev.bookpost.tests.operations.ConsoleClient;
import java.io.IOException;
import java.sql.SQLException;
import java.util.Comparator;
import java.util.List;
import org.junit.jupiter.api.Test;

/** The kept contents, copies and sensitive emails that version 0.9 of the library stored are intact on each database. */
abstract class ReleasedCopiesContract extends ReleasedLibraryFixture {

    private static final int FORMAT = 9;

    @Test
    void the_console_shows_the_kept_contents_copies_and_actions_of_version_0_9() throws IOException, SQLException {
        List<JsonNode> finished = all().stream()
                .filter(email -> email.path("state").asText().equals("SENT")
                        || email.path("reason").asText().equals("SUPPRESSED"))
                .toList();

        try (JdbcMailOutbox outbox = loadAndConfigure(FORMAT).build()) {
            ConsoleClient console = showingContents(outbox);

            assertThat(finished)
                    .filteredOn(email -> !email.has("captured")
                            && email.path("resend").asText("QUEUED").equals("QUEUED"))
                    .hasSize(36)
                    .allSatisfy(email -> assertThat(console.page(pageOf(email) + "/preview"))
                            .contains(email.path(email.has("html") ? "html" : "text")
                                    .asText()));
            assertThat(having("copyOf", all())).hasSize(8).allSatisfy(copy -> {
                String original = "/mails/" + copy.path("copyOf").asText();
                assertThat(console.page(pageOf(copy))).contains("This email is a copy", original);
                assertThat(console.page(original)).contains(pageOf(copy));
            });
            assertThat(fixture("format-9-library").path("actions"))
                    .hasSize(3)
                    .allSatisfy(action -> assertThat(console.page("/")).contains(action.asText()));
        }
    }

    @Test
    void resend_all_delivers_exactly_the_undelivered_emails_of_version_0_9() throws IOException, SQLException {
        List<JsonNode> undelivered = having("resendAll", all());

        try (JdbcMailOutbox outbox = loadAndConfigure(FORMAT).build()) {
            sendQueue(outbox, FORMAT);
            provider.accepted.clear();
            ConsoleClient console = showingContents(outbox);

            String question = console.page("/resend");
            String report = ConsoleClient.textOf(console.post("/resend", ConsoleClient.hiddenFieldsOf(question)));

            assertThat(report).contains("13 copies were queued", "1 was skipped: The recipient has a newer email");
            assertThat(undelivered)
                    .hasSize(13)
                    .allSatisfy(email -> assertThat(newCopies(outbox, FORMAT, email))
                            .singleElement()
                            .satisfies(copy -> assertCopyArrives(outbox, email, copy)));
            assertThat(provider.accepted).hasSameSizeAs(undelivered);
            assertThat(having("superseded", all()))
                    .singleElement()
                    .satisfies(email ->
                            assertThat(newCopies(outbox, FORMAT, email)).isEmpty());
            assertThat(provider.accepted)
                    .map(accepted -> parse(accepted).getSubject())
                    .containsSubsequence(having("inOrder", undelivered).stream()
                            .sorted(Comparator.comparingInt(
                                    email -> email.path("inOrder").asInt()))
                            .map(email -> email.path("subject").asText())
                            .toList());
        }
    }

    @Test
    void resending_one_email_of_version_0_9_has_the_same_outcome_as_then() throws IOException, SQLException {
        try (JdbcMailOutbox outbox = loadAndConfigure(FORMAT).build()) {
            sendQueue(outbox, FORMAT);

            assertThat(having("resend", all())).hasSize(6).allSatisfy(email -> {
                ResendResult result = outbox.resend(status(outbox, email).id());

                assertThat(result.outcome()).hasToString(email.path("resend").asText());
                if (result.isQueued()) {
                    assertCopyArrives(outbox, email, result.id());
                }
            });
        }
    }

    @Test
    void a_sensitive_email_of_version_0_9_keeps_neither_contents_nor_subject_once_it_is_sent()
            throws IOException, SQLException {
        List<JsonNode> sensitive = having("sensitive", all());
        List<JsonNode> ordinary = having("keptSubject", all());

        try (JdbcMailOutbox outbox = loadAndConfigure(FORMAT).keepSubjects(true).build()) {
            assertThat(having("requeue", sensitive))
                    .singleElement()
                    .matches(dead -> outbox.requeue(status(outbox, dead).id()));
            outbox.start();
            Eventually.until(() ->
                    sensitive.stream().allMatch(email -> status(outbox, email).state() == MailState.SENT));
            Eventually.until(() -> ordinary.stream().allMatch(email -> isIn(outbox, email, "stateAfter")));
            ConsoleClient console = showingContents(outbox);
            List<String> kept = ReleasedTables.idsWithKeptContents(pool.getJdbcUrl());

            assertThat(sensitive).hasSize(5).allSatisfy(email -> {
                assertReceived(email);
                assertThat(kept).doesNotContain(email.path("id").asText());
                assertThat(console.page(pageOf(email)))
                        .doesNotContain(email.path("subject").asText());
                assertThat(outbox.resend(status(outbox, email).id()).outcome())
                        .isEqualTo(ResendResult.Outcome.SENSITIVE);
            });
            assertThat(ordinary).hasSize(2).allSatisfy(email -> {
                assertThat(kept).contains(email.path("id").asText());
                assertThat(consolePage(outbox, email))
                        .contains(email.path("subject").asText());
            });
        }
    }

    @Test
    void erasing_an_address_deletes_the_contents_of_the_copy_that_version_0_9_sent_elsewhere()
            throws IOException, SQLException {
        JsonNode copy = having("erasedWith", all()).getFirst();
        List<String> originalAndCopy =
                List.of(copy.path("copyOf").asText(), copy.path("id").asText());

        try (JdbcMailOutbox outbox = loadAndConfigure(FORMAT).build()) {
            List<String> before = ReleasedTables.idsWithKeptContents(pool.getJdbcUrl());

            outbox.erase(copy.path("erasedWith").asText());

            List<String> after = ReleasedTables.idsWithKeptContents(pool.getJdbcUrl());
            assertThat(before).filteredOn(id -> !after.contains(id)).hasSameElementsAs(originalAndCopy);
            assertThat(outbox.resend(status(outbox, copy).id()).isQueued()).isFalse();
            assertThat(status(outbox, copy).recipient())
                    .isEqualTo(copy.path("recipient").asText());
        }
    }

    private List<JsonNode> all() throws IOException {
        return emails(FORMAT).valueStream().toList();
    }
}
