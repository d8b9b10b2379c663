package dev.bookpost.tests.pacing;

import static org.assertj.core.api.Assertions.assertThat;

import dev.bookpost.application.outbox.dispatch.Dispatcher;
import dev.bookpost.application.outbox.dispatch.DispatcherSettings;
import dev.bookpost.domain.outbox.Backoff;
import dev.bookpost.domain.outbox.EmailAddress;
import dev.bookpost.domain.outbox.RelayState;
import dev.bookpost.domain.outbox.health.MailFlow;
import dev.bookpost.domain.outbox.providers.RelayCheck;
import dev.bookpost.domain.outbox.rules.MailRules;
import dev.bookpost.domain.outbox.rules.RetryPolicy;
import dev.bookpost.smtp.outbox.client.SmtpOptions;
import dev.bookpost.smtp.outbox.client.SmtpRelayCheck;
import dev.bookpost.tests.Eventually;
import dev.bookpost.tests.outbox.OutboxFixture;
import dev.bookpost.tests.smtp.MockProvider;
import java.time.Duration;
import java.util.Locale;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("slow")
class ProviderLimitsTest extends OutboxFixture {

    static final String SES_RATE = "454 Throttling failure: Maximum sending rate exceeded.";

    @Test
    void a_rate_limit_costs_no_attempt_and_shows_as_throttled() {
        AtomicLong clock = new AtomicLong();
        provider.script = MockProvider.rateLimit(7, "DOT", SES_RATE, clock::get);
        enqueue(14, "mail.example");
        start();
        Eventually.until(() -> overview().stats().relay().state() == RelayState.THROTTLED);

        clock.addAndGet(TimeUnit.SECONDS.toNanos(1));
        awaitSentOnce(14);
    }

