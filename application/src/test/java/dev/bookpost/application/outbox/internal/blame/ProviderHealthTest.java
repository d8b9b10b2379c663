package dev.bookpost.application.outbox.internal.blame;

import static org.assertj.core.api.Assertions.assertThat;

import dev.bookpost.application.outbox.ClaimedEmails;
import dev.bookpost.domain.outbox.RejectionCause;
import dev.bookpost.domain.outbox.RelayState;
import dev.bookpost.domain.outbox.Reply;
import dev.bookpost.domain.outbox.SendOutcome;
import dev.bookpost.domain.outbox.SendOutcome.Rejected;
import dev.bookpost.domain.outbox.SendOutcome.Unreachable;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class ProviderHealthTest {

    private static final Reply REPLY = new Reply(0, "");

    private long seconds;
    private final ProviderHealth health = new ProviderHealth(() -> TimeUnit.SECONDS.toNanos(seconds));

    private void learn(SendOutcome outcome) {
        health.learn(BlameTest.failure(ClaimedEmails.create().mail(), outcome), new Verdict.AsReported(), true);
    }

    private long pauseAfterFailure() {
        learn(new Unreachable(REPLY));
        long start = seconds;
        while (health.isPaused()) {
            seconds++;
        }
        return seconds - start;
    }

    @Test
    void the_pause_doubles_up_to_a_minute() {
        assertThat(Stream.generate(this::pauseAfterFailure).limit(8))
                .containsExactly(1L, 2L, 4L, 8L, 16L, 32L, 60L, 60L);
    }

    @Test
    void any_answer_ends_the_pause() {
        assertThat(health.outage()).isNull();
        learn(new Unreachable(REPLY));
        assertThat(health.isPaused()).isTrue();
        assertThat(health.outage()).isEqualTo(RelayState.UNREACHABLE);
        assertThat(health.trouble()).isEqualTo(RelayState.UNREACHABLE);

        learn(new Rejected(REPLY, null, false, false));

        assertThat(health.isPaused()).isFalse();
        assertThat(health.outage()).isNull();
    }

    @Test
    void after_an_operator_has_ended_a_pause_the_next_is_short() {
        for (int failure = 0; failure < 6; failure++) {
            pauseAfterFailure();
        }
        health.endPause();

        assertThat(pauseAfterFailure()).isOne();
    }

    @ParameterizedTest
    @EnumSource
    void a_reply_to_rcpt_pauses_nobody_else(RejectionCause cause) {
        learn(new Rejected(REPLY, null, false, false, cause, true));
        assertThat(health.isPaused()).isFalse();
    }
}
