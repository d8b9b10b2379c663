package dev.bookpost.tests.operations;

import static org.assertj.core.api.Assertions.assertThat;

import dev.bookpost.domain.Page;
import dev.bookpost.domain.outbox.BounceType;
import dev.bookpost.domain.outbox.Delivery;
import dev.bookpost.domain.outbox.MailState;
import dev.bookpost.domain.outbox.Reason;
import dev.bookpost.domain.outbox.Reply;
import dev.bookpost.domain.outbox.Suppression;
import dev.bookpost.domain.outbox.bounces.BounceDetails;
import dev.bookpost.domain.outbox.bounces.NewBounce;
import dev.bookpost.outbox.EmailFilter;
import dev.bookpost.outbox.OutboxConsole;
import dev.bookpost.tests.jdbc.OnDatabases;
import dev.bookpost.tests.outbox.OutboxContract;
import dev.bookpost.tests.store.StoreFixture;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Unblocking addresses and discarding wrong emails after an incident, on every database. */
@Tag("slow")
@OnDatabases
class IncidentContract extends StoreFixture {
    private static final String UNKNOWN = "550 5.1.1 Unknown";
    private static final String SINCE = "/suppressions?since=2020-01-01T00:00";

    private final ConsoleClient console = new ConsoleClient(() -> OutboxConsole.builder(outbox));

    private String ask(String form) {
        return ConsoleClient.textOf(console.post("/check", form));
    }

    private void confirm(String path, String question) {
        assertThat(console.post(path, ConsoleClient.hiddenFieldsOf(question)).status())
                .isEqualTo(303);
    }

    private List<Suppression> suppressions() {
        return database.store
                .manage(repository -> repository.suppressions().list(new Page.Request(null, 100)))
                .items();
    }

    private List<String> blocked() {
        return suppressions().stream().map(Suppression::address).toList();
    }

    private UUID refusedAndExpired(String address) {
        UUID id = dead(
                welcome(address).expiresAt(Instant.now().plus(Duration.ofHours(1))), Reason.NO_SUCH_ADDRESS, UNKNOWN);
        database.backdate("expires_at", Duration.ofHours(2));
        return id;
    }

    private UUID bounced(String address, BounceType type) {
        UUID id = commit(welcome(address));
        outbox.sendDue();
        database.store.bounces().add(List.of(new NewBounce(id, type, null, BounceDetails.NONE, true)));
        return id;
    }

    @Test
    void resending_for_unknown_addresses_also_lifts_the_refusals_of_skipped_emails() {
        refusedAndExpired(ANN);
        database.store
                .bounces()
                .add(List.of(new NewBounce(
                        refusedAndExpired("bounced@mail.example"),
                        BounceType.HARD,
                        "5.1.1",
                        BounceDetails.NONE,
                        true)));
        dead(welcome("replaced@mail.example").group("order"), Reason.NO_SUCH_ADDRESS, UNKNOWN);
        commit(welcome("replaced@mail.example").group("order"));
        dead(welcome("other@mail.example").kind("other"), Reason.NO_SUCH_ADDRESS, UNKNOWN);

        outbox.requeueAll(EmailFilter.all(), null, false);
        outbox.requeueAll(EmailFilter.all(), Reason.NO_SUCH_ADDRESS, true);
        assertThat(blocked()).hasSize(4);

        outbox.requeueAll(EmailFilter.all().kind("email"), Reason.NO_SUCH_ADDRESS, false);
        assertThat(blocked()).containsExactly("bounced@mail.example", "other@mail.example");
    }

    @Test
    void the_console_offers_to_unblock_although_every_email_has_expired() {
        refusedAndExpired(ANN);

        String question = ask("do=requeue-all&reason=NO_SUCH_ADDRESS");
        assertThat(question).contains("Unblock their addresses</button>");
        assertThat(blocked()).containsExactly(ANN);
        confirm("/mails", question);

        commit(welcome(ANN));
        assertThat(outbox.sendDue()).isOne();
        assertThat(console.page("/")).contains("Addresses unblocked by operator");
    }

    @Test
    void unblocking_since_a_time_takes_only_the_addresses_that_were_counted() {
        bounced("earlier@mail.example", BounceType.HARD);
        bounced(ANN, BounceType.HARD);
        dead(welcome("refused@mail.example"), Reason.NO_SUCH_ADDRESS, UNKNOWN);

        String question =
                console.page("/suppressions?since=" + suppressions().getFirst().suppressedAt());
        assertThat(question).contains("Unblock 2 addresses?");
        bounced("later@mail.example", BounceType.HARD);
        assertThat(blocked()).hasSize(4);
        confirm("/suppressions", question);

        assertThat(blocked()).containsExactly("earlier@mail.example", "later@mail.example");
    }

