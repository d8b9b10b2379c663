package dev.bookpost.application.outbox.bounces;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.bookpost.domain.outbox.providers.LoginRefusedException;
import java.io.IOException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class WatchedMailboxTest {
    private final List<Long> loginSeconds = new ArrayList<>();
    private final List<Long> alertSeconds = new ArrayList<>();
    private long second;
    private IOException failure;
    private final WatchedMailbox mailbox = new WatchedMailbox(
            handler -> {
                loginSeconds.add(second);
                if (failure != null) {
                    throw failure;
                }
            },
            () -> {},
            error -> alertSeconds.add(second),
            () -> Instant.parse("2026-01-01T00:00:00Z").plusSeconds(second));

    private void failUntil(long end, IOException error) {
        failure = error;
        for (; second < end; second += 5) {
            assertThatThrownBy(() -> mailbox.read(report -> {})).hasMessage(error.getMessage());
        }
    }

    @Test
    void a_refused_login_is_repeated_as_rarely_as_with_smtp_and_alerts_from_the_second_on() {
        failUntil(600, new LoginRefusedException("Wrong password"));

        assertThat(loginSeconds).containsExactly(0L, 15L, 215L, 415L);
        assertThat(alertSeconds).startsWith(15L);
    }

    @Test
    void another_failure_alerts_after_ten_minutes_without_a_success() throws IOException {
        failUntil(500, new IOException("Timeout"));
        failure = null;
        mailbox.read(report -> {});
        failUntil(1_105, new IOException("Timeout"));

        assertThat(alertSeconds).containsExactly(1_100L);
    }
}
