package dev.bookpost.tests.upgrade;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.bookpost.domain.outbox.CapturedMessage;
import dev.bookpost.domain.outbox.MailState;
import dev.bookpost.domain.outbox.RelayState;
import dev.bookpost.domain.outbox.Suppression;
import dev.bookpost.domain.outbox.TrackedMail;
import dev.bookpost.outbox.JdbcMailOutbox;
import dev.bookpost.outbox.MailOutbox;
import dev.bookpost.outbox.MailOutboxBuilder;
import dev.bookpost.outbox.OutboxConsole;
import dev.bookpost.outbox.OutgoingEmail;
import dev.bookpost.tests.Eventually;
import dev.bookpost.tests.jdbc.OnDatabases;
import dev.bookpost.tests.operations.ConsoleClient;
import dev.bookpost.tests.smtp.MockProvider;
import java.io.IOException;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.UUID;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The tables that a released library wrote open on each database, and their emails are sent. */
@Tag("slow")
@OnDatabases
class ReleasedLibraryContract extends ReleasedLossesContract {

    @ParameterizedTest
    @ValueSource(ints = {4, 5, 6, 7, 8, 9, 10})
    void emails_stored_by_a_released_library_are_intact_and_are_sent(int format) throws IOException, SQLException {
        JsonNode settings = fixture("format-" + format + "-library");
        List<JsonNode> emails = emails(format).valueStream().toList();

        try (JdbcMailOutbox outbox = loadAndConfigure(format).build()) {
            assertThat(emails).hasSizeGreaterThan(15).allSatisfy(email -> assertStored(outbox, email));
            if (format >= 5) {
                assertThat(outbox.suppressions(null, 10).items())
                        .extracting(Suppression::address)
                        .containsExactlyInAnyOrderElementsOf(settings.path("suppressed")
                                .valueStream()
                                .map(JsonNode::asText)
                                .toList());
                assertThat(emails)
                        .filteredOn(email -> email.has("captured"))
                        .hasSize(2)
                        .allSatisfy(email -> assertCaptured(outbox, email));
                assertThat(emails)
                        .filteredOn(email -> email.has("discardedBy"))
                        .singleElement()
                        .satisfies(email -> assertThat(consolePage(outbox, email))
                                .contains(email.path("discardedBy").asText()));
                assertThat(outbox.findByReference("combined"))
                        .hasSize(3)
                        .filteredOn(copy -> copy.bounce() != null)
                        .hasSize(1);
            }

            outbox.start();
            Eventually.until(() -> emails.stream().allMatch(email -> isIn(outbox, email, "stateAfter")));

            List<JsonNode> sent = emails.stream()
                    .filter(email -> isIn(outbox, email, "stateAfter") && !isIn(outbox, email, "state"))
                    .filter(email -> status(outbox, email).state() == MailState.SENT)
                    .toList();
            assertThat(sent).hasSameSizeAs(provider.accepted).allSatisfy(this::assertReceived);
            assertThat(provider.accepted.stream()
                            .map(accepted -> parse(accepted).getSubject()))
                    .filteredOn(subject -> subject.startsWith("Parcel update"))
                    .isNotEmpty()
                    .isSorted();
            for (JsonNode email : emails) {
                assertKeyAndRequeue(outbox, email);
            }
        }
    }

