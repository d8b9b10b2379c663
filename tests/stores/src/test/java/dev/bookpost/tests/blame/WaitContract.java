package dev.bookpost.tests.blame;

import static org.assertj.core.api.Assertions.assertThat;

import dev.bookpost.application.outbox.dispatch.TestAlerts;
import dev.bookpost.domain.outbox.DelayedEmails;
import dev.bookpost.domain.outbox.Mail;
import dev.bookpost.domain.outbox.MailState;
import dev.bookpost.domain.outbox.RelayState;
import dev.bookpost.domain.outbox.Reply;
import dev.bookpost.domain.outbox.SendOutcome;
import dev.bookpost.domain.outbox.health.DelayRule;
import dev.bookpost.domain.outbox.health.DispatcherReport;
import dev.bookpost.domain.outbox.store.OutboxRepository;
import dev.bookpost.domain.outbox.store.WaitRepository;
import dev.bookpost.domain.outbox.store.WaitRepository.Wait;
import dev.bookpost.outbox.OutboxConsole;
import dev.bookpost.outbox.OutboxMetrics;
import dev.bookpost.tests.Eventually;
import dev.bookpost.tests.http.LogRecorder;
import dev.bookpost.tests.operations.ConsoleClient;
import dev.bookpost.tests.outbox.OutboxContract;
import dev.bookpost.tests.store.StoreFixture;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Function;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** The marks of waiting emails, and what operators see of them, on every database. */
abstract class WaitContract extends StoreFixture {
    private static final Duration OVER_TWO_MINUTES = Duration.ofSeconds(121);
    private static final Duration HOUR = Duration.ofHours(1);

    private <R> R waits(Function<WaitRepository, R> work) {
        return database.store.call(tx -> work.apply(tx.waits()));
    }

    private UUID waiting(Wait wait) {
        UUID id = commit(welcome(ANN));
        markDue(wait, HOUR);
        return id;
    }

    private void markDue(Wait wait, Duration delay) {
        database.store.call(tx -> {
            Reply reply = new Reply(550, "550 <b>" + wait.cause() + " for " + ANN);
            tx.waits()
                    .save(
                            tx.lockDue(100).stream()
                                    .map(mail -> mail.with(mail.progress().waitingFor(delay), reply))
                                    .toList(),
                            wait);
            return wait;
        });
    }

    private List<UUID> due() {
        return database.store.call(tx -> tx.lockDue(100).stream().map(Mail::id).toList());
    }

    @Test
    void positions_say_which_emails_are_bulk_and_which_were_enqueued_later() {
        UUID newsletter = commit(welcome(ANN).bulk());
        UUID reset = commit(welcome(ANN));
        commit(welcome(ANN));

        var positions = waits(waits -> waits.positionsOf(List.of(reset, newsletter)));

        assertThat(positions).containsOnlyKeys(newsletter, reset);
        assertThat(positions.get(newsletter).isBulk()).isTrue();
        assertThat(positions.get(reset).isBulk()).isFalse();
        assertThat(positions.get(reset).sequence())
                .isGreaterThan(positions.get(newsletter).sequence());
    }

    @Test
    void emails_that_have_waited_for_two_minutes_are_counted_with_the_commonest_reply() {
        Stream.of("QUOTA", "SENDER", "SENDER", DelayRule.GREYLISTING).forEach(cause -> waiting(new Wait(cause, 7)));
        database.passTime(OVER_TWO_MINUTES);
        waiting(new Wait("LOGIN", 7));
        database.store.call(tx ->
                Optional.ofNullable(tx.report(UUID.randomUUID(), new DispatcherReport(RelayState.REACHABLE, null, 0, 0))
                        .retryAt()));
        SimpleMeterRegistry registry = new SimpleMeterRegistry();
        outbox = builder().metrics(new OutboxMetrics(registry)).build();

        assertThat(outbox.delayed())
                .isEqualTo(new DelayedEmails(
                        3,
                        List.of(
                                new DelayedEmails.Cause("SENDER", "550 <b>SENDER for ..."),
                                new DelayedEmails.Cause("QUOTA", "550 <b>QUOTA for ..."))));
        Eventually.until(() -> registry.get("bookpost.outbox.delayed").gauge().value() == 3);
        assertThat(new ConsoleClient(() -> OutboxConsole.builder(outbox)).page("/"))
                .contains("3 emails have been waiting", "550 &lt;b&gt;SENDER", "Retry now")
                .doesNotContain("Sending normally");
    }

    @Test
    void a_mark_keeps_its_time_until_a_counted_failure_or_the_end_of_the_email() {
        waiting(new Wait("QUOTA", 7));
        UUID discarded = waiting(new Wait("QUOTA", 7));
        database.passTime(HOUR);
        markDue(new Wait("SENDER", 8), Duration.ZERO);
        assertThat(outbox.delayed().count()).isEqualTo(2);

        outbox.discard(discarded);
        assertThat(outbox.delayed().count()).isOne();
        markDue(Wait.NONE, HOUR);
        assertThat(outbox.delayed()).isEqualTo(DelayedEmails.NONE);
    }

