package dev.bookpost.tests.operations;

import static org.assertj.core.api.Assertions.assertThat;

import dev.bookpost.application.outbox.dispatch.TestAlerts;
import dev.bookpost.application.outbox.provisional.ProvisionalMessage;
import dev.bookpost.domain.outbox.ActionResult;
import dev.bookpost.domain.outbox.MailState;
import dev.bookpost.domain.outbox.Reason;
import dev.bookpost.domain.outbox.RelayState;
import dev.bookpost.domain.outbox.health.BusyRecipient;
import dev.bookpost.domain.outbox.health.DispatcherReport;
import dev.bookpost.domain.outbox.health.Overview;
import dev.bookpost.domain.outbox.rules.RecipientLimit;
import dev.bookpost.outbox.EmailFilter;
import dev.bookpost.outbox.OutboxConsole;
import dev.bookpost.outbox.OutboxEvent;
import dev.bookpost.outbox.OutgoingEmail;
import dev.bookpost.outbox.ProvisionalOutbox;
import dev.bookpost.tests.Eventually;
import dev.bookpost.tests.jdbc.Jdbc;
import dev.bookpost.tests.jdbc.OnDatabases;
import dev.bookpost.tests.outbox.OutboxContract;
import dev.bookpost.tests.resend.LossConsole;
import dev.bookpost.tests.store.StoreFixture;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Test;

/** An email that waits for another transaction, and what an operator sees after that has rolled back, on every database. */
@OnDatabases
class ProvisionalContract extends StoreFixture {

    private static final String BOB = "bob@mail.example";

    private final ConsoleClient console = new ConsoleClient(() -> OutboxConsole.builder(outbox));

    /** Nobody is told of it, as after a crash. */
    private ProvisionalMessage store(OutgoingEmail email) {
        ProvisionalOutbox provisional = new ProvisionalOutbox(outbox);
        try (Connection connection = begin()) {
            ProvisionalMessage message = provisional.enqueue(connection, email);
            provisional.emails().postpone(connection, message);
            connection.commit();
            return message;
        } catch (SQLException e) {
            throw new IllegalStateException(e);
        }
    }

    private List<UUID> decide(OutgoingEmail email, boolean isCommitted) {
        ProvisionalMessage message = store(email);
        Instant postponedTo = status(message.ids().getFirst()).dueAt();
        new ProvisionalOutbox(outbox).emails().await(message, CompletableFuture.completedFuture(isCommitted));
        Eventually.until(() -> status(message.ids().getFirst()).state() != MailState.PENDING
                || !status(message.ids().getFirst()).dueAt().equals(postponedTo));
        return message.ids();
    }

    private UUID rolledBack(OutgoingEmail email) {
        return decide(email, false).getFirst();
    }

    private List<String> reports() {
        List<String> alerts = new ArrayList<>();
        TestAlerts.of(database.store, alerts::add, InstantSource.system()).checkAtExit();
        return alerts.stream().filter(text -> text.startsWith("Since")).toList();
    }

    @Test
    void after_a_crash_it_is_sent_in_five_minutes_or_half_the_time_until_it_expires() {
        store(welcome(ANN));
        store(welcome(BOB).expiresAt(Instant.now().plus(Duration.ofMinutes(6))));
        assertThat(outbox.sendDue()).isZero();

        database.passTime(Duration.ofMinutes(3));
        assertThat(outbox.sendDue()).isOne();
        database.passTime(Duration.ofMinutes(2));
        assertThat(outbox.sendDue()).isOne();
    }

    @Test
    void many_rollbacks_do_not_hide_an_older_loss() {
        dead(welcome(ANN), Reason.REFUSED, "550 No");
        database.passTime(Duration.ofHours(1));
        database.addCopiesOf(rolledBack(welcome(BOB)), Overview.MOST_COUNTED);
        database.markAsRolledBack(BOB);

        Overview overview = database.store.manage(repository -> repository.overview(Instant.now()));

        assertThat(overview.stats().dead()).isOne();
        assertThat(overview.dead()).extracting(Overview.DeadGroup::reason).contains(Reason.REFUSED);
    }

    @Test
    void after_a_crash_it_takes_its_key_as_it_is_claimed() {
        UUID retried = store(welcome(ANN).dedupKey("주문 \"1\"")).ids().getFirst();
        UUID alone = store(welcome(BOB).dedupKey("2")).ids().getFirst();
        commit(welcome(ANN).dedupKey("주문 \"1\""));
        database.passTime(Duration.ofMinutes(5));

        assertThat(outbox.sendDue()).isEqualTo(2);
        assertThat(status(retried).state()).isEqualTo(MailState.WITHDRAWN);
        assertThat(commit(welcome(BOB).dedupKey("2"))).isEqualTo(alone);
    }

    @Test
    void it_is_postponed_again_while_the_transaction_is_open() {
        ProvisionalMessage message = store(welcome(ANN).expiresAt(Instant.now().plusSeconds(1)));
        UUID id = message.ids().getFirst();
        Instant first = status(id).dueAt();
        CompletableFuture<Boolean> outcome = new CompletableFuture<>();

        new ProvisionalOutbox(outbox).emails().await(message, outcome);

        Eventually.until(() -> status(id).dueAt().isAfter(first));
        outcome.complete(false);
        Eventually.until(() -> status(id).reason() == Reason.ROLLED_BACK);
    }