    @Test
    void what_version_0_6_added_is_intact() throws IOException, SQLException {
        JsonNode settings = fixture("format-6-library");
        List<JsonNode> emails = emails(6).valueStream().toList();
        String atTheLimit = settings.path("atTheLimit").asText();

        try (JdbcMailOutbox outbox = loadAndConfigure(6)
                .maxPerRecipient(settings.path("maxPerRecipient").asInt())
                .unlimitedRecipients(emails.stream()
                        .map(email -> email.path("recipient").asText())
                        .filter(address -> !address.isEmpty() && !address.equals(atTheLimit))
                        .toArray(String[]::new))
                .retryFor(Duration.ofDays(3))
                .combineRecipients(true)
                .build()) {
            ConsoleClient withoutContents = new ConsoleClient(() -> OutboxConsole.builder(outbox));
            assertThat(having("keptSubject", emails))
                    .hasSizeGreaterThan(5)
                    .allSatisfy(email -> assertThat(consolePage(outbox, email).replace("&#34;", "\""))
                            .contains(email.path("keptSubject").asText()));
            assertThat(settings.path("actions"))
                    .hasSize(5)
                    .allSatisfy(action -> assertThat(withoutContents.page("/")).contains(action.asText()));
            assertThat(outbox.delayed().causes())
                    .anyMatch(cause ->
                            cause.kind().equals("SENDER") && cause.reply().contains("553 5.7.1"))
                    .anyMatch(cause -> cause.reply().contains("450 4.2.1"));

            UUID excess =
                    commit(outbox, OutgoingEmail.to(atTheLimit).subject("Again").text("Again"));
            outbox.start();
            Eventually.until(() -> outbox.status(excess).orElseThrow().state() == MailState.DEAD);
            Eventually.until(() -> emails.stream().allMatch(email -> isIn(outbox, email, "stateAfter")));
            assertThat(having("attachmentBytes", emails)).singleElement().satisfies(this::assertWholeAttachment);
            assertCopiesShareMessageId(outbox, having("sharesMessageId", emails));
        }
    }

    @Test
    void the_alerts_continue_where_version_0_7_left_them() throws IOException, SQLException {
        String reply = fixture("format-7-library").path("unreportedReply").asText();
        List<String> alerts = new CopyOnWriteArrayList<>();
        MailOutboxBuilder builder = loadAndConfigure(7).alerts(alerts::add);
        ReleasedTables.renewAndMakeReportDue(pool.getJdbcUrl());

        try (JdbcMailOutbox outbox = builder.build()) {
            assertThat(outbox.stats().relay().state())
                    .as("the resting dispatcher")
                    .isEqualTo(RelayState.REACHABLE);

            outbox.pause(); // so that the report has only the losses of 0.7
            outbox.start();
            Eventually.until(() -> !alerts.isEmpty());
            outbox.resume();
            Eventually.within(Duration.ofMinutes(2), () -> alerts.size() >= 2); // A recovery must last 30 seconds.
        }

        assertThat(alerts)
                .satisfiesExactlyInAnyOrder(
                        report -> assertThat(report)
                                .startsWith("Since ")
                                .endsWith(" UTC, 3 emails are dead (rejected: " + reply + ")."),
                        recovery -> assertThat(recovery)
                                .startsWith("Email sending has recovered.")
                                .contains(
                                        "6 emails are dead (rejected: ",
                                        "2 emails have bounced",
                                        "3 emails were skipped",
                                        "1 email was discarded"));
    }

