package dev.bookpost.tests.operations;

import static org.assertj.core.api.Assertions.assertThat;

import dev.bookpost.domain.outbox.Reason;
import dev.bookpost.domain.outbox.RelayState;
import dev.bookpost.domain.outbox.health.DispatcherReport;
import dev.bookpost.tests.jdbc.Dbms;
import dev.bookpost.tests.jdbc.OnDatabases;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.Test;

/** How the console words what it has read. The contracts check those queries on every database. */
@OnDatabases(Dbms.POSTGRESQL)
class ConsoleWordingTest extends ConsoleFixture {

    @Test
    void a_link_that_a_reply_quotes_is_hidden_with_the_contents() {
        String reply = "550 Blocked URL https://shop.example/reset?token=s3cret and shop.example/r/s3cret";
        UUID id = dead(welcome(ANN), Reason.NO_SUCH_ADDRESS, reply);
        database.store.call(tx -> tx.report(UUID.randomUUID(), new DispatcherReport(RelayState.REJECTING, reply, 0, 0))
                .retryAt());

        assertThat(List.of("/", "/mails/" + id, "/suppressions"))
                .map(withoutContents::page)
                .allSatisfy(page ->
                        assertThat(page).contains("https://shop.example/...").doesNotContain("s3cret"));
        assertThat(console.page("/mails/" + id)).contains(reply);
    }

    @Test
    void an_unsent_email_shows_its_subject_with_its_contents() {
        UUID id = dead(welcome(ANN).subject("Invoice 7"), Reason.REFUSED, "no");

        assertThat(console.page("/mails/" + id)).contains("<h1>Invoice 7");
        assertThat(withoutContents.page("/mails/" + id)).doesNotContain("Invoice 7");
    }

    @Test
    void a_preview_has_no_element_that_opens_a_connection() {
        UUID id =
                commit(welcome(ANN).html("<LINK/rel=preconnect href=x><iframe\nsrc=x></iframe><frame src=x><p>Hello"));

        assertThat(console.page("/mails/" + id + "/preview"))
                .contains("<p>Hello")
                .doesNotContainIgnoringCase("<link", "<iframe", "<frame");
    }

    @Test
    void the_overview_says_whether_alerts_are_set_up() {
        assertThat(console.page("/")).contains("alertWebhook");
        outbox = builder().alerts(message -> {}).build();
        assertThat(console.page("/")).contains("Alerts are set up");
    }

    @Test
    void a_refused_login_is_called_a_stop_as_in_the_alert() {
        database.store.call(
                tx -> tx.report(UUID.randomUUID(), new DispatcherReport(RelayState.PASSWORD_REFUSED, "535 No", 0, 0))
                        .retryAt());

        assertThat(console.page("/")).contains("Sending has stopped").doesNotContain("Sending is delayed");
    }

    @Test
    void a_discard_is_not_announced_with_a_green_tick() {
        dead(welcome(ANN), Reason.REFUSED, "no");

        assertThat(ask("do=discard-all")).doesNotContain("state ok");
        assertThat(ask("do=requeue-all")).contains("state ok");
    }

    @Test
    void the_history_of_an_email_has_seconds() {
        assertThat(console.page("/mails/" + dead(welcome(ANN), Reason.REFUSED, "550 No")))
                .containsPattern("Refused</strong> <span[^>]*>[^<]*\\d\\d:\\d\\d:\\d\\d<");
    }

    @Test
    void the_overview_has_one_link_to_all_dead_emails() {
        dead(welcome(ANN), Reason.GIVEN_UP, "no");
        dead(welcome(BOB), Reason.REFUSED, "550 No");

        assertThat(console.page("/")).containsOnlyOnce("?state=DEAD\"").contains("?state=DEAD\">2<");
    }

    @Test
    void a_confirmation_says_if_addresses_will_be_unblocked() {
        dead(welcome(ANN), Reason.NO_SUCH_ADDRESS, "550 5.1.1 Unknown user");
        dead(welcome(BOB), Reason.REFUSED, "550 No");

        assertThat(List.of(
                        "do=requeue-all",
                        "do=discard-all&reason=NO_SUCH_ADDRESS",
                        "do=requeue-all&reason=NO_SUCH_ADDRESS"))
                .map(form -> ConsoleClient.textOf(console.post("/check", form)).contains("will be unblocked"))
                .containsExactly(false, false, true);
    }

    @Test
    void a_search_that_finds_nothing_offers_the_subject_search() {
        outbox = builder().keepSubjects(true).build();
        commit(welcome(ANN).subject("Your subscription has expired"));

        assertThat(console.page("/mails?state=WAITING&q=has+expired"))
                .contains("No matching emails", "?state=WAITING&amp;subject=has+expired");
        assertThat(console.page("/mails?q=" + "a".repeat(300))).doesNotContain("subject=");
    }
}
