package dev.bookpost.application.outbox.writefailures;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.UUID;
import org.junit.jupiter.api.Test;

class UnwritableRowsTest {

    private final UUID id = UUID.randomUUID();
    private Duration now = Duration.ZERO;
    private final UnwritableRows rows = new UnwritableRows(() -> now.toNanos());

    @Test
    void the_wait_ends_thirty_seconds_after_the_first_rejection() {
        assertThat(rows.add(id)).isTrue();
        now = Duration.ofSeconds(29);
        assertThat(rows.add(id)).isFalse();
        assertThat(rows.waiting()).containsExactly(id);

        now = Duration.ofSeconds(30);
        assertThat(rows.isOverdue(id)).isTrue();
        assertThat(rows.waiting()).isEmpty();

        rows.restart(id);
        assertThat(rows.isOverdue(id)).isFalse();
    }
}
