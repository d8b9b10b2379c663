package dev.bookpost.application.outbox.dispatch;

import static java.time.Duration.ofDays;
import static java.time.Duration.ofHours;
import static java.time.Duration.ofMinutes;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;

import dev.bookpost.domain.outbox.BounceType;
import dev.bookpost.domain.outbox.MailGateway;
import dev.bookpost.domain.outbox.Reply;
import dev.bookpost.domain.outbox.SendOutcome;
import dev.bookpost.smtp.outbox.client.ParsedReplies;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Processes that schedule their own polls and alert checks report every loss, call nothing a stop falsely, and are never late. */
@Tag("slow")
class RuntimeSimulationTest extends SimulationFixture {
    private static final MailGateway UNREACHABLE = mail -> new SendOutcome.Unreachable(new Reply(0, "Cannot connect"));

    /** {@code -Dsimulation.runs=N} runs more seeds, and {@code -Dsimulation.seed=N} one. */
    @Test
    void the_promises_hold_for_fixed_seeds() {
        Long only = Long.getLong("simulation.seed");
        check(only == null ? LongStream.range(0, Long.getLong("simulation.runs", 40)) : LongStream.of(only));
    }

    @Test
    @Tag("full")
    @Tag("simulation")
    void the_promises_hold_in_a_long_run() {
        check(LongStream.range(0, Long.getLong("simulation.runs", 1_000)).parallel());
    }

    private static void check(LongStream seeds) {
        seeds.forEach(seed -> assertThatCode(new LossScenario(seed)::runAndCheck)
                .as("seed %d", seed)
                .doesNotThrowAnyException());
    }

    private SimulatedProcess start(MailGateway gateway) {
        return new SimulatedProcess(simulation, ofSeconds(1), gateway);
    }

    private List<String> alertsWithin(Duration time) {
        simulation.processes = 0;
        simulation.enqueueAt(time.plusDays(1)); // keeps it running
        simulation.run(time);
        return simulation.alerts.stream().map(Simulation.Alert::text).toList();
    }

    @Test
    void an_alert_check_that_finds_a_due_email_wakes_the_dispatcher() {
        SimulatedProcess process = new SimulatedProcess(simulation, ofHours(1), simulation.primary);
        List<SimulatedEmail> fromSql = enqueue(1, i -> ofMinutes(11));
        simulation.at(ofMinutes(13), process.work::onNews);

        assertThat(alertsWithin(ofHours(2))).isEmpty();
        assertSentBy(fromSql, ofMinutes(13).plusSeconds(6));
    }

    @Test
    void an_expiry_that_unblocks_a_group_wakes_the_dispatcher() {
        simulation.retryFor = ofDays(3);
        List<SimulatedEmail> group = enqueue(2, i -> Duration.ZERO);
        group.forEach(email -> email.group = 1);
        group.getFirst().lifetime = ofMinutes(20);
        simulation.primary.behaviour = InjectedFault.of(
                        InjectedFault.Scope.EMAILS,
                        InjectedFault.Stage.MESSAGE,
                        "554 5.7.1 Spam",
                        group.getFirst()::equals)
                .behaviour(new Random(1));
        new SimulatedProcess(simulation, ofHours(1), simulation.primary).work.onCommit();

        assertThat(alertsWithin(ofHours(2)))
                .allMatch(text -> text.startsWith("Since"))
                .anyMatch(text -> text.contains("1 email has expired"));
        assertSentBy(group.subList(1, 2), ofMinutes(21));
    }

    @Test
    void refused_emails_that_wait_through_a_restart_are_no_stop() {
        simulation.retryFor = ofDays(3);
        List<SimulatedEmail> spam = enqueue(3, i -> ofSeconds(10L * i));
        enqueue(3, i -> ofSeconds(10L * i + 5));
        simulation.primary.behaviour = InjectedFault.of(
                        InjectedFault.Scope.EMAILS, InjectedFault.Stage.MESSAGE, "554 5.7.1 Spam", spam::contains)
                .behaviour(new Random(1));
        simulation.at(ofMinutes(5), start(simulation.primary)::exit);
        simulation.at(ofMinutes(5), () -> start(simulation.primary));

        assertThat(alertsWithin(ofHours(2))).isNotEmpty().allMatch(text -> text.contains("delayed (554 5.7.1 Spam"));
    }

