package dev.bookpost.application.outbox.dispatch;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

class DispatchScheduleTest {

    private long now;
    private final DispatchSchedule schedule = new DispatchSchedule(DispatcherSettings.DEFAULT, () -> now);

    private void passMillis(long millis) {
        now += TimeUnit.MILLISECONDS.toNanos(millis);
    }

    @Test
    void rounds_that_keep_failing_are_a_stall_after_a_minute_but_are_not_stuck() {
        for (int second = 0; second < 60; second++) {
            schedule.onRoundStart();
            passMillis(1_000);
            schedule.onRoundEnd(true);
        }
        assertThat(schedule.isStalled()).isFalse();
        passMillis(1);
        assertThat(schedule.isStalled()).isTrue();
        assertThat(schedule.isStuck()).isFalse();

        schedule.onProgress();

        assertThat(schedule.isStalled()).isFalse();
    }

    @Test
    void waiting_for_a_rare_poll_is_not_a_stall() {
        Duration poll = Duration.ofMinutes(5);
        DispatchSchedule rare = new DispatchSchedule(new DispatcherSettings(4, 20, poll, poll, poll), () -> now);
        passMillis(poll.toMillis());
        assertThat(rare.isStalled()).isFalse();
    }

    @Test
    void a_round_is_stuck_after_twenty_seconds() {
        schedule.onRoundStart();
        passMillis(20_001);
        assertThat(schedule.isStuck()).isTrue();
    }

    @Test
    void abandoned_emails_are_left_alone_for_ten_seconds_after_an_outage() {
        passMillis(60_000);
        schedule.onRoundEnd(true);
        passMillis(9_999);
        assertThat(schedule.shouldLookForAbandoned()).isFalse();
        passMillis(1);
        assertThat(schedule.shouldLookForAbandoned()).isTrue();
    }

    @Test
    void only_a_few_recent_results_of_a_backlog_wait_to_be_settled() {
        assertThat(schedule.shouldSettle(true, 39)).isFalse();
        assertThat(schedule.shouldSettle(true, 40)).isTrue();
        assertThat(schedule.shouldSettle(false, 1)).isTrue();
        passMillis(50);
        assertThat(schedule.shouldSettle(true, 1)).isTrue();
    }

    @Test
    void three_quick_commits_are_gathered() {
        schedule.onCommit();
        schedule.onCommit();
        assertThat(schedule.shouldGatherCommits()).isFalse();
        schedule.onCommit();
        assertThat(schedule.shouldGatherCommits()).isTrue();
        assertThat(schedule.shouldGatherCommits()).isFalse();
    }
}