    @Test
    void a_resent_email_starts_without_a_delay() {
        UUID id = waiting(new Wait("QUOTA", 7));
        database.passTime(OVER_TWO_MINUTES);
        database.giveUpAll();
        assertThat(outbox.delayed().count()).isZero();

        outbox.requeue(id);
        markDue(new Wait("QUOTA", 7), HOUR);
        assertThat(outbox.delayed().count()).isZero();
    }

    @Test
    void throttled_and_unclaimed_emails_count_only_while_nothing_is_sent() {
        waiting(new Wait(DelayRule.THROTTLING, Wait.NOT_HELD));
        commit(welcome(ANN));
        database.passTime(OVER_TWO_MINUTES);
        assertThat(outbox.delayed().count()).isEqualTo(2);

        assertThat(outbox.sendDue()).isOne();
        assertThat(outbox.delayed().count()).isZero();
    }

    @Test
    void a_retry_that_waits_behind_other_emails_is_delayed() {
        waiting(new Wait("UNKNOWN", Wait.NOT_HELD));
        database.passTime(HOUR.multipliedBy(2));
        end(commit(welcome(ANN)), OutboxContract.ended(MailState.SENT, null), null);

        assertThat(outbox.delayed().count()).isOne();
    }

    @Test
    void waking_takes_one_party_in_batches_and_leaves_leases_alone() {
        UUID leased = waiting(new Wait("QUOTA", 7));
        database.passTime(HOUR);
        end(leased, OutboxContract.leased(UUID.randomUUID()), null);
        List<UUID> party =
                Stream.generate(() -> waiting(new Wait("QUOTA", 7))).limit(3).toList();
        UUID other = waiting(new Wait("QUOTA", 8));
        waiting(new Wait("QUOTA", Wait.NOT_HELD));

        assertThat(Stream.generate(() -> waits(all -> all.wake(7, 7, 2))).limit(3))
                .containsExactly(2, 1, 0);
        assertThat(due()).isEqualTo(party);
        waits(all -> all.wake(0, Integer.MAX_VALUE, 10));
        assertThat(due()).hasSize(4).endsWith(other);
        assertThat(database.store.<Optional<Mail>>call(OutboxRepository::lockAbandoned))
                .isEmpty();
    }

    @Test
    void a_start_wakes_held_emails_and_resuming_wakes_the_others() {
        UUID held = waiting(new Wait("QUOTA", 7));
        UUID retried = waiting(new Wait("UNKNOWN", Wait.NOT_HELD));
        outbox.start();
        Eventually.until(() -> status(held).state() == MailState.SENT);
        assertThat(status(retried).state()).isEqualTo(MailState.PENDING);

        outbox.resume();
        Eventually.until(() -> status(retried).state() == MailState.SENT);
    }

    @Test
    void an_email_whose_retry_is_a_day_away_is_still_queued() {
        gateway.answerWith(mail -> new SendOutcome.Rejected(new Reply(554, "554 spam"), null, false, false));
        outbox = builder()
                .retryFor(Duration.ofDays(3))
                .retryDelay(Duration.ofDays(1))
                .build();
        commit(welcome(ANN));
        outbox.sendDue();

        assertThat(database.store.activitySince(Instant.EPOCH).waiting()).isOne();
    }

    @Test
    void processes_share_one_alert_about_delayed_emails() {
        UUID id = waiting(new Wait("QUOTA", 7));
        database.passTime(OVER_TWO_MINUTES);
        List<String> alerts = new ArrayList<>();
        Runnable newProcess = () -> {
            database.store.call(tx ->
                    Optional.ofNullable(tx.report(id, new DispatcherReport(RelayState.REACHABLE, null, 0, 0))
                            .retryAt()));
            TestAlerts.of(database.store, alerts::add, InstantSource.system()).check();
        };

        newProcess.run();
        newProcess.run();
        outbox.discard(id);
        newProcess.run();
        newProcess.run();

        assertThat(alerts)
                .singleElement()
                .asString()
                .contains("1 email is delayed", "QUOTA")
                .doesNotContain(ANN);
    }

    @Test
    void without_a_webhook_a_short_lived_process_logs_its_alert() {
        gateway.answerWith(mail -> new SendOutcome.Unreachable(new Reply(535, "535 No"), RelayState.PASSWORD_REFUSED));
        UUID id = commit(welcome(ANN));
        try (LogRecorder log = new LogRecorder("dev.bookpost.application.outbox.alerts")) {
            outbox.start();
            Eventually.until(() -> !status(id).log().isEmpty());
            outbox.resume(); // instead of waiting for the next probe
            Eventually.until(() -> status(id).log().size() > 1);
            outbox.close();

            Eventually.until(() -> log.messages().stream().anyMatch(line -> line.contains("rejects the credentials")));
        }
        assertThat(database.store.alerts().states())
                .as("left for a process with a webhook")
                .isEmpty();
    }
}
