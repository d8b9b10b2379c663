package dev.bookpost.tests.outbox;

import static org.assertj.core.api.Assertions.assertThat;

import dev.bookpost.application.outbox.dispatch.Dispatcher;
import dev.bookpost.application.outbox.dispatch.DispatcherClock;
import dev.bookpost.application.outbox.dispatch.DispatcherSettings;
import dev.bookpost.domain.outbox.RelayState;
import dev.bookpost.smtp.outbox.client.SmtpOptions;
import dev.bookpost.tests.Eventually;
import java.time.Duration;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** An error that one row causes must affect only that email. */
class UnwritableEmailsTest extends OutboxFixture {

    private static final String FIRST = "recipient = '1@mail.example'";
    private static final String ADD_TO_HISTORY = """
            insert into email_history (id, seq, kind, reference, recipient, locale, enqueued_at, due_at,
                                       attempt_count, uncertain, state, log)
            select id, seq, kind, reference, '', locale, now(), now(), 0, false, 'WITHDRAWN', '[]'
            from email_outbox where recipient = '1@mail.example'""";

    @AfterEach
    void removeObstacles() {
        db.execute("drop function if exists refuse cascade");
    }

    @Test
    void an_accepted_email_whose_history_cannot_be_written_is_sent_once_and_stops_nobody() {
        enqueue(100, "mail.example");
        db.execute(ADD_TO_HISTORY);
        start();

        await(99, "state = 'SENT'");
        await(0, "finished_at is null");
        assertThat(provider.recipients()).hasSize(100).doesNotHaveDuplicates();
    }

    @Test
    void shutdown_does_not_leave_such_an_email_to_be_sent_again() {
        enqueue(1, "mail.example");
        db.execute(ADD_TO_HISTORY);
        Dispatcher dispatcher = start();
        Eventually.until(() -> provider.accepted.size() == 1);

        dispatcher.close();

        assertThat(count("finished_at is null")).isZero();
    }

    @Test
    void an_accepted_email_that_cannot_be_deleted_becomes_dead_and_uncertain() {
        enqueue(100, "mail.example");
        refuse("delete on email_outbox for each row when (old." + FIRST + ")", "raise_exception");
        start();

        await(99, "state = 'SENT'");
        await(1, FIRST + " and state = 'DEAD' and uncertain and log::text like '%accepted%'");
        assertThat(provider.recipients()).hasSize(100).doesNotHaveDuplicates();
    }

    @Test
    void an_expired_email_whose_history_cannot_be_written_does_not_stop_claims() {
        enqueue(30, "mail.example");
        db.execute(ADD_TO_HISTORY);
        db.execute("update email_outbox set expires_at = now() where " + FIRST);
        start();

        await(29, "state = 'SENT'");
        assertThat(count("finished_at is null")).isZero();
    }

    @ParameterizedTest
    @ValueSource(strings = {"null", "gen_random_uuid()"})
    void an_email_that_cannot_be_leased_does_not_stop_claims(String lease) {
        settings = new DispatcherSettings(4, 20, MOMENT, Duration.ofSeconds(20), MOMENT);
        enqueue(30, "mail.example");
        db.execute("update email_outbox set lease = " + lease);
        refuse("update on email_outbox for each row when (old." + FIRST + ")", "check_violation");
        start();

        await(29, "state = 'SENT'");
        assertThat(provider.recipients()).hasSize(29).doesNotContain("1@mail.example");
    }

    @Test
    void a_result_that_cannot_be_written_in_any_form_is_kept_until_it_can() {
        enqueue(40, "mail.example");
        refuse(
                "update or delete on email_outbox for each row when (old.lease is not null and old." + FIRST + ")",
                "raise_exception");
        start();
        await(39, "state = 'SENT'");

        db.execute("drop function refuse cascade");

        Eventually.until(() -> count("state = 'SENDING'") == 0);
        assertThat(provider.recipients()).hasSize(40).doesNotHaveDuplicates();
    }

    @Test
    void a_status_report_that_cannot_be_written_does_not_stop_claims() {
        refuse("insert on outbox_dispatcher", "insufficient_privilege");
        enqueue(30, "mail.example");
        start();

        awaitSentOnce(30);
    }

    @Test
    void while_the_history_is_unavailable_leases_are_renewed_and_the_dispatcher_still_reports() {
        refuse("insert on email_history", "internal_error");
        enqueue(1, "mail.example");
        DispatcherClock clock = startWithClock(gateway(relay(), SmtpOptions.DEFAULT));
        Eventually.until(clock.dispatcher()::hasUnwrittenResults);

        assertLeaseIsRenewed(clock);
        assertThat(overview().stats().relay().state()).isEqualTo(RelayState.REACHABLE);
        db.execute("drop function refuse cascade");
        awaitSentOnce(1);
    }

    private void refuse(String event, String error) {
        db.execute("create function refuse() returns trigger language plpgsql as 'begin raise " + error + "; end'");
        db.execute("create trigger refuse before " + event + " execute function refuse()");
    }
}
