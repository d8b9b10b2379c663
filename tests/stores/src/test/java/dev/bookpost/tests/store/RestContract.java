package dev.bookpost.tests.store;

import static org.assertj.core.api.Assertions.assertThat;

import dev.bookpost.domain.outbox.MailProgress;
import dev.bookpost.domain.outbox.MailState;
import dev.bookpost.domain.outbox.ProviderStatus;
import dev.bookpost.domain.outbox.RelayState;
import dev.bookpost.domain.outbox.Reply;
import dev.bookpost.domain.outbox.SendOutcome;
import dev.bookpost.domain.outbox.health.DispatcherReport;
import dev.bookpost.domain.outbox.store.OutboxRepository;
import dev.bookpost.outbox.OutboxMetrics;
import dev.bookpost.tests.Eventually;
import dev.bookpost.tests.jdbc.OnDatabases;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import org.junit.jupiter.api.Test;

/** What a store needs so that an outbox with a long poll interval can leave it alone. */
@OnDatabases
class RestContract extends StoreFixture {

    private static final Duration HOUR = Duration.ofHours(1);

    private Optional<Duration> timeUntilNextDue() {
        return database.store.call(OutboxRepository::timeUntilNextDue);
    }

    @Test
    void the_next_due_time_is_that_of_a_scheduled_email_or_a_lease() {
        UUID due = commit(welcome(ANN));
        assertThat(timeUntilNextDue()).isEmpty();

        commit(welcome(ANN).dueAt(Instant.now().plus(HOUR.multipliedBy(3))));
        assertThat(timeUntilNextDue().orElseThrow()).isBetween(HOUR.multipliedBy(2), HOUR.multipliedBy(3));
        commit(welcome(ANN).bulk().dueAt(Instant.now().plus(HOUR.multipliedBy(2))));
        assertThat(timeUntilNextDue().orElseThrow()).isBetween(HOUR, HOUR.multipliedBy(2));

        end(due, new MailProgress(MailState.SENDING, null, UUID.randomUUID(), HOUR, 0, null, false), null);
        assertThat(timeUntilNextDue().orElseThrow()).isBetween(Duration.ZERO, HOUR);
    }

    @Test
    void a_renewed_report_lasts_as_long_as_asked_unless_there_is_news() {
        UUID dispatcher = UUID.randomUUID();
        assertThat(database.store.renewHeartbeat(dispatcher, null, HOUR)).isEmpty();
        Instant retryAt =
                database.store.call(tx -> tx.report(dispatcher, new DispatcherReport(RelayState.REACHABLE, null, 0, 0))
                        .retryAt());

        assertThat(database.store.renewHeartbeat(dispatcher, retryAt, HOUR)).isPresent();
        database.ageReport(dispatcher, Duration.ofMinutes(50));
        assertThat(outbox.stats().relay().state()).isEqualTo(RelayState.REACHABLE);
        database.ageReport(dispatcher, Duration.ofMinutes(11));
        assertThat(outbox.stats().relay().state()).isEqualTo(RelayState.UNKNOWN);

        outbox.pause();
        outbox.resume();
        assertThat(database.store.renewHeartbeat(dispatcher, retryAt, HOUR)).isEmpty();
    }

    @Test
    void a_quota_from_an_event_is_news() {
        UUID dispatcher = UUID.randomUUID();
        Instant retryAt = database.store.call(tx -> {
            tx.deliveries().reportExhaustedQuota("resend", Instant.now());
            return tx.report(dispatcher, new DispatcherReport(RelayState.REACHABLE, null, 0, 0))
                    .retryAt();
        });

        assertThat(database.store.renewHeartbeat(dispatcher, retryAt, HOUR)).isEmpty();
    }

    @Test
    void discarding_the_first_email_of_a_group_sends_the_next_without_a_poll() {
        UUID scheduled = commit(welcome(ANN).group("order").dueAt(Instant.now().plus(HOUR)));
        outbox = builder().pollInterval(HOUR).open();
        Eventually.until(() -> database.reportsThatLast(HOUR).equals(List.of(1L, 1L)));
        UUID next = commit(welcome(ANN).group("order"));

        outbox.tryDiscard(scheduled);

        Eventually.until(() -> status(next).state() == MailState.SENT);
    }

    @Test
    void with_an_hourly_poll_it_counts_as_running_and_retries_and_resends_on_time() {
        gateway.answerWith(mail -> new SendOutcome.Rejected(new Reply(450, "450 Busy"), null, true, false));
        outbox = builder()
                .pollInterval(HOUR)
                .maxAttempts(2)
                .retryDelay(Duration.ofMillis(1_500))
                .open();
        UUID id = commit(welcome(ANN));
        outbox.wakeUp();
        Eventually.until(() -> status(id).state() == MailState.DEAD);

        gateway.answerWith(mail -> new SendOutcome.Delivered(new Reply(250, "250 OK"), false));
        outbox.requeue(id);
        Eventually.until(() -> status(id).state() == MailState.SENT);

        Eventually.until(() -> database.reportsThatLast(HOUR).equals(List.of(1L, 1L)));
        assertThat(outbox.providers()).extracting(ProviderStatus::state).containsExactly(RelayState.REACHABLE);
        outbox.close();
        assertThat(outbox.stats().relay().state()).isEqualTo(RelayState.UNKNOWN);
    }

    @Test
    void an_idle_poll_counts_as_the_last_poll() {
        SimpleMeterRegistry meters = new SimpleMeterRegistry();
        outbox = builder()
                .pollInterval(Duration.ofMillis(50))
                .metrics(new OutboxMetrics(meters))
                .open();
        Gauge lastPoll = meters.get("bookpost.last.poll.timestamp.seconds").gauge();
        Eventually.until(() -> lastPoll.value() > 0);
        double firstClaim = lastPoll.value();

        Eventually.until(() -> lastPoll.value() > firstClaim);
    }
}