    @Test
    void unblocking_since_a_time_leaves_complaints_and_the_list_of_a_provider() {
        bounced(ANN, BounceType.COMPLAINT);
        bounced(ANN, BounceType.HARD);
        dead(welcome("inactive@mail.example"), Reason.NO_SUCH_ADDRESS, new Reply(422, "Inactive recipient"));
        UUID listed = bounced("listed@mail.example", BounceType.HARD);
        database.store.call(tx -> {
            tx.deliveries().merge(Map.of(listed, new Delivery("ses", null, null, "OnAccountSuppressionList")));
            return listed;
        });
        bounced("wrong@mail.example", BounceType.HARD);

        confirm("/suppressions", console.page(SINCE));

        assertThat(blocked()).containsExactly(ANN, "inactive@mail.example", "listed@mail.example");
        assertThat(console.page(SINCE)).contains("Nothing to unblock");
    }

    @Test
    void unblocking_since_a_time_needs_a_count_and_the_right_to_change() {
        bounced(ANN, BounceType.HARD);
        ConsoleClient viewer =
                new ConsoleClient(() -> OutboxConsole.builder(outbox).readOnly(true));

        assertThat(viewer.post("/suppressions", ConsoleClient.hiddenFieldsOf(console.page(SINCE)))
                        .status())
                .isEqualTo(403);
        assertThat(console.post("/suppressions", "since=2020-01-01").status()).isEqualTo(400);
        assertThat(console.get("/suppressions?since=soon").status()).isEqualTo(400);
        assertThat(blocked()).containsExactly(ANN);
    }

    @Test
    void the_emails_of_a_crashed_process_can_be_discarded_once_their_lease_has_ended() {
        List<UUID> ids = Stream.of("picked", "bug", "script", "good")
                .map(kind -> end(commit(welcome(ANN).kind(kind)), OutboxContract.leased(UUID.randomUUID()), null))
                .toList();
        assertThat(console.page("/mails/" + ids.getFirst())).doesNotContain("value=\"discard\"");
        assertThat(ask("do=discard-queued-all")).contains("Nothing to discard");

        database.passTime(Duration.ofDays(1));
        commit(welcome(ANN).kind("bug"));

        assertThat(console.page("/mails/" + ids.getFirst())).contains("value=\"discard\"");
        confirm("/mails", ask("do=discard-queued&id=" + ids.getFirst()));
        String question = ask("do=discard-queued-all&kind=bug");
        assertThat(question).contains("Discard 2 emails?");
        confirm("/mails", question);
        assertThat(outbox.discardQueued(EmailFilter.all().kind("script"), false).done())
                .isOne();

        assertThat(ids.subList(0, 3))
                .map(this::status)
                .allMatch(email -> email.state() == MailState.DISCARDED && email.uncertain());
        assertThat(status(ids.getLast()).state()).isEqualTo(MailState.SENDING);
    }

    @Test
    void one_action_by_subject_covers_emails_that_are_many_batches_apart() {
        outbox = builder().keepSubjects(true).secretKey("k".repeat(32)).build();
        UUID oldDead = dead(welcome(ANN).subject("Wrong"), Reason.REFUSED, "no");
        UUID oldQueued = commit(welcome(ANN).subject("Wrong"));
        end(commit(welcome(ANN)), OutboxContract.ended(MailState.SENT, null), null);
        database.addHistory(10_000, "'bob@mail.example'");
        database.addCopiesOf(dead(welcome(ANN), Reason.REFUSED, "no"), 510);
        UUID newDead = dead(welcome(ANN).subject("Wrong"), Reason.REFUSED, "no");
        UUID newQueued = commit(welcome(ANN).subject("Wrong"));

        assertThat(ask("do=requeue-all&subject=wrong")).contains("Resend 2 emails?");
        confirm("/mails", ask("do=discard-all&subject=wrong"));
        outbox.requeueAll(EmailFilter.all(), null, false);
        String list = console.page("/mails?state=WAITING&subject=wrong");
        assertThat(list).contains("Discard all</button>");
        String question =
                ask("do=discard-queued-all&" + ConsoleClient.hiddenFieldsOf(list.substring(list.indexOf("/check\""))));
        assertThat(question).contains("Discard 2 emails?");
        confirm("/mails", question);

        assertThat(List.of(oldDead, oldQueued, newDead, newQueued))
                .map(id -> status(id).state())
                .containsOnly(MailState.DISCARDED);
        assertThat(outbox.stats().pending()).isEqualTo(511);
    }
}
