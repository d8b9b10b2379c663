package dev.bookpost.application.outbox.dispatch;

import static java.time.Duration.ofDays;
import static java.time.Duration.ofMinutes;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import dev.bookpost.application.outbox.dispatch.InjectedFault.Scope;
import dev.bookpost.application.outbox.dispatch.InjectedFault.Stage;
import dev.bookpost.domain.outbox.MailState;
import dev.bookpost.domain.outbox.Reason;
import java.time.Duration;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Outages that meet too few emails for one process to see a pattern. */
class QuietSystemSimulationTest extends SimulationFixture {
    private static final String SYSTEM_PROBLEM = "421 4.3.0 Temporary System Problem";

    @ParameterizedTest
    @CsvSource({"false, 1, false", "true, 1, false", "false, 3, false", "false, 1, true", "true, 1, true"})
    void a_server_that_blames_itself_kills_nothing(boolean hasFallback, int processes, boolean isJob) {
        simulation.hasFallback = hasFallback;
        simulation.processes = processes;
        if (isJob) {
            runAsJob();
        }
        List<SimulatedEmail> emails = enqueue(5, i -> ofMinutes(3L * i));

        run(InjectedFault.outage(Stage.MESSAGE, SYSTEM_PROBLEM, ofMinutes(15)));

        assertSentWithin(emails, ofMinutes(hasFallback ? 3 : 18));
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void neither_the_copies_of_a_message_nor_a_group_die_of_it(boolean isGroup) {
        List<SimulatedEmail> emails = enqueue(61);
        emails.forEach(email -> {
            email.group = isGroup ? 1 : null;
            email.message = isGroup ? email.number : 0;
        });

        run(InjectedFault.outage(Stage.MESSAGE, "451 4.3.111 Temporary server error", ofMinutes(5)));

        assertSentBy(emails, ofMinutes(7));
    }

    @ParameterizedTest
    @EnumSource(names = {"RCPT", "MESSAGE"})
    void its_reply_counts_while_it_accepts_other_emails(Stage stage) {
        simulation.hasFallback = true;
        List<SimulatedEmail> emails = enqueue(10, i -> ofSeconds(25L * i));

        run(InjectedFault.of(Scope.EMAILS, stage, SYSTEM_PROBLEM, email -> email.number == 0));

        assertDeadAfterThreeAttempts(emails.subList(0, 1));
    }

    @ParameterizedTest
    @CsvSource({
        "RCPT, 450 4.2.0 later",
        "MESSAGE, 450 4.2.0 later",
        "MESSAGE, 554 5.7.1 spam",
        "RCPT, 451 4.4.4 No route"
    })
    void any_other_refusal_of_one_email_gets_three_attempts_a_minute_apart(Stage stage, String reply) {
        simulation.hasFallback = true;
        List<SimulatedEmail> emails = enqueue(1);

        run(InjectedFault.outage(stage, reply, InjectedFault.FOREVER));

        assertDeadAfterThreeAttempts(emails);
        assertThat(emails.getFirst().tries)
                .extracting(each -> each.at().toSeconds() / 10)
                .containsExactly(0L, 6L, 12L);
    }

    @ParameterizedTest
    @CsvSource({"MESSAGE, 554 Over the limit", "RCPT, 550 5.1.90 Daily limit for message recipients"})
    void with_retry_for_a_rolling_quota_kills_nothing(Stage stage, String reply) {
        simulation.retryFor = ofDays(3);
        enqueue(60);
        enqueue(23, i -> ofSeconds(30L * i));

        run(InjectedFault.of(Scope.ROLLING_QUOTA, stage, reply, email -> true));

        assertSentBy(simulation.emails, ofDays(1));
    }

    @ParameterizedTest
    @CsvSource({"450 4.2.0 later, 72, 78", "554 5.7.1 spam, 72, 15", "451 4.3.0 Oops, 1, 37", "554 5.7.1 spam, 100, 15"
    })
    void retry_for_ends_with_a_last_try(String reply, int hours, int mostAttempts) {
        simulation.retryFor = Duration.ofHours(hours);
        SimulatedEmail email = enqueue(1).getFirst();

        run(InjectedFault.outage(Stage.MESSAGE, reply, InjectedFault.FOREVER));

        assertThat(email.stored.progress().reason()).isEqualTo(Reason.GIVEN_UP);
        assertThat(email.tries.getLast().at()).isBetween(simulation.retryFor, simulation.retryFor.plusSeconds(5));
        assertThat(email.tries).hasSizeBetween(7, mostAttempts + 1);
    }

    @ParameterizedTest
    @CsvSource({"RCPT, 550 5.1.1 Nobody here", "RCPT, 550 No such user", "MESSAGE, 552 5.3.4 Too big"})
    void with_retry_for_a_missing_mailbox_or_an_invalid_message_dies_at_once(Stage stage, String reply) {
        simulation.retryFor = ofDays(3);
        SimulatedEmail email = enqueue(1).getFirst();

        run(InjectedFault.outage(stage, reply, InjectedFault.FOREVER));

        assertThat(email.state()).isEqualTo(MailState.DEAD);
        assertThat(email.tries).hasSize(1);
    }

    @ParameterizedTest
    @CsvSource({"MESSAGE, 554 Not verified, 7", "RCPT, 552 5.2.2 Full, 7", "MESSAGE, 552 5.3.4 Too big, 150"})
    void a_fallback_that_refuses_emails_leaves_them_to_the_primary(Stage stage, String reply, int minutes) {
        simulation.hasFallback = true;
        List<SimulatedEmail> customers = enqueue(12, i -> ofSeconds(20L * i));
        enqueue(40, i -> ofSeconds(10L * i + 5));
        simulation.fallback.behaviour = InjectedFault.of(Scope.EMAILS, stage, reply, customers::contains)
                .behaviour(new Random(1));

        run(InjectedFault.outage(Stage.GREETING, "421 Closed", ofMinutes(minutes)));

        assertSentBy(simulation.emails, ofMinutes(minutes + 2));
        assertThat(customers)
                .allSatisfy(email -> assertThat(email.tries)
                        .filteredOn(each -> each.provider().equals("fallback"))
                        .as("hourly, after one retry that rules out a rate limit")
                        .hasSizeBetween(1 + minutes / 60, 2 + minutes / 60));
    }

    @ParameterizedTest
    @ValueSource(strings = {SYSTEM_PROBLEM, "554 Not verified"})
    void a_fallback_is_used_soon_after_its_own_outage_or_after_an_operator_has_repaired_it(String reply) {
        simulation.hasFallback = true;
        simulation.fallback.behaviour =
                InjectedFault.outage(Stage.MESSAGE, reply, ofSeconds(10)).behaviour(new Random(1));
        if (!reply.equals(SYSTEM_PROBLEM)) {
            simulation.askToRetryAt(ofSeconds(30));
        }
        List<SimulatedEmail> emails = enqueue(1);

        run(InjectedFault.outage(Stage.GREETING, "421 Closed", ofDays(1)));

        assertSentBy(emails, ofSeconds(65));
    }

    @ParameterizedTest
    @EnumSource(names = {"MAIL", "RCPT", "MESSAGE"})
    void the_fallback_gives_up_no_email_that_would_have_waited_for_the_primary(Stage stage) {
        simulation.hasFallback = true;
        simulation.retryFor = ofMinutes(60);
        simulation.fallback.behaviour =
                InjectedFault.outage(stage, "554 Not verified", ofDays(1)).behaviour(new Random(1));
        List<SimulatedEmail> emails = enqueue(12);

        run(InjectedFault.outage(Stage.AUTH, "535 Bad credentials", Duration.ofHours(3)));

        assertSentBy(emails, ofMinutes(185));
    }

    @Test
    void an_earlier_outage_does_not_use_up_the_hour_of_a_last_attempt() {
        List<SimulatedEmail> emails = enqueue(1);
        var refusing =
                InjectedFault.outage(Stage.MESSAGE, SYSTEM_PROBLEM, ofDays(1)).behaviour(new Random(1));
        var silent = InjectedFault.outage(Stage.NO_REPLY, 0, ofMinutes(82)).behaviour(new Random(1));
        simulation.primary.behaviour = (email, now) -> (now.toMinutes() < 67 ? refusing : silent).apply(email, now);

        simulation.run(ofDays(1));

        assertSentBy(emails, ofMinutes(135));
    }

    @Test
    void retry_now_reaches_every_email_although_some_still_fail() {
        simulation.retryFor = ofDays(3);
        List<SimulatedEmail> emails = enqueue(500);
        simulation.askToRetryAt(ofMinutes(100));

        runFailing(Stage.RCPT, 450, (email, second) -> email.number < 10 || second < 99 * 60);

        assertSentBy(emails.subList(10, 500), ofMinutes(101));
    }

    @ParameterizedTest
    @CsvSource({
        "451 4.7.0 Temporary server error, 15",
        "454 4.7.0 Temporary authentication failure, 15",
        "535 5.7.8 Bad credentials, 200"
    })
    void an_acceptance_forgets_an_earlier_refused_login_only_if_that_was_temporary(String reply, long pause) {
        SimulatedEmail second = enqueue(2, i -> Duration.ofMinutes(9L * i)).getLast();

        run(InjectedFault.of(
                InjectedFault.Scope.PROVIDER, InjectedFault.Stage.AUTH, reply, email -> email.tries.isEmpty()));

        assertThat(second.endedAt.minus(second.enqueuedAt).toSeconds()).isBetween(pause, pause + 30);
    }
}