    @Test
    void a_commit_releases_all_recipients_once_and_keeps_a_schedule() {
        Instant tomorrow = Instant.now().plus(Duration.ofDays(1)).truncatedTo(ChronoUnit.SECONDS);
        ProvisionalMessage scheduled = store(welcome(ANN).dueAt(tomorrow));
        new ProvisionalOutbox(outbox).emails().await(scheduled, CompletableFuture.completedFuture(true));
        List<UUID> first = decide(welcome(ANN).cc(BOB).dedupKey("order"), true);
        List<UUID> repeat = decide(welcome(ANN).cc("eve@mail.example").dedupKey("order"), true);

        assertThat(outbox.sendDue()).isEqualTo(2);
        assertThat(first).map(id -> status(id).state()).containsExactly(MailState.SENT, MailState.SENT);
        assertThat(repeat).map(id -> status(id).state()).containsExactly(MailState.WITHDRAWN, MailState.WITHDRAWN);
        assertThat(status(scheduled.ids().getFirst()).dueAt()).isEqualTo(tomorrow);
    }

    @Test
    void a_rollback_is_no_loss_and_is_stored_as_the_last_release_can_read_it() {
        List<OutboxEvent> events = new CopyOnWriteArrayList<>();
        outbox = builder().listener(events::add).build();
        database.store.call(tx -> tx.report(UUID.randomUUID(), new DispatcherReport(RelayState.REACHABLE, null, 0, 0)));

        List<UUID> ids = decide(welcome(ANN).cc(BOB), false);

        assertThat(ids).map(id -> status(id).reason()).containsExactly(Reason.ROLLED_BACK, Reason.ROLLED_BACK);
        String table = database.url.startsWith("jdbc:postgresql") ? "bookpost.email" : "bookpost_email";
        assertThat(Jdbc.query(database.pool, "select distinct reason from " + table))
                .containsExactly("OPERATOR");
        assertThat(outbox.stats().dead()).isZero();
        assertThat(console.page("/"))
                .contains("Sending normally", "Its transaction rolled back", "requeue-ROLLED_BACK");
        assertThat(console.page("/mails/" + ids.getFirst())).contains("AFTER_ROLLBACK");
        assertThat(console.page("/mails/" + ids.getFirst() + "?language=ko")).contains("트랜잭션이 롤백됨");
        assertThat(new LossConsole(console).listed("?reason=OPERATOR")).isEmpty();
        outbox.close();
        assertThat(events).isEmpty();
    }

    @Test
    void a_bulk_requeue_takes_it_only_if_its_reason_is_named() {
        UUID id = rolledBack(welcome(ANN));
        dead(welcome(BOB), Reason.REFUSED, "550 No");
        assertThat(outbox.stats().dead()).isOne();

        assertThat(outbox.requeueAll(EmailFilter.all(), Reason.OPERATOR, false).done())
                .isZero();
        assertThat(outbox.requeueAll(EmailFilter.all(), null, true).done()).isOne();
        new LossConsole(console).run("do=requeue-all&state=DEAD");
        assertThat(outbox.sendDue()).isOne();
        assertThat(status(id).reason()).isEqualTo(Reason.ROLLED_BACK);

        new LossConsole(console).run("do=requeue-all&reason=ROLLED_BACK");
        assertThat(outbox.sendDue()).isOne();
        assertThat(status(id).state()).isEqualTo(MailState.SENT);
    }

    @Test
    void a_rollback_or_a_duplicate_does_not_supersede_a_dead_email_of_its_group() {
        OutgoingEmail invoice = welcome(ANN).group("order").dedupKey("invoice");
        UUID refused = dead(invoice, Reason.REFUSED, "550 No");

        rolledBack(welcome(ANN).group("order"));
        UUID duplicate = decide(invoice, true).getFirst();
        UUID duplicateAfterCrash = store(invoice).ids().getFirst();
        database.passTime(Duration.ofMinutes(5));
        assertThat(outbox.sendDue()).isZero();

        assertThat(List.of(duplicate, duplicateAfterCrash))
                .map(id -> status(id).state())
                .containsOnly(MailState.WITHDRAWN);
        assertThat(outbox.tryRequeue(refused)).isEqualTo(ActionResult.DONE);
        assertThat(outbox.sendDue()).isOne();
    }

    @Test
    void rollbacks_are_no_flood() {
        rolledBack(welcome(ANN));
        rolledBack(welcome(ANN));
        commit(welcome(BOB));
        commit(welcome(BOB));

        assertThat(database.store.<List<BusyRecipient>>manage(
                        repository -> repository.busyRecipients(1, Duration.ofDays(1))))
                .extracting(BusyRecipient::address)
                .containsExactly(BOB);
    }

    @Test
    void a_requeue_outdates_the_mark() {
        UUID id = rolledBack(welcome(ANN));
        assertThat(outbox.requeue(id)).isTrue();

        end(id, OutboxContract.ended(MailState.DEAD, RecipientLimit.REASON), RecipientLimit.NOTE);

        assertThat(status(id).reason()).isEqualTo(RecipientLimit.REASON);
        assertThat(outbox.stats().dead()).isOne();
    }

    @Test
    void rollbacks_are_reported_at_most_daily_and_apart_from_losses() {
        rolledBack(welcome(ANN));
        assertThat(reports())
                .singleElement()
                .asString()
                .contains("1 email was not sent, because its transaction rolled back");

        database.passTimeWithAlerts(Duration.ofHours(2));
        rolledBack(welcome(ANN));
        rolledBack(welcome(ANN));
        dead(welcome(BOB), Reason.REFUSED, "550 No");
        assertThat(reports())
                .singleElement()
                .asString()
                .contains("1 email is dead")
                .doesNotContain("rolled back");

        database.passTimeWithAlerts(Duration.ofDays(1));
        assertThat(reports()).singleElement().asString().contains("2 emails were not sent");
        database.passTimeWithAlerts(Duration.ofDays(1));
        assertThat(reports()).isEmpty();
    }
}
