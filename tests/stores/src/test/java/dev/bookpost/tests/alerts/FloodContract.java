package dev.bookpost.tests.alerts;

import static org.assertj.core.api.Assertions.assertThat;

import dev.bookpost.application.outbox.dispatch.ClaimEmailsUseCase;
import dev.bookpost.application.outbox.dispatch.DispatchObserver;
import dev.bookpost.application.outbox.dispatch.TestDispatch;
import dev.bookpost.application.outbox.events.FailureEvents;
import dev.bookpost.application.outbox.operations.DeadBatches;
import dev.bookpost.application.outbox.operations.Operations;
import dev.bookpost.application.outbox.operations.Operator;
import dev.bookpost.application.outbox.resend.ContentKeeper;
import dev.bookpost.application.outbox.runtime.DispatchTransactions;
import dev.bookpost.application.outbox.runtime.OutboxOptions;
import dev.bookpost.domain.outbox.ActionResult;
import dev.bookpost.domain.outbox.MailState;
import dev.bookpost.domain.outbox.Reason;
import dev.bookpost.domain.outbox.contents.References;
import dev.bookpost.domain.outbox.health.AlertRepository;
import dev.bookpost.domain.outbox.resend.KeepPolicy;
import dev.bookpost.domain.outbox.rules.RecipientLimit;
import dev.bookpost.domain.outbox.search.EmailQuery;
import dev.bookpost.domain.outbox.store.ClaimSource;
import dev.bookpost.domain.outbox.store.OperatorRepository;
import dev.bookpost.domain.outbox.store.OutboxTransactions;
import dev.bookpost.outbox.EmailFilter;
import dev.bookpost.outbox.JdbcMailOutbox;
import dev.bookpost.outbox.MailOutboxBuilder;
import dev.bookpost.tests.jdbc.Dbms;
import dev.bookpost.tests.jdbc.OnDatabases;
import dev.bookpost.tests.operations.ConsoleFixture;
import dev.bookpost.tests.outbox.OutboxContract;
import java.time.Duration;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** The limit per recipient and the alert about floods, on every database. */
@OnDatabases(slowOn = Dbms.H2)
class FloodContract extends ConsoleFixture {
    private List<UUID> loop(int emails, String recipient) {
        return Stream.generate(() -> commit(welcome(recipient).group(recipient)))
                .limit(emails)
                .toList();
    }

    @Test
    void the_excess_is_dead_also_after_a_restart_and_is_resent_only_by_its_own_reason() {
        outbox = builder().maxPerRecipient(2).unlimitedRecipients(BOB).build();
        loop(1, ANN);
        loop(3, BOB);
        assertThat(outbox.sendDue()).isEqualTo(4);
        dead(welcome("cy@mail.example"), Reason.REFUSED, "no");
        outbox = builderFor(database.reopen()).maxPerRecipient(2).build();
        List<UUID> later = loop(4, ANN);
        assertThat(outbox.sendDue()).isOne();

        assertThat(List.of("/", "/mails?state=DEAD", "/mails/" + later.getLast()))
                .map(console::page)
                .allMatch(page -> page.contains("Over the limit per recipient"));
        assertThat(console.page("/mails?reason=OPERATOR"))
                .contains("Resend all 3")
                .doesNotContain("cy@");
        assertThat(ask("do=requeue-all")).contains("Send 1 email", "3 will be skipped because of the limit");
        assertThat(outbox.requeueAll(EmailFilter.all(), null, false).done()).isOne();
        assertThat(outbox.requeueAll(EmailFilter.all(), Reason.OPERATOR, false).done())
                .isEqualTo(3);
        assertThat(outbox.sendDue()).isEqualTo(4);
    }

    @Test
    void a_stopped_email_does_not_follow_a_later_one_of_its_group_that_was_sent() {
        outbox = builder().maxPerRecipient(1).build();
        List<UUID> ids = loop(3, ANN);
        outbox.sendDue();
        outbox.requeue(ids.getLast());
        outbox.sendDue();

        assertThat(outbox.tryRequeue(ids.get(1))).isEqualTo(ActionResult.SUPERSEDED);
    }

    @Test
    void a_backlog_is_no_flood_and_its_counts_go_with_retention_and_erasure() {
        outbox = builder().maxPerRecipient(2).build();
        loop(2, BOB);
        database.passTime(Duration.ofDays(7));
        loop(2, ANN);
        database.passTime(Duration.ofHours(25));
        loop(2, ANN);
        assertThat(outbox.sendDue()).isEqualTo(6);

        database.store.applyRetention(Duration.ofDays(30), 100);
        assertThat(database.dump())
                .contains(References.toId(ANN).toString())
                .doesNotContain(References.toId(BOB).toString());
        outbox.erase(ANN);
        assertThat(database.dump()).doesNotContain(References.toId(ANN).toString());
    }

    /** Runs a short job that sends one email, and returns its alerts about floods. */
    private List<String> alertsOfJob(MailOutboxBuilder job) {
        List<String> alerts = new CopyOnWriteArrayList<>();
        commit(welcome(ANN));
        try (JdbcMailOutbox running = job.alerts(alerts::add).open()) {
            running.drain(Duration.ofMinutes(1));
        }
        return alerts.stream().filter(alert -> alert.contains("one address")).toList();
    }

