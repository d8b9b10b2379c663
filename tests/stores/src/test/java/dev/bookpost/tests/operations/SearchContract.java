package dev.bookpost.tests.operations;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.bookpost.domain.outbox.Delivery;
import dev.bookpost.domain.outbox.MailState;
import dev.bookpost.domain.outbox.Reason;
import dev.bookpost.domain.outbox.contents.References;
import dev.bookpost.outbox.EmailFilter;
import dev.bookpost.outbox.OutboxActions;
import dev.bookpost.tests.jdbc.Dbms;
import dev.bookpost.tests.jdbc.OnDatabases;
import dev.bookpost.tests.outbox.OutboxContract;
import java.net.URLEncoder;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Finding emails in the console, and discarding the queued ones that a search has found, on every database. */
@OnDatabases(slowOn = Dbms.H2)
class SearchContract extends ConsoleFixture {

    private String search(String text) {
        return console.page("/mails?q=" + URLEncoder.encode(text, UTF_8));
    }

    @Test
    void a_search_takes_a_domain_a_named_address_a_log_line_a_message_id_and_a_reference() {
        UUID id = commit(welcome("ann@corp.example").reference("order:7"));
        UUID other = commit(welcome("ann@mycorp.example"));
        manage(repository -> {
            repository.deliveries().merge(Map.of(id, new Delivery("ses", "0100-abc", null, null)));
            return id;
        });

        assertThat(List.of(
                        "corp.example",
                        "@Corp.example",
                        "*@corp.example",
                        "Ann Lee <Ann@corp.example>",
                        "mailto:ann@corp.example",
                        id.toString(),
                        "Email " + id + " (email) is dead: ATTEMPTS",
                        "<" + id + "." + UUID.randomUUID() + "@shop.example>",
                        "0100-abc",
                        "<0100-abc@ses.example>",
                        "order:7",
                        References.toId("order:7").toString()))
                .allSatisfy(text -> assertThat(search(text))
                        .as(text)
                        .contains("/mails/" + id)
                        .doesNotContain(other.toString()));
        assertThat(search("nothing")).contains("No matching emails", "Message-ID");
    }

    @Test
    void only_the_queued_emails_that_were_counted_are_discarded() {
        UUID dead = dead(welcome(ANN).kind("bug"), Reason.REFUSED, "no");
        UUID inFlight = end(commit(welcome(ANN).kind("bug")), OutboxContract.leased(UUID.randomUUID()), null);
        UUID wrong = commit(welcome(ANN).kind("bug"));
        UUID other = commit(welcome(ANN));

        String question = ask("do=discard-queued-all&kind=bug&q=%40mail.example");
        UUID later = commit(welcome(ANN).kind("bug"));
        confirm(question);

        assertThat(Stream.of(dead, inFlight, wrong, other, later)
                        .map(id -> status(id).state()))
                .containsExactly(
                        MailState.DEAD, MailState.SENDING, MailState.DISCARDED, MailState.PENDING, MailState.PENDING);
        assertThat(question).contains("Discard 1 email?");
    }

    @Test
    void a_range_of_times_limits_a_search_and_its_actions() {
        List<UUID> dead = Stream.generate(() -> dead(welcome(ANN), Reason.REFUSED, "no"))
                .limit(3)
                .toList();
        String range = "since=" + status(dead.get(1)).enqueuedAt() + "&until="
                + status(dead.get(2)).enqueuedAt();

        assertThat(console.page("/mails?" + range)).containsOnlyOnce("/mails/");
        assertThat(console.page("/mails?since=2020-01-01T10:15&until=2020-01-01T10:25"))
                .contains("No matching emails");
        confirm(ask("do=requeue-all&" + range));

        assertThat(dead)
                .map(id -> status(id).state())
                .containsExactly(MailState.DEAD, MailState.PENDING, MailState.DEAD);
    }

    @Test
    void the_library_discards_more_queued_emails_than_fit_in_a_batch_as_one_action() {
        UUID older = commit(welcome(BOB));
        database.addCopiesOf(dead(welcome(ANN), Reason.REFUSED, "no"), 510);
        outbox.requeueAll(EmailFilter.all(), null, false);
        EmailFilter wrong = EmailFilter.all().recipient(ANN);

        assertThat(outbox.discardQueued(wrong.before(status(older).enqueuedAt()), false)
                        .matched())
                .isZero();
        assertThat(outbox.discardQueued(wrong, true).done()).isEqualTo(511);
        assertThat(outbox.discardQueued(wrong, false).done()).isEqualTo(511);

        assertThat(outbox.sendDue()).isOne();
        assertThat(console.page("/")).contains("511 emails discarded by application");
    }

    @Test
    void the_console_asks_again_if_an_earlier_transaction_commits_after_the_count() throws SQLException {
        String question;
        try (Connection slow = begin()) {
            for (int number = 0; number < 5; number++) {
                outbox.enqueue(slow, welcome(ANN));
            }
            commit(welcome(BOB));
            question = ask("do=discard-queued-all");
            slow.commit();
        }

        String again = ConsoleClient.textOf(console.post("/mails", ConsoleClient.hiddenFieldsOf(question)));

        assertThat(outbox.stats().pending()).isEqualTo(6);
        assertThat(again).contains("Nothing was discarded", "Discard 6 emails?");
        confirm(again);
        assertThat(outbox.stats().pending()).isZero();
    }

    @Test
    void the_library_refuses_a_discard_if_an_email_was_resent_after_the_count() {
        UUID resent = dead(welcome(ANN), Reason.REFUSED, "no");
        commit(welcome(BOB));
        OutboxActions actions = outbox.asOperator("kim");
        OutboxActions.Count count = actions.countQueued(EmailFilter.all());
        outbox.requeue(resent);

        assertThatThrownBy(() -> actions.discardQueued(EmailFilter.all(), count))
                .isInstanceOf(IllegalStateException.class)
                .hasMessageContaining("Count them again");
        assertThat(outbox.stats().pending()).isEqualTo(2);
    }

    @Test
    void a_discard_never_ignores_before() {
        dead(welcome(ANN), Reason.REFUSED, "no");
        commit(welcome(ANN));
        String confirmed = ConsoleClient.hiddenFieldsOf(ask("do=discard-queued-all"));

        assertThat(List.of("/check", "/mails"))
                .map(path ->
                        console.post(path, confirmed + "&before=2020-01-01").status())
                .containsOnly(400);
        assertThat(ask("do=discard-all&before=2020-01-01")).contains("Nothing to discard");
    }

    @Test
    void a_pasted_log_line_can_be_long_and_have_tabs() {
        UUID id = commit(welcome(ANN));

        assertThat(search("WARN\t" + "trace=1 ".repeat(200) + "\tEmail " + id)).contains("/mails/" + id);
        assertThat(search("a".repeat(2_000)))
                .contains("No matching emails")
                .doesNotContainPattern("id=.q.[^>]*maxlength");
        assertThat(ConsoleClient.textOf(console.get("/mails?q=" + "a".repeat(2_001))))
                .contains("2,000 characters");
    }
}
