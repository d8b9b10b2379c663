package dev.bookpost.tests;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import dev.bookpost.application.desk.Mails;
import dev.bookpost.domain.Transactions;
import dev.bookpost.domain.member.Member;
import dev.bookpost.domain.member.Role;
import dev.bookpost.domain.outbox.EmailAddress;
import dev.bookpost.domain.outbox.Mail;
import dev.bookpost.domain.outbox.MailDesk;
import dev.bookpost.domain.outbox.MailDesk.DeadFilter;
import dev.bookpost.domain.outbox.MailDesk.DeadGroup;
import dev.bookpost.domain.outbox.MailDesk.DeadMail;
import dev.bookpost.domain.outbox.MailDesk.Filter;
import dev.bookpost.domain.outbox.MailDesk.Minute;
import dev.bookpost.domain.outbox.MailDesk.Overview;
import dev.bookpost.domain.outbox.MailDesk.Relay;
import dev.bookpost.domain.outbox.OutboxTransactions;
import dev.bookpost.domain.outbox.Reason;
import dev.bookpost.domain.outbox.RelayState;
import dev.bookpost.testkit.OutboxContract;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Operators and dispatchers at the same mails. */
class JooqMailDeskTest {

    private static final EmailAddress OPERATOR = new EmailAddress("operator@studio.example");
    private static final DeadFilter ANY = new DeadFilter(new Filter(null, null, null, null), null, null, null);

    private final Transactions operators = TestDatabase.DATABASE.transactions(() -> {});
    private final OutboxTransactions dispatchers = TestDatabase.DATABASE.outboxTransactions();

    @BeforeEach
    void oneMail() {
        TestDatabase.run("truncate email_outbox, email_history, email_suppression, outbox_dispatcher");
        operators.call(tx -> {
            tx.outbox().add(OutboxContract.greeting("greeting", null));
            return null;
        });
    }

    @Test
    void a_mail_that_is_claimed_at_the_same_moment_is_not_discarded() {
        CompletableFuture<Boolean> discarded = dispatchers.call(tx -> {
            List<Mail> claimed = tx.lockDue(1);
            UUID id = claimed.getFirst().id();
            CompletableFuture<Boolean> waiting = CompletableFuture.supplyAsync(() -> desk(desk -> desk.discard(List.of(id), UUID.randomUUID(), OPERATOR) == 1));
            Eventually.until(() -> !TestDatabase.get("select 1 from pg_locks where not granted").isEmpty());
            tx.save(claimed.stream().map(mail -> mail.with(OutboxContract.leased(UUID.randomUUID()))).toList());
            return waiting;
        });
        assertThat(discarded.join()).isFalse();
        assertThat(TestDatabase.<String>get("select state from email")).containsExactly("SENDING");
    }

    @Test
    void a_mail_that_somebody_sends_again_is_not_discarded_with_the_dead_ones() {
        TestDatabase.run("update email_outbox set dead = true, reason = 'REFUSED'");
        Member operator = Member.of(new EmailAddress("owner@studio.example"), ZoneOffset.UTC).withRole(Role.OPERATOR);
        CompletableFuture<Integer> discarded = desk(desk -> {
            desk.requeue(desk.findDead(ANY, 0, 10).stream().map(DeadMail::id).toList(), UUID.randomUUID(), OPERATOR);
            CompletableFuture<Integer> waiting =
                    CompletableFuture.supplyAsync(() -> new Mails(operators, null, null).discard(operator, ANY));
            Eventually.until(() -> !TestDatabase.get("select 1 from pg_locks where not granted").isEmpty());
            return waiting;
        });
        assertThat(discarded.join()).isZero();
        assertThat(TestDatabase.<String>get("select state from email")).containsExactly("PENDING");
    }

    @Test
    void two_operators_requeue_a_mail_once() {
        TestDatabase.run("update email_outbox set dead = true, reason = 'REFUSED'");
        List<UUID> dead = desk(desk -> desk.findDead(ANY, 0, 10)).stream().map(DeadMail::id).toList();
        int requeued = desk(desk -> desk.requeue(dead, UUID.randomUUID(), OPERATOR));
        int requeuedAgain = desk(desk -> desk.requeue(dead, UUID.randomUUID(), OPERATOR));
        assertThat(List.of(requeued, requeuedAgain)).containsExactly(1, 0);
    }

    @Test
    void operators_see_the_relay_as_the_dispatcher_does_that_is_worst_off() {
        assertThat(relay().state()).isEqualTo(RelayState.UNKNOWN);
        UUID dispatcher = UUID.randomUUID();
        report(dispatcher, RelayState.UNREACHABLE);
        dispatchers.call(tx -> tx.report(UUID.randomUUID(), RelayState.REACHABLE, null));
        Relay unreachable = relay();
        assertThat(unreachable.state()).isEqualTo(RelayState.UNREACHABLE);
        assertThat(unreachable.lastError()).isEqualTo("535 wrong password");
        report(dispatcher, RelayState.UNREACHABLE);
        assertThat(relay()).isEqualTo(unreachable);

        report(dispatcher, RelayState.REJECTING);
        assertThat(relay().state()).isEqualTo(RelayState.REJECTING);
        assertThat(relay().since()).isAfter(unreachable.since());
        TestDatabase.run("update outbox_dispatcher set seen_at = now() - interval '31 s' where last_error is not null");
        assertThat(relay().state()).isEqualTo(RelayState.REACHABLE);
    }

    @Test
    void an_overview_has_what_left_what_waits_and_what_died_by_its_reason() {
        TestDatabase.run("""
                insert into email_history (id, seq, kind, reference, recipient, locale, enqueued_at, due_at, finished_at,
                                           attempt_count, uncertain, state, log)
                select gen_random_uuid(), 0, 'greeting', gen_random_uuid(), 'a@b.example', 'en', now(), now() - s, now(),
                       0, false, 'SENT', '[]' from unnest(array[interval '1 s', '3 s', '2 s']) s""");
        TestDatabase.run("""
                insert into email_outbox (kind, version, reference, recipient, locale, payload, dead, reason, log)
                select 'greeting', 1, gen_random_uuid(), 'a@b.example', 'en', '{}', true, reason, '[{"text": "550 no"}]'
                from unnest(array['REFUSED', 'REFUSED', 'LOST']) reason""");
        Overview overview = desk(desk -> desk.overview(Instant.EPOCH));
        assertThat(overview.sent()).isEqualTo(3);
        assertThat(overview.slowestSeconds()).isEqualTo(3);
        assertThat(overview.lastHour()).extracting(Minute::sent, Minute::waiting).containsExactly(tuple(3, 1));
        assertThat(overview.dead()).extracting(DeadGroup::reason, DeadGroup::mails, DeadGroup::reply)
                .containsExactly(tuple(Reason.REFUSED, 2, "550 no"), tuple(Reason.LOST, 1, "550 no"));
    }

    @Test
    void dispatchers_hear_when_an_operator_resumes() {
        Instant before = report(UUID.randomUUID(), RelayState.UNREACHABLE);
        desk(desk -> {
            desk.setPaused(false, OPERATOR);
            return null;
        });
        assertThat(report(UUID.randomUUID(), RelayState.UNREACHABLE)).isNotNull().isNotEqualTo(before);
    }

    private Instant report(UUID dispatcher, RelayState relay) {
        return dispatchers.call(tx -> tx.report(dispatcher, relay, "535 wrong password"));
    }

    private Relay relay() {
        return desk(desk -> desk.stats().relay());
    }

    private <R> R desk(Function<MailDesk, R> work) {
        return operators.call(tx -> work.apply(tx.mailDesk()));
    }
}
