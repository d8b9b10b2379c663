package dev.bookpost.tests.upgrade;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.bookpost.outbox.JdbcMailOutbox;
import dev.bookpost.outbox.MailOutboxBuilder;
import dev.bookpost.outbox.ResendResult;
import dev.bookpost.tests.operations.ConsoleClient;
import java.io.IOException;
import java.sql.SQLException;
import java.util.List;
import org.junit.jupiter.api.Test;

/** The losses, dismissals and copies that version 0.10 of the library stored are intact on each database. */
abstract class ReleasedLossesContract extends ReleasedCopiesContract {

    private static final int FORMAT = 10;

    /** Returns what is expected of each email in the second outbox, whose tables {@code migrationSql()} made. */
    private JsonNode scriptedEmails() throws IOException {
        return new ReleasedLibrary(dbms, 10).scriptedEmails();
    }

    @Test
    void the_console_shows_the_losses_of_version_0_10_as_they_were() throws IOException, SQLException {
        try (JdbcMailOutbox outbox = loadAndConfigure(FORMAT).build()) {
            ReleasedLosses losses = losses(outbox);

            losses.assertOpenByCause();
            losses.assertExplanationsAndDismissals();
            losses.assertListedAddresses();
            losses.assertOnlyRepairsReplaceTheirOriginals();
        }
    }

    @Test
    void the_queued_copies_of_version_0_10_are_sent_and_delay_no_urgent_email() throws IOException, SQLException {
        try (JdbcMailOutbox outbox = loadAndConfigure(FORMAT).connections(1).build()) {
            ReleasedLosses losses = losses(outbox);

            sendQueue(outbox, FORMAT);

            assertThat(losses.having("queued")).hasSize(7).allSatisfy(email -> {
                assertReceived(email);
                assertThat(parse(received(email)).getId())
                        .contains(email.path("id").asText());
            });
            losses.assertUrgentEmailOvertookBulkCopies(provider.accepted.stream()
                    .map(accepted -> parse(accepted).getId())
                    .toList());
        }
    }

    @Test
    void resend_all_delivers_the_open_losses_of_version_0_10_and_possible_arrivals_only_on_request()
            throws IOException, SQLException {
        try (JdbcMailOutbox outbox = loadAndConfigure(FORMAT).build()) {
            ReleasedLosses losses = losses(outbox);
            sendQueue(outbox, FORMAT);

            assertResendAllDelivers(outbox, "", losses.having("resendAll"), "10 copies were queued");
            assertResendAllDelivers(outbox, "&arrived=true", losses.having("mayHaveArrived"), "1 copy was queued");
        }
    }

    @Test
    void an_email_that_was_dismissed_in_version_0_10_can_still_be_copied() throws IOException, SQLException {
        try (JdbcMailOutbox outbox = loadAndConfigure(FORMAT).open()) {
            assertThat(losses(outbox).having("dismissed")).hasSize(4).allSatisfy(email -> {
                outbox.liftSuppression(email.path("recipient").asText());

                ResendResult result = outbox.resend(status(outbox, email).id());

                assertThat(result.outcome()).isEqualTo(ResendResult.Outcome.QUEUED);
                assertCopyArrives(outbox, email, result.id());
            });
        }
    }

    @Test
    void the_migrator_continues_from_the_script_of_version_0_10() throws IOException, SQLException {
        String schema = fixture("format-10-library").at("/scripted/schema").asText();
        MailOutboxBuilder builder = loadAndConfigure(FORMAT).schema(schema);

        try (JdbcMailOutbox outbox = builder.build()) {
            ReleasedLosses losses = new ReleasedLosses(scriptedEmails(), showingContents(outbox)::page);
            JsonNode queued = losses.having("queued").getFirst();

            assertThat(builder.isMigrated()).isTrue();
            assertThat(builder.migrationSql()).isEmpty();
            losses.assertOpenByCause();
            losses.assertExplanationsAndDismissals();

            assertThat(outbox.sendDue()).isOne();

            assertThat(provider.recipients())
                    .containsExactly(queued.path("recipient").asText());
            assertThat(parse(received(queued)).getPlainText())
                    .contains(queued.path("mentions").asText());
        }
    }

    private ReleasedLosses losses(JdbcMailOutbox outbox) throws IOException {
        return new ReleasedLosses(emails(FORMAT), showingContents(outbox)::page);
    }

    private void assertResendAllDelivers(JdbcMailOutbox outbox, String box, List<JsonNode> expected, String report) {
        ConsoleClient console = showingContents(outbox);
        provider.accepted.clear();

        String form = ConsoleClient.hiddenFieldsOf(console.page("/resend")) + box;

        assertThat(ConsoleClient.textOf(console.post("/resend", form))).contains(report);
        assertThat(expected)
                .allSatisfy(email -> assertThat(newCopies(outbox, FORMAT, email))
                        .singleElement()
                        .satisfies(copy -> assertCopyArrives(outbox, email, copy)));
        assertThat(provider.accepted).hasSameSizeAs(expected);
    }
}
