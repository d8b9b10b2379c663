package dev.bookpost.tests.providers;

import static dev.bookpost.tests.providers.ScriptedGateway.ACCEPTED;
import static dev.bookpost.tests.providers.ScriptedGateway.NO_REPLY;
import static dev.bookpost.tests.providers.ScriptedGateway.REFUSED_CONNECTION;
import static org.assertj.core.api.Assertions.assertThat;

import com.zaxxer.hikari.HikariDataSource;
import dev.bookpost.application.outbox.dispatch.DispatchObserver;
import dev.bookpost.application.outbox.dispatch.Dispatcher;
import dev.bookpost.application.outbox.dispatch.DispatcherSettings;
import dev.bookpost.application.outbox.dispatch.Providers;
import dev.bookpost.application.outbox.dispatch.Providers.NamedGateway;
import dev.bookpost.application.outbox.dispatch.TestDispatch;
import dev.bookpost.domain.outbox.RejectionCause;
import dev.bookpost.domain.outbox.RelayState;
import dev.bookpost.domain.outbox.Reply;
import dev.bookpost.domain.outbox.SendOutcome;
import dev.bookpost.domain.outbox.SendOutcome.Rejected;
import dev.bookpost.domain.outbox.SendOutcome.Unreachable;
import dev.bookpost.domain.outbox.SendReceipt;
import dev.bookpost.domain.outbox.rules.MailRules;
import dev.bookpost.persistence.outbox.postgres.JooqOutboxStore;
import dev.bookpost.tests.Eventually;
import dev.bookpost.tests.TestDatabase;
import dev.bookpost.tests.store.StoreActions;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import org.jooq.DSLContext;
import org.jooq.SQLDialect;
import org.jooq.impl.DSL;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** A running dispatcher with two providers. */
@Tag("slow")
class FailoverTest {
    private static final HikariDataSource POOL = TestDatabase.pool(TestDatabase.createOutbox("failover"));
    private static final DSLContext DB = DSL.using(POOL, SQLDialect.POSTGRES);
    private static final Duration MOMENT = Duration.ofMillis(30);
    private static final Reply REPLY = new Reply(400, "No");

    private final JooqOutboxStore store = new JooqOutboxStore(POOL, null);
    private final ScriptedGateway primary = new ScriptedGateway();
    private final ScriptedGateway fallback = new ScriptedGateway();
    private Dispatcher dispatcher;

    @BeforeEach
    void start() {
        Stream.of("email_outbox", "email_history").forEach(table -> DB.execute("delete from " + table));
        dispatcher = TestDispatch.dispatcher(
                store,
                new MailRules(Duration.ofMinutes(1), 3, MOMENT),
                new DispatcherSettings(4, 20, MOMENT, Duration.ofSeconds(20), Duration.ofSeconds(10)),
                new DispatchObserver() {},
                new Providers(new NamedGateway("resend", primary), new NamedGateway("ses", fallback)));
        dispatcher.start();
    }

    @AfterEach
    void stop() {
        dispatcher.close();
    }

    @AfterAll
    static void closePool() {
        POOL.close();
    }

    private static void enqueue(int emails) {
        DB.execute("""
                insert into email_outbox (kind, version, reference, recipient, locale, payload)
                select 'test', 1, gen_random_uuid(), i || '@mail.example', 'en', '{}' from generate_series(1, ?) i""", emails);
    }

    private static void await(int emails, String condition) {
        Eventually.until(() ->
                DB.fetchSingle("select count(*) from email where " + condition).get(0, int.class) == emails);
    }

    private List<String> states() {
        return store.providers().stream()
                .map(status -> status.name() + " " + status.state() + (status.active() ? " active" : ""))
                .toList();
    }

    /** As "Try now" in the console does. */
    private void endPauses() {
        StoreActions.setPaused(store, false);
    }

    static Stream<Arguments> outages() {
        return Stream.of(
                Arguments.of(REFUSED_CONNECTION, "UNREACHABLE"),
                Arguments.of(new Unreachable(REPLY, RelayState.PASSWORD_REFUSED), "PASSWORD_REFUSED"),
                Arguments.of(Rejected.because(RejectionCause.AUTHENTICATION, REPLY), "PASSWORD_REFUSED"),
                Arguments.of(Rejected.because(RejectionCause.QUOTA, REPLY), "QUOTA_EXCEEDED"));
    }

    @ParameterizedTest
    @MethodSource("outages")
    void a_burst_moves_to_the_fallback_and_back(SendOutcome outage, String state) {
        primary.answerWith(request -> new SendReceipt(primary.accepted.size() < 20 ? ACCEPTED : outage));
        enqueue(100);
        await(100, "state = 'SENT' and attempt_count = 0 and not uncertain");
        Eventually.until(() -> states().equals(List.of("resend " + state, "ses REACHABLE active")));
        assertThat(store.stats().relay().state()).isEqualTo(RelayState.REACHABLE);
        assertThat(primary.accepted.size() + fallback.accepted.size()).isEqualTo(100);

        primary.answer(ACCEPTED);
        endPauses();
        Eventually.until(() -> {
            if (DB.fetchCount(DSL.table("email_outbox")) == 0) {
                enqueue(1); // one at a time, or a slow machine would build up a backlog
            }
            return states().equals(List.of("resend REACHABLE active", "ses REACHABLE"));
        });
        await(0, "state <> 'SENT'");
        int throughFallback = fallback.accepted.size();
        enqueue(30);
        await(0, "state <> 'SENT'");
        assertThat(fallback.accepted).hasSize(throughFallback);
    }

