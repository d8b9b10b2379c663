package dev.bookpost.tests.operations;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.bookpost.domain.outbox.MailProgress;
import dev.bookpost.domain.outbox.MailState;
import dev.bookpost.domain.outbox.Reason;
import dev.bookpost.domain.outbox.RelayState;
import dev.bookpost.domain.outbox.health.DispatcherReport;
import dev.bookpost.outbox.EmailFilter;
import dev.bookpost.outbox.OutboxConsole;
import dev.bookpost.outbox.TestOutboxes;
import dev.bookpost.tests.jdbc.Dbms;
import dev.bookpost.tests.jdbc.OnDatabases;
import java.net.URLEncoder;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.UUID;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** The library's console, on every database. */
@OnDatabases(slowOn = Dbms.H2)
class ConsoleContract extends ConsoleFixture {

    private static final String HOSTILE = "<img src=x onerror=alert(1)>\"'{0}";

    @Test
    void an_operator_finds_an_email_by_address_sees_why_it_died_and_retries_it() {
        UUID id = dead(welcome(ANN).reference("order:1"), Reason.NO_SUCH_ADDRESS, "550 5.1.1 Unknown user");
        commit(welcome(BOB).dueAt(Instant.parse("2999-01-01T00:00:00Z")));

        assertThat(console.page("/mails?q=ANN"))
                .contains("./mails/" + id, "order:1")
                .doesNotContain(BOB);
        assertThat(console.page("/mails?reference=order%3A1&kind=email&state=dead&since=2020-01-01"))
                .contains(ANN);
        assertThat(console.page("/mails/" + id)).contains("550 5.1.1 Unknown user", "Unblock address and resend");
        assertThat(console.page("/mails/" + id + "/preview")).contains("Hello");
        assertThat(console.page("/suppressions")).contains(ANN, "Unknown user");
        assertThat(console.post("/mails/" + id, "do=requeue").status()).isEqualTo(409);

        assertThat(console.post("/mails/" + id, "do=lift").headers()).containsEntry("Location", "../mails/" + id);

        assertThat(outbox.sendDue()).isOne();
        OutboxConsole.Response latePreview = console.get("/mails/" + id + "/preview");
        assertThat(latePreview.headers()).containsEntry("X-Frame-Options", "SAMEORIGIN");
        assertThat(ConsoleClient.textOf(latePreview)).contains("Content is deleted");
        assertThat(console.page("/")).contains("1 email queued again by operator");
        assertThat(console.page("/mails/" + id))
                .containsSubsequence(">Accepted<", "queued again by operator", ">Refused<", ">Queued<");
        assertThat(console.page("/suppressions")).contains("No addresses are suppressed");
    }

    @Test
    void a_bulk_action_is_confirmed_first_and_leaves_out_what_the_search_did() {
        UUID meant = dead(welcome(ANN).reference("order:1"), Reason.GIVEN_UP, "no");
        UUID other = dead(welcome(ANN).reference("order:2"), Reason.GIVEN_UP, "no");

        String question = ConsoleClient.textOf(console.post("/check", "do=discard-all&reference=order%3A1&q=" + ANN));
        UUID later = dead(welcome(ANN).reference("order:1"), Reason.GIVEN_UP, "no");

        assertThat(question).contains("Discard 1 email?");
        assertThat(console.post("/mails", ConsoleClient.hiddenFieldsOf(question))
                        .headers())
                .containsEntry("Location", "./mails?q=ann%40mail.example&reference=order%3A1&discarded=1");
        assertThat(Stream.of(meant, other, later).map(id -> status(id).state()))
                .containsExactly(MailState.DISCARDED, MailState.DEAD, MailState.DEAD);
        assertThat(console.post("/mails", "do=discard-all&q=ann").status()).isEqualTo(400);
    }

    @Test
    void emails_that_waited_through_a_pause_are_late_only_a_minute_after_it() {
        resumeAfterLongPauseWithOneEmail();
        assertThat(console.page("/")).doesNotContain("being picked up");

        database.passTime(Duration.ofMinutes(2));
        console.post("/", "do=resume"); // "Retry now" starts no new minute
        database.store.call(tx -> tx.report(UUID.randomUUID(), new DispatcherReport(RelayState.REACHABLE, null, 0, 0))
                .retryAt());
        assertThat(console.page("/")).contains("being picked up");
    }

    @Test
    void a_backlog_is_blamed_neither_on_the_server_just_after_a_pause_nor_on_an_old_reply() {
        UUID inFlight = commit(welcome(ANN));
        end(
                inFlight,
                new MailProgress(MailState.SENDING, null, UUID.randomUUID(), Duration.ofHours(1), 0, null, false),
                null);
        resumeAfterLongPauseWithOneEmail();
        assertThat(console.page("/")).doesNotContain("keeping up");

        database.passTime(Duration.ofMinutes(2));
        database.store.call(tx -> tx.report(
                        UUID.randomUUID(), new DispatcherReport(RelayState.REACHABLE, "554 Content rejected", 0, 0))
                .retryAt());
        assertThat(console.page("/")).contains("keeping up").doesNotContain("Content rejected");
    }