    @ParameterizedTest
    @ValueSource(longs = {5, 100, 400})
    void one_replica_that_cannot_reach_the_server_gets_one_message(long secondsApart) {
        start(UNREACHABLE);
        start(simulation.primary);
        enqueue((int) (3_600 / secondsApart), i -> ofSeconds(secondsApart * i));

        assertThat(alertsWithin(ofHours(2)))
                .singleElement()
                .asString()
                .startsWith("One process cannot send emails: the mail server is unreachable.");
    }

    @Test
    void one_failed_connection_of_a_replica_alerts_nobody() {
        simulation.at(ofSeconds(5), () -> start(simulation.primary));
        start(UNREACHABLE);
        enqueue(1);

        assertThat(alertsWithin(ofHours(1))).isEmpty();
    }

    @Test
    void two_replicas_that_cannot_reach_the_server_are_a_stop() {
        start(UNREACHABLE);
        start(UNREACHABLE);
        enqueue(1);

        assertThat(alertsWithin(ofMinutes(1))).singleElement().asString().contains("has stopped");
    }

    @Test
    void one_mistyped_address_a_day_gives_one_report_a_day() {
        SimulatedProcess process = new SimulatedProcess(simulation, ofMinutes(1), simulation.primary);
        enqueue(4, Duration::ofDays)
                .forEach(email -> simulation.at(email.enqueuedAt.plusMinutes(2), () -> {
                    simulation.store.problems.bounce(email, BounceType.HARD, "5.1.1");
                    process.work.onNews();
                }));

        assertThat(alertsWithin(ofDays(5)))
                .hasSize(4)
                .allMatch(text -> text.endsWith("1 email has bounced (5.1.1 no such address)."));
    }

    @ParameterizedTest
    @CsvSource({
        "MAIL, 421 4.3.2 Service not available, 1",
        "MAIL, 451 Error, 1",
        "DOT, 421 4.3.0 Temporary system problem, 1",
        "DOT, 451 4.3.0 Temporary system problem, 2",
        "DOT, 554 5.7.1 Account suspended, 3"
    })
    void an_older_deferred_email_hides_no_stop(String step, String reply, int emails) {
        simulation.retryFor = ofDays(3);
        SimulatedEmail deferred = enqueue(2, i -> ofSeconds(10L * i)).getFirst();
        enqueue(emails, i -> ofMinutes(5));
        simulation.primary.behaviour = (email, now) -> {
            if (now.compareTo(ofMinutes(5)) >= 0) {
                return SimulatedProvider.Response.failure(
                        ParsedReplies.of(step, reply, email.from(), email.recipient()));
            }
            return email.equals(deferred)
                    ? SimulatedProvider.Response.failure(
                            ParsedReplies.of("RCPT", "452 4.2.2 Mailbox full", email.from(), email.recipient()))
                    : SimulatedProvider.ACCEPT;
        };
        start(simulation.primary);

        assertThat(alertsWithin(ofMinutes(10)))
                .as("%s", simulation.store.stats())
                .anyMatch(text -> text.contains("has stopped"));
    }

    @ParameterizedTest
    @CsvSource({"DOT, 421 4.3.0 Temporary system problem", "DOT, 450 Busy", "RCPT, 450 4.2.0 Greylisted"})
    void a_job_reports_the_emails_that_it_leaves_waiting_for_a_retry(String step, String reply) {
        List<SimulatedEmail> deferred = enqueue(2, i -> Duration.ZERO);
        enqueue(1, i -> ofSeconds(3));
        simulation.primary.behaviour = (email, now) -> deferred.contains(email)
                ? SimulatedProvider.Response.failure(ParsedReplies.of(step, reply, email.from(), email.recipient()))
                : SimulatedProvider.ACCEPT;
        simulation.at(ofSeconds(8), start(simulation.primary)::exit);

        assertThat(alertsWithin(ofMinutes(1))).singleElement().asString().contains("has exited", "Unsent emails: 2.");
    }

    @Test
    void a_process_with_a_long_poll_interval_counts_as_resting_only_while_it_rests() {
        SimulatedProcess process = new SimulatedProcess(simulation, ofHours(1), simulation.primary);
        List<Boolean> resting = new ArrayList<>();
        // A commit in every round keeps it awake.
        LongStream.range(0, 100).forEach(i -> simulation.at(ofSeconds(60).plusMillis(5 * i), process.work::onCommit));
        Stream.of(ofSeconds(59), ofSeconds(60).plusMillis(400), ofSeconds(120))
                .forEach(time -> simulation.at(
                        time,
                        () -> resting.add(
                                simulation.store.heartbeats().getFirst().isResting())));

        assertThat(alertsWithin(ofMinutes(5))).isEmpty();
        assertThat(resting).containsExactly(true, false, true);
    }
}