    static Stream<SendOutcome> refusalsThatAreNoOutage() {
        return Stream.of(
                Rejected.because(RejectionCause.RATE_LIMIT, REPLY),
                Rejected.because(RejectionCause.SENDER, REPLY),
                new Rejected(REPLY, null, true, false, RejectionCause.AUTHENTICATION, true));
    }

    @ParameterizedTest
    @MethodSource("refusalsThatAreNoOutage")
    void rate_limits_and_replies_about_a_recipient_do_not_switch(SendOutcome refusal) {
        primary.answerWith(request -> new SendReceipt(primary.requests.isEmpty() ? refusal : ACCEPTED));
        enqueue(1);
        await(1, "state = 'SENT'");
        assertThat(fallback.requests).isEmpty();
    }

    @Test
    void a_quota_at_rcpt_moves_only_the_email_that_met_it() {
        SendOutcome quota = new Rejected(REPLY, null, true, false, RejectionCause.QUOTA, true);
        primary.answerWith(request -> new SendReceipt(primary.requests.isEmpty() ? quota : ACCEPTED));
        enqueue(1);
        await(1, "state = 'SENT'");
        enqueue(5);
        await(6, "state = 'SENT'");
        assertThat(fallback.requests).hasSize(1);
    }

    @Test
    void an_uncertain_email_waits_an_hour_for_its_provider_while_others_are_sent() {
        primary.answerWith(request -> new SendReceipt(primary.requests.isEmpty() ? NO_REPLY : REFUSED_CONNECTION));
        enqueue(1);
        await(1, "uncertain and log::text like '%Waiting for resend%'");
        enqueue(10);
        await(10, "state = 'SENT'");
        await(1, "state = 'PENDING' and attempt_count = 1");

        DB.execute("update email_delivery set assigned_at = assigned_at - interval '1 hour'");
        Eventually.until(() -> DB.execute("""
                update email_outbox set due_at = now() - interval '1 hour', next_attempt_at = now()
                where lease is null""") == 0 && fallback.accepted.size() == 11);
    }

    @Test
    void an_uncertain_email_stays_with_its_provider_if_the_other_one_does_not_take_it() {
        primary.answerWith(request -> new SendReceipt(primary.requests.isEmpty() ? NO_REPLY : REFUSED_CONNECTION));
        fallback.answer(REFUSED_CONNECTION);
        enqueue(1);
        await(1, "uncertain and log::text like '%Waiting for resend%'");
        DB.execute("update email_delivery set assigned_at = assigned_at - interval '1 hour'");
        Eventually.until(() -> {
            DB.execute(
                    "update email_outbox set due_at = now() - interval '1 hour', next_attempt_at = now() where lease is null");
            return !fallback.requests.isEmpty();
        });
        dispatcher.close();
        assertThat(DB.fetchValue("select provider from email_delivery, email_outbox where id = email_id"))
                .isEqualTo("resend");
    }

    @Test
    void a_conflict_about_the_key_is_no_outage() {
        primary.answer(new Rejected(new Reply(409, "Conflict"), null, false, true));
        enqueue(1);
        await(1, "state = 'DEAD' and uncertain and attempt_count = 3");
        assertThat(fallback.requests).isEmpty();
        assertThat(primary.keys()).containsOnly(primary.keys().getFirst());
    }

    /** Whether new emails reach the primary too depends on the time, so {@code LostRepliesSimulationTest} checks that. */
    @Test
    void the_fallback_takes_over_while_the_primary_loses_replies() {
        primary.answer(NO_REPLY);
        enqueue(1);
        await(1, "attempt_count = 2 and log::text like '%Waiting for resend%'");
        Eventually.until(() -> states().equals(List.of("resend UNREACHABLE", "ses UNKNOWN active")));

        enqueue(3);
        Eventually.until(() -> !fallback.accepted.isEmpty());
    }

    @Test
    void when_both_fail_sending_stops_and_no_attempt_counts() {
        primary.answer(REFUSED_CONNECTION);
        fallback.answer(Rejected.because(RejectionCause.QUOTA, REPLY));
        enqueue(5);
        Eventually.until(() -> states().equals(List.of("resend UNREACHABLE active", "ses QUOTA_EXCEEDED")));
        assertThat(store.stats().relay().state()).isEqualTo(RelayState.UNREACHABLE);

        fallback.answer(ACCEPTED);
        endPauses();
        await(5, "state = 'SENT' and attempt_count = 0");
    }

    @Test
    void retry_after_holds_back_all_emails_until_an_operator_ends_it() {
        primary.answerWith(request ->
                new SendReceipt(Rejected.because(RejectionCause.RATE_LIMIT, REPLY), null, Duration.ofMinutes(5)));
        Eventually.until(() -> !states().isEmpty());
        enqueue(1);
        Eventually.until(() -> states().getFirst().equals("resend THROTTLED active"));
        await(1, "state = 'PENDING'");
        assertThat(primary.requests).hasSize(1);

        primary.answer(ACCEPTED);
        endPauses();
        await(1, "state = 'SENT' and attempt_count = 0");
        assertThat(fallback.requests).isEmpty();
    }
}