    @Test
    void over_100_emails_to_one_address_raise_one_alert_unless_it_is_unlimited() {
        commit(welcome(ANN));
        outbox.sendDue();
        database.addHistory(98, "'" + ANN + "'");

        assertThat(alertsOfJob(builder())).isEmpty();
        assertThat(alertsOfJob(builder().unlimitedRecipients("*@mail.example"))).isEmpty();
        assertThat(alertsOfJob(builder()))
                .singleElement()
                .asString()
                .startsWith("102 emails")
                .containsPattern("email [-0-9a-f]{36}")
                .doesNotContain(ANN);
        assertThat(alertsOfJob(builder())).isEmpty();
        assertThat(sent()).hasSize(5);
    }

    @Test
    void a_silenced_alert_can_be_raised_again_afterwards() {
        AlertRepository alerts = database.store.alerts();
        alerts.reserve("flood", true);

        alerts.confirm("flood", false); // ends the short reservation

        alerts.silence("flood", Duration.ofDays(1));
        assertThat(alerts.reserve("flood", true)).isFalse();
        alerts.silence("flood", Duration.ZERO);

        assertThat(alerts.reserve("flood", true)).isTrue();
    }

    @Test
    void emails_in_one_claim_count_together_also_if_a_later_one_has_overtaken_them() {

        IntStream.range(0, 5).forEach(number -> commit(welcome(ANN).bulk()));
        commit(welcome(ANN));
        OutboxTransactions limited = new DispatchTransactions(
                database.store,
                RecipientLimit.NONE.withMax(3),
                new ContentKeeper(KeepPolicy.NOTHING, System::nanoTime),
                FailureEvents.NONE);
        ClaimEmailsUseCase claim = new ClaimEmailsUseCase(
                limited, ClaimSource.QUEUE, OutboxOptions.DEFAULT.rules(), new DispatchObserver() {});

        assertThat(TestDispatch.claimDue(claim, 1).leased()).hasSize(1);
        assertThat(TestDispatch.claimDue(claim, 20).leased()).hasSize(2);
        assertThat(outbox.stats().dead()).isEqualTo(3);
    }

    @Test
    void a_ticked_email_over_the_limit_is_resent_but_a_filter_with_ids_skips_it() {
        outbox = builder().maxPerRecipient(1).build();
        List<UUID> ids = loop(3, ANN);
        outbox.sendDue();
        Operations command = new Operations(database.store, new Operator("shell", true, true));

        assertThat(new DeadBatches(new OperatorRepository.DeadFilter(EmailQuery.ANY.among(ids), null))
                        .requeue(command, false, 3)
                        .done())
                .isZero();
        assertThat(ask("do=requeue-all&id=" + ids.getLast())).contains("2 will be skipped");
        confirm(ask("do=requeue&state=DEAD&id=" + ids.getLast()));

        assertThat(ids)
                .map(id -> status(id).state())
                .containsExactly(MailState.SENT, MailState.DEAD, MailState.PENDING);
    }

    @Test
    void a_stopped_email_is_not_superseded_by_its_own_copy() {
        outbox = builder().maxPerRecipient(1).build();
        loop(1, ANN);
        UUID first = commit(welcome(ANN).cc(BOB).group("h"));
        commit(welcome(ANN).group("h"));
        assertThat(outbox.sendDue()).isEqualTo(2);
        assertThat(outbox.stats().dead()).isEqualTo(2);

        assertThat(outbox.tryRequeue(first)).isEqualTo(ActionResult.DONE);
    }

    @Test
    void a_stopped_email_stays_superseded_when_the_later_one_is_discarded() {
        outbox = builder().maxPerRecipient(1).build();
        UUID stopped = loop(2, ANN).getLast();
        outbox.sendDue();
        outbox.discard(loop(1, ANN).getFirst());

        assertThat(outbox.tryRequeue(stopped)).isEqualTo(ActionResult.SUPERSEDED);
    }

    @ParameterizedTest
    @EnumSource(names = {"DISCARDED", "EXPIRED", "WITHDRAWN"})
    void emails_that_were_claimed_but_cancelled_do_not_count_toward_the_limit(MailState end) {
        outbox = builder().maxPerRecipient(3).build();
        commit(welcome(ANN));
        outbox.sendDue();
        List<UUID> loop = List.of(commit(welcome(ANN)), commit(welcome(ANN)));
        OutboxTransactions limited = new DispatchTransactions(
                database.store,
                RecipientLimit.NONE.withMax(3),
                new ContentKeeper(KeepPolicy.NOTHING, System::nanoTime),
                FailureEvents.NONE);
        limited.call(tx -> limited.screen(tx, tx.lockDue(20)));
        loop.forEach(id -> end(id, OutboxContract.ended(end, null), null));

        loop(3, ANN);

        assertThat(outbox.sendDue()).isEqualTo(2);
        assertThat(outbox.stats().dead()).isOne();
    }
}