    @ParameterizedTest
    @ValueSource(strings = {"GREETING", "MAIL", "DOT"})
    void a_connection_limit_costs_no_attempt(String at) {
        provider.script = (stage, argument) ->
                stage.equals(at) && provider.open.size() > 3 ? "432 4.3.2 Concurrent connections limit exceeded" : null;
        enqueue(60, "mail.example");
        start();
        awaitSentOnce(60);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            DATA | 550 5.4.5 Daily user sending limit exceeded                  | QUOTA_EXCEEDED
            RCPT | 550 5.4.5 Daily user sending limit exceeded                  | QUOTA_EXCEEDED
            RCPT | 550 5.1.0 <studio@hangang.example>: Sender address rejected  | SENDER_REFUSED
            DOT  | 554 Message rejected: Email address is not verified.         | SENDER_REFUSED
            DOT  | 554 5.7.1 The sender address is unauthorized                 | SENDER_REFUSED
            """)
    void a_problem_with_our_account_is_named_and_kills_nothing(String stage, String reply, MailFlow flow) {
        provider.answer(stage, reply);
        enqueue(15, "mail.example");
        enqueue(15, "other.example");
        start();
        awaitFlow(flow);
        provider.answer(stage, null);
        awaitSentOnce(30);
    }

    @Test
    void a_552_that_is_not_about_the_size_is_an_unknown_reply() {
        provider.answer("DOT", "552 5.7.1 This account is no longer active");
        enqueue(30, "mail.example");
        start();
        awaitFlow(MailFlow.REJECTING);
        provider.answer("DOT", null);

        await(30, "state in ('SENT', 'DEAD')");
        assertThat(count("state = 'SENT'")).isEqualTo(30);
        assertThat(provider.recipients()).hasSize(30).doesNotHaveDuplicates();
    }

    @ParameterizedTest
    @ValueSource(strings = {"450 4.2.0 Greylisted", "451 4.7.1 Try later", "450 4.4.3 Temporary lookup failure"})
    void greylisting_counts_only_after_an_hour(String reply) {
        provider.answer("RCPT", reply);
        enqueue(3, "mail.example");
        Dispatcher first = start();
        await(3, "jsonb_array_length(log) > 3 and attempt_count = 0");
        first.close();
        db.execute("update email_outbox set failing_since = now() - interval '61 minutes'");
        start();
        await(3, "state = 'DEAD' and attempt_count = 3");
    }

    @ParameterizedTest
    @CsvSource({
        "550 5.4.5 Daily limit exceeded, 450 4.2.0 Greylisted",
        "450 4.2.0 Too much mail, 450 4.2.0 Greylisted",
        "450 4.7.1 <a@b>: Recipient address rejected: Rate limit, 450 4.7.1 <a@b>: Recipient address rejected: Greylisted"
    })
    void the_greylisting_hour_does_not_include_earlier_rejections(String earlier, String greylisted) {
        provider.answer("RCPT", greylisted);
        enqueue(1, "mail.example");
        db.execute("""
                update email_outbox set failing_since = now() - interval '2 hours',
                    log = '[{"at": "2026-01-01T00:00:00Z", "code": 550, "text": "%s"}]'""".formatted(earlier));
        start();
        await(1, "jsonb_array_length(log) > 3");
        assertThat(count("attempt_count = 0")).isOne();
    }

    @Test
    void the_greylisting_hour_does_not_restart_after_three_days() {
        provider.answer("RCPT", "450 4.2.0 Greylisted");
        enqueue(1, "mail.example");
        db.execute(
                "update email_outbox set failing_since = now() - interval '2 hours', due_at = now() - interval '73 hours'");
        start();
        await(1, "state = 'DEAD' and attempt_count = 3");
    }

    @Test
    void a_deferred_email_dies_after_three_days() {
        provider.answer("DOT", SES_RATE);
        enqueue(1, "mail.example");
        db.execute("update email_outbox set failing_since = now() - interval '73 hours'");
        start();
        await(1, "reason = 'GIVEN_UP'");
    }

    @ParameterizedTest
    @ValueSource(strings = {"450 4.2.0 later", "450 4.2.0 <greylisted@mail.example> later"})
    void any_other_temporary_failure_dies_after_exactly_three_attempts(String reply) {
        provider.answer("RCPT", reply);
        enqueue(1, "mail.example");
        start();
        await(1, "state = 'DEAD' and attempt_count = 3 and jsonb_array_length(log) = 3");
    }

    @ParameterizedTest
    @CsvSource({"GREETING, 421 Closed", "RCPT, 451 4.7.1 Greylisted", "RCPT, 550 5.1.1 User unknown"})
    void the_literal_rule_counts_every_failure(String stage, String reply) {
        rules = new MailRules(MINUTE, 3, MOMENT, new RetryPolicy(true, Backoff.EXPONENTIAL, Set.of()), MINUTE);
        provider.answer(stage, reply);
        enqueue(6, "mail.example");
        start();
        await(6, "state = 'DEAD' and attempt_count = 3 and jsonb_array_length(log) = 3");
    }

    @Test
    void an_urgent_email_overtakes_a_throttled_backlog_but_not_its_own_group() {
        settings = settings.withMaxPerSecond(5);
        enqueue(2_000, "mail.example");
        db.execute("update email_outbox set bulk = true");
        enqueue(email("first@mail.example", "group").asBulk());
        enqueue(email("second@mail.example", "group"));
        start();
        Eventually.until(() -> !provider.accepted.isEmpty());
        enqueue(email("reset@mail.example", null));
        int before = provider.accepted.size();
        Eventually.until(() -> provider.recipients().contains("reset@mail.example"));
        assertThat(provider.recipients().indexOf("reset@mail.example")).isLessThan(before + 15);
        assertThat(provider.recipients()).doesNotContain("second@mail.example");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            RCPT | 553 5.7.1 <studio@hangang.example>: Sender address rejected     | SENDER_REFUSED
            DOT  | 554 Email address is not verified: studio@hangang.example       | SENDER_REFUSED
            DOT  | 554 Email address is not verified: ann@mail.example             | OTHER
            MAIL | 530 5.7.0 Authentication required                               | PASSWORD_REFUSED
            MAIL | 530 5.7.0 Must issue a STARTTLS command first                   | PORT_WANTS_STARTTLS
            MAIL | 550 5.7.30 Basic authentication is not supported                | OAUTH_REQUIRED
            DOT  | 454 Throttling failure: Daily message quota exceeded            | LIMIT_REACHED
            DOT  | 550 You have reached your daily email sending quota.            | LIMIT_REACHED
            DOT  | 554 Message rejected: Sending suspended for this account        | LIMIT_REACHED
            DOT  | 550 Too many requests. You can only make 10 requests per second | LIMIT_REACHED
            DOT  | 450 The hangang.example domain is not verified                  | SENDER_REFUSED
            RCPT | 550 5.1.1 host mx.example said: 550 Sender address rejected     | RECIPIENT_REFUSED
            GREETING | 421 4.3.2 Service not available                             | DEFERRED
            DOT  | 451 4.3.0 Local error                                           | DEFERRED
            RCPT | 450 4.2.1 Mailbox busy                                          | DEFERRED
            """)
    void the_test_email_names_the_right_setting(String stage, String reply, RelayCheck.Finding finding) {
        provider.answer(stage, reply);
        SmtpRelayCheck check = new SmtpRelayCheck(relay(), SENDER, MINUTE, SmtpOptions.DEFAULT);
        assertThat(check.run(new EmailAddress("ann@mail.example"), Locale.ENGLISH)
                        .finding())
                .isEqualTo(finding);
    }

    @Test
    void abandoned_urgent_emails_go_before_a_throttled_backlog_of_reminders() {
        settings = new DispatcherSettings(4, 20, MOMENT, Duration.ofSeconds(20), MOMENT).withMaxPerSecond(10);
        enqueue(500, "reminder.example");
        db.execute("update email_outbox set bulk = true");
        db.execute("update email_outbox set lease = id where recipient like '1_@%'");
        enqueue(10, "urgent.example");
        db.execute("update email_outbox set lease = id where not bulk");
        start();

        Eventually.until(() -> provider.accepted.size() >= 20);
        assertThat(provider.recipients().subList(0, 20))
                .filteredOn(recipient -> recipient.endsWith("@urgent.example"))
                .hasSize(10);
    }
}
