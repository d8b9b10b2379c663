package dev.bookpost.application.outbox.dispatch;

import static org.assertj.core.api.Assertions.assertThat;

import dev.bookpost.application.outbox.blame.FailurePolicy;
import dev.bookpost.application.outbox.runtime.OutboxOptions;
import dev.bookpost.domain.outbox.MailGateway;
import dev.bookpost.domain.outbox.MailState;
import dev.bookpost.domain.outbox.Reply;
import dev.bookpost.domain.outbox.SendOutcome;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * A dispatcher that polls once an hour. Unlike in {@link Simulation}, a round runs only when the dispatcher asks for it. The
 * parameter says whether the store can tell that it is idle, which a serializable database cannot.
 */
class LongPollSimulationTest {

    private static final SendOutcome ACCEPTED = new SendOutcome.Delivered(new Reply(250, "250 OK"), false);
    private static final SendOutcome REFUSED = new SendOutcome.Rejected(new Reply(450, "450 Busy"), null, true, false);
    private static final SendOutcome DOWN = new SendOutcome.Unreachable(new Reply(0, "Cannot connect to it"));

    private Duration now = Duration.ZERO;
    private Duration nextRound = Duration.ZERO;
    private final SimulatedStore store = new SimulatedStore(this::instant);
    private final List<Long> roundSeconds = new ArrayList<>();
    private final List<Long> attemptSeconds = new ArrayList<>();
    private Supplier<SendOutcome> answer = () -> ACCEPTED;
    private DispatchRounds rounds;
    private int emails;

    private Instant instant() {
        return Instant.parse("2026-01-01T00:00:00Z").plus(now);
    }

    private void start(boolean hasIdleCheck) {
        DispatcherSettings usual = DispatcherSettings.DEFAULT;
        MailGateway gateway = mail -> {
            attemptSeconds.add(now.toSeconds());
            return answer.get();
        };
        rounds = new DispatchRounds(
                store,
                new FailurePolicy.Setup(OutboxOptions.DEFAULT.rules(), null),
                new DispatcherSettings(4, 20, Duration.ofHours(1), usual.sendDeadline(), usual.margin()),
                new DispatchObserver() {},
                Providers.unnamed(gateway),
                new DispatchRounds.Environment(
                        () -> now.toNanos(),
                        this::instant,
                        Runnable::run,
                        () -> {},
                        () -> hasIdleCheck && store.isIdle()));
        nextRound = now;
    }

    private SimulatedEmail commit() {
        SimulatedEmail email = new SimulatedEmail(emails++, now);
        store.add(email);
        rounds.onCommit();
        nextRound = now;
        return email;
    }

    private void runUntil(long second) {
        while (nextRound.toSeconds() < second) {
            now = nextRound;
            roundSeconds.add(now.toSeconds());
            boolean runsAgain = rounds.run();
            ProviderLane lane = rounds.lanes().active();
            for (ClaimedEmail email = lane.queue().poll();
                    email != null;
                    email = lane.queue().poll()) {
                rounds.add(lane.send().send(email));
                lane.queue().finish(email);
                runsAgain = true;
            }
            nextRound = now.plusMillis(1).plusNanos(runsAgain ? 0 : rounds.nextWait());
        }
        now = Duration.ofSeconds(second);
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void it_sends_at_the_commit_retries_after_a_minute_and_otherwise_sleeps(boolean hasIdleCheck) {
        start(hasIdleCheck);
        runUntil(600);
        answer = () -> attemptSeconds.size() == 1 ? REFUSED : ACCEPTED;

        SimulatedEmail email = commit();
        assertThat(rounds.hasWork()).isTrue();
        runUntil(3_000);

        assertThat(email.state()).isEqualTo(MailState.SENT);
        assertThat(attemptSeconds).containsExactly(600L, 660L);
        assertThat(rounds.hasWork()).isFalse();
        long awakeFor = hasIdleCheck ? 2 : 16;
        assertThat(roundSeconds)
                .allMatch(second -> List.of(0L, 180L, 600L, 660L).stream()
                        .anyMatch(from -> second >= from && second <= from + awakeFor));
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void a_new_process_makes_the_retry_that_the_last_one_left(boolean hasIdleCheck) {
        start(hasIdleCheck);
        answer = () -> attemptSeconds.size() == 1 ? REFUSED : ACCEPTED;
        commit();
        runUntil(5);

        start(hasIdleCheck);
        runUntil(600);

        assertThat(attemptSeconds).containsExactly(0L, 60L);
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void an_email_that_a_killed_process_had_claimed_is_sent_when_its_lease_ends(boolean hasIdleCheck) {
        for (long restartAfter : List.of(5L, 55L, 120L)) {
            start(hasIdleCheck);
            SimulatedEmail email = commit();
            rounds.run();
            long claimedAt = now.toSeconds();
            now = now.plusSeconds(restartAfter);

            start(hasIdleCheck);
            runUntil(claimedAt + Math.max(60, restartAfter) + 12);

            assertThat(email.state()).as("after %d s", restartAfter).isEqualTo(MailState.SENT);
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void it_stays_awake_through_an_outage_of_the_mail_server_or_the_database(boolean hasIdleCheck) {
        start(hasIdleCheck);
        answer = () -> now.toSeconds() < 300 ? DOWN : ACCEPTED;
        SimulatedEmail first = commit();
        runUntil(365);
        assertThat(first.state()).isEqualTo(MailState.SENT);

        runUntil(600);
        SimulatedEmail second = commit();
        store.isDown = true;
        runUntil(900);
        assertThat(rounds.hasWork()).isTrue();
        assertThat(rounds.isInTrouble()).isTrue();
        store.isDown = false;
        runUntil(902);
        assertThat(second.state()).isEqualTo(MailState.SENT);

        runUntil(3_000);
        assertThat(roundSeconds.getLast()).isLessThan(920);
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void it_stays_awake_until_a_heartbeat_no_longer_hangs(boolean hasIdleCheck) {
        start(hasIdleCheck);
        runUntil(100);
        store.hasHangingHeartbeats = true;
        runUntil(900);
        assertThat(rounds.isInTrouble()).isTrue();

        store.hasHangingHeartbeats = false;
        runUntil(912);
        assertThat(rounds.isInTrouble()).isFalse();

        runUntil(3_000);
        assertThat(roundSeconds.getLast()).isLessThan(930);
    }

    @ParameterizedTest
    @CsvSource({"30, 90, 180", "170, 230, 230", "400, 460, 600", "700, 5200, 5200"})
    void a_poll_learns_of_a_retry_that_another_process_has_scheduled(long writtenAt, long dueAt, long sentAt) {
        start(true);
        runUntil(writtenAt);
        SimulatedEmail email = new SimulatedEmail(0, now);
        store.add(email);
        store.save(
                List.of(email.stored.with(email.stored.progress().waitingFor(Duration.ofSeconds(dueAt - writtenAt)))));

        runUntil(10_000);

        assertThat(attemptSeconds).containsExactly(sentAt);
    }

    @Test
    void there_is_work_until_a_claim_has_shown_otherwise() {
        start(true);
        assertThat(rounds.hasWork()).isTrue();

        runUntil(1);
        assertThat(rounds.hasWork()).isFalse();
    }
}
