package dev.bookpost.application.outbox;

import static org.assertj.core.api.Assertions.assertThat;

import dev.bookpost.domain.outbox.Reply;
import dev.bookpost.domain.outbox.SendOutcome;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class SilenceTest {
    private static final SendOutcome NO_REPLY = new SendOutcome.Rejected(new Reply(0, "No reply"), null, false, true);

    private long seconds;
    private final Silence silence = new Silence(() -> TimeUnit.SECONDS.toNanos(seconds));

    private long waitAfterLostReply() {
        silence.learn(NO_REPLY);
        long start = seconds;
        while (!silence.allowsNewEmail()) {
            seconds++;
        }
        return seconds - start;
    }

    @Test
    void the_wait_grows_from_fifteen_seconds_to_fifteen_minutes() {
        assertThat(Stream.generate(this::waitAfterLostReply).limit(20))
                .startsWith(15L, 15L, 15L, 23L, 34L)
                .endsWith(900L, 900L);
    }

    @Test
    void a_refused_connection_ends_it_because_probing_is_then_free() {
        silence.learn(NO_REPLY);
        silence.learn(new SendOutcome.Unreachable(new Reply(0, "Refused")));
        assertThat(silence.lasts()).isFalse();
        assertThat(silence.allowsNewEmail()).isTrue();
    }
}
