package dev.bookpost.tests.alerts;

import static org.assertj.core.api.Assertions.assertThat;

import dev.bookpost.application.outbox.alerts.AlertChannelCheck;
import dev.bookpost.application.outbox.runtime.OutboxRuntime;
import dev.bookpost.domain.outbox.BounceType;
import dev.bookpost.domain.outbox.Mail;
import dev.bookpost.domain.outbox.Reply;
import dev.bookpost.domain.outbox.SendOutcome;
import dev.bookpost.outbox.JdbcMailOutbox;
import dev.bookpost.tests.Eventually;
import dev.bookpost.tests.http.LogRecorder;
import dev.bookpost.tests.http.MockEndpoint;
import dev.bookpost.tests.jdbc.Dbms;
import dev.bookpost.tests.jdbc.OnDatabases;
import dev.bookpost.tests.operations.ConsoleClient;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The words of reports and logs. {@link LossContract} checks their queries on every database. */
@Tag("slow")
@OnDatabases(Dbms.POSTGRESQL)
class LossWordingTest extends LossFixture {

    @ParameterizedTest
    @CsvSource({
        "5.4.5, sending limit reached, false",
        "5.6.0, content rejected, false",
        "5.4.1, no such address, false",
        "5.4.6, routing error, true"
    })
    void reports_and_pages_explain_a_status(String status, String meaning, boolean isGroupOfItsOwn) {
        List<UUID> ids = send(1, "member");
        bounce(ids, BounceType.SOFT, status);

        assertThat(reports()).containsExactly("1 email has bounced (" + status + " " + meaning + ").");
        for (String path : List.of("/", "/mails", "/mails/" + ids.getFirst())) {
            String shown = path.equals("/") && !isGroupOfItsOwn ? meaning + "</a>" : meaning + " (" + status + ")";
            assertThat(console.page(path)).contains("Bounced").containsIgnoringCase(shown);
            assertThat(console.page(path + "?language=ko")).contains("반송됨").doesNotContainIgnoringCase(meaning);
        }
    }

    @Test
    void the_log_at_exit_does_not_count_a_send_that_closing_finishes() {
        CompletableFuture<SendOutcome> reply = new CompletableFuture<>();
        CompletableFuture<Mail> started = new CompletableFuture<>();
        gateway.answerWith(mail -> {
            started.complete(mail);
            return reply.join();
        });
        IntStream.range(0, 5).forEach(number -> commit(welcome(ANN)));

        try (LogRecorder log = new LogRecorder(OutboxRuntime.class.getName())) {
            try (JdbcMailOutbox job = builder().maxPerSecond(0.01).open()) {
                Eventually.until(started::isDone);
                job.drain(Duration.ZERO);
                reply.complete(new SendOutcome.Delivered(new Reply(250, "250 OK"), false));
            }

            assertThat(log.messages())
                    .filteredOn(line -> line.contains("still queued"))
                    .singleElement()
                    .asString()
                    .startsWith("4 emails");
        }
    }

    @Test
    void a_test_alert_and_its_failure_are_logged_in_plain_words() throws IOException {
        try (MockEndpoint webhook = new MockEndpoint(number -> "No");
                LogRecorder log = new LogRecorder(AlertChannelCheck.class.getName())) {
            webhook.status = 400;
            outbox = builder().alertWebhook(webhook.url()).build();

            String page = ConsoleClient.textOf(console.post("/alerts", ""));

            assertThat(log.messages())
                    .containsExactly(
                            "Alert: This is a test alert from the console. No action is needed.",
                            "Could not deliver a test alert: the webhook answered with HTTP 400 No");
            assertThat(page).contains("The webhook answered with HTTP 400 No");
        }
    }
}