    @Test
    void the_alerts_continue_where_version_0_8_left_them() throws IOException, SQLException {
        String tester = fixture("format-8-library").path("alertTestedBy").asText();
        List<String> alerts = new CopyOnWriteArrayList<>();
        MailOutboxBuilder builder = loadAndConfigure(8).alerts(alerts::add);
        ReleasedTables.renewAndMakeReportDue(pool.getJdbcUrl());
        ReleasedTables.allowAlert(pool.getJdbcUrl(), "report");

        try (JdbcMailOutbox outbox = builder.build()) {
            ConsoleClient console = new ConsoleClient(() -> OutboxConsole.builder(outbox));
            assertThat(console.page("/"))
                    .contains("Alerts are not being delivered", "Test alert requested by " + tester);
            assertThat(having("unreported", emails(8).valueStream().toList()))
                    .extracting(email -> status(outbox, email).bounce().status())
                    .containsExactly("5.7.1", "5.7.1");

            outbox.pause(); // so that the report has only the losses of 0.8
            outbox.start();
            Eventually.until(() -> !alerts.isEmpty());
            Eventually.until(() -> !console.page("/").contains("Alerts are not being delivered"));
        }

        assertThat(alerts)
                .singleElement()
                .asString()
                .matches("Since [^,]+ UTC, 2 emails have bounced \\([^()]*5\\.7\\.1[^()]*\\)\\.");
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void the_alert_that_version_0_8_posted_at_exit_is_repeated_only_after_an_hour(boolean hasHourPassed)
            throws IOException, SQLException {
        List<String> alerts = new CopyOnWriteArrayList<>();
        MailOutboxBuilder builder = loadAndConfigure(8).alerts(alerts::add).retryDelay(Duration.ofHours(1));
        ReleasedTables.renew(pool.getJdbcUrl());
        if (hasHourPassed) {
            ReleasedTables.allowAlert(pool.getJdbcUrl(), "left-at-exit");
        }
        provider.script = (stage, address) -> address.equals("busy@example.test") ? "451 4.2.0 mailbox is busy" : null;

        try (JdbcMailOutbox outbox = builder.open()) {
            Eventually.until(() -> outbox.findByReference("queued").getFirst().state() == MailState.SENT);
        }

        assertThat(alerts)
                .filteredOn(alert -> alert.startsWith("The last sending process has exited."))
                .hasSize(hasHourPassed ? 1 : 0);
    }

    private void assertWholeAttachment(JsonNode email) throws IOException {
        assertThat(parse(received(email)).getAttachments().getFirst().readAllBytes())
                .isEqualTo(new byte[email.path("attachmentBytes").asInt()]);
    }

    private void assertCopiesShareMessageId(MailOutbox outbox, List<JsonNode> copies) {
        List<String> messageIds = new ArrayList<>();
        for (JsonNode copy : copies) { // One at a time, or they would travel as one message.
            assertThat(outbox.requeue(status(outbox, copy).id())).isTrue();
            Eventually.until(() -> status(outbox, copy).state() == MailState.SENT);
            MockProvider.Accepted accepted = provider.accepted.getLast();
            assertThat(accepted.recipient()).isEqualTo(copy.path("recipient").asText());
            messageIds.add(parse(accepted).getId());
        }
        assertThat(messageIds).hasSize(2).doesNotContainNull().containsOnly(messageIds.getFirst());
    }

    private UUID commit(MailOutbox outbox, OutgoingEmail email) throws SQLException {
        try (Connection connection = pool.getConnection()) {
            connection.setAutoCommit(false);
            UUID id = outbox.enqueue(connection, email);
            connection.commit();
            return id;
        }
    }

    private static void assertStored(MailOutbox outbox, JsonNode email) {
        TrackedMail stored = status(outbox, email);
        assertThat(stored.state()).hasToString(email.path("state").asText());
        assertThat(Objects.toString(stored.reason(), ""))
                .isEqualTo(email.path("reason").asText());
        assertThat(stored.recipient()).isEqualTo(email.path("recipient").asText());
        assertThat(outbox.findByReference(email.path("reference").asText()))
                .extracting(TrackedMail::id)
                .contains(stored.id());
    }

    private static void assertCaptured(JdbcMailOutbox outbox, JsonNode email) {
        CapturedMessage captured =
                outbox.readCaptured(status(outbox, email).id()).orElseThrow();
        assertThat(captured.email().subject()).isEqualTo(email.path("subject").asText());
        assertThat(captured.text()).contains(email.path("text").asText());
        assertThat(captured.attachments())
                .extracting(CapturedMessage.Attachment::name)
                .containsExactly(email.path("attachment").asText());
    }

    private void assertKeyAndRequeue(MailOutbox outbox, JsonNode email) throws IOException, SQLException {
        UUID id = status(outbox, email).id();
        if (email.has("dedupKey")) {
            OutgoingEmail again = OutgoingEmail.to(email.path("recipient").asText())
                    .subject("Again")
                    .text("Again")
                    .dedupKey(email.path("dedupKey").asText());
            assertThat(commit(outbox, again)).isEqualTo(id);
        }
        boolean isDead = status(outbox, email).state() == MailState.DEAD;
        boolean mayBeRequeued = email.path("requeue").asBoolean(isDead);
        boolean isRequeued = outbox.requeue(id);
        assertThat(isRequeued).as("%s", email).isEqualTo(mayBeRequeued);
        if (isRequeued) {
            outbox.wakeUp();
            Eventually.until(() -> status(outbox, email).state() == MailState.SENT);
            assertReceived(email);
        }
    }
}