    private void resumeAfterLongPauseWithOneEmail() {
        console.post("/", "do=pause");
        commit(welcome(ANN));
        database.passTime(Duration.ofMinutes(4));
        console.post("/", "do=resume");
        database.store.call(tx -> tx.report(UUID.randomUUID(), new DispatcherReport(RelayState.REACHABLE, null, 0, 0))
                .retryAt());
    }

    @Test
    void a_search_without_states_finds_emails_in_any() {
        UUID id = commit(welcome(ANN));

        assertThat(List.of(EmailFilter.all(), EmailFilter.all().recipient(ANN)))
                .map(filter ->
                        outbox.search(filter, null, null, 1).items().getFirst().id())
                .containsExactly(id, id);
    }

    @Test
    void a_search_takes_a_pasted_address_and_the_earliest_and_latest_date() {
        UUID id = commit(welcome(ANN));

        assertThat(console.page("/mails?q=" + ANN + "%09")).contains(id.toString());
        assertThat(console.page("/mails?since=0000-06-01")).contains(id.toString());
        assertThat(console.page("/mails?since=9999-06-01")).doesNotContain(id.toString());
    }

    @Test
    void invalid_input_is_a_bad_request() {
        assertThat(List.of(
                        "/mails?state=x",
                        "/mails?since=x",
                        "/mails?since=%2B99999-01-01",
                        "/mails?cursor=x",
                        "/mails?q=%00",
                        "/mails?kind=%zz",
                        "/mails?q=" + "a".repeat(2_001),
                        "/mails?kind=" + "a".repeat(255),
                        "/inbox?cursor=x",
                        "/suppressions?cursor=%00"))
                .allSatisfy(url -> assertThat(console.get(url).status()).as(url).isEqualTo(400));
        assertThat(List.of("id=x", "reason=x", "before=x", "recipient=%00"))
                .allSatisfy(form -> assertThat(console.post("/mails", form).status())
                        .as(form)
                        .isEqualTo(400));
        assertThat(console.post("/mails", "id=" + "a".repeat(70_000)).status()).isEqualTo(413);
        assertThat(console.get("/mails/x").status()).isEqualTo(404);
    }

    @Test
    void hostile_text_stays_inert_on_every_page() {
        UUID dead = dead(
                welcome("a'b&c@mail.example").kind(HOSTILE).reference(HOSTILE).html(HOSTILE),
                Reason.NO_SUCH_ADDRESS,
                "550 " + HOSTILE);
        outbox = TestOutboxes.builderFor(database.store)
                .url("capture://default")
                .from("hello@shop.example")
                .build();
        UUID captured = commit(welcome(ANN)
                .subject(HOSTILE)
                .text(HOSTILE + " https://shop.example/a?b='c'&d=1.")
                .html(HOSTILE)
                .attach("<img src=x>.html", "text/html", new byte[] {'<'}));
        outbox.sendDue();
        database.store.call(
                tx -> tx.report(UUID.randomUUID(), new DispatcherReport(RelayState.REJECTING, HOSTILE, 0, 0))
                        .retryAt());
        String typed = URLEncoder.encode(HOSTILE, UTF_8);

        List<String> pages = Stream.concat(
                        Stream.of(
                                        "/",
                                        "/mails",
                                        "/mails?q=" + typed + "&kind=" + typed + "&reference=" + typed,
                                        "/relay?to=" + typed,
                                        "/mails/" + dead,
                                        "/suppressions",
                                        "/inbox",
                                        "/inbox/" + captured)
                                .map(console::page),
                        Stream.of(ConsoleClient.textOf(console.post("/check", "do=discard-all&kind=" + typed))))
                .toList();

        assertThat(pages)
                .allSatisfy(page -> assertThat(page)
                        .doesNotContain("<img", "alert(1)>\"")
                        .containsAnyOf("&lt;img src=x", "&#34;&#39;{0}"));
        assertThat(console.page("/inbox/" + captured)).contains(">https://shop.example/a?b='c'&amp;d=1</a>.");
        assertThat(List.of(
                        "/mails/" + dead + "/preview",
                        "/inbox/" + captured + "/html",
                        "/inbox/" + captured + "/source",
                        "/inbox/" + captured + "/attachments/1"))
                .allSatisfy(url -> assertThat(console.get(url).headers().get("Content-Security-Policy"))
                        .as(url)
                        .startsWith("sandbox")
                        .contains("default-src 'none'")
                        .doesNotContain("allow-scripts", "allow-same-origin"));
        assertThat(console.get("/inbox/" + captured + "/attachments/1").headers())
                .containsEntry("Content-Type", "application/octet-stream");
    }
}
