package dev.bookpost.application.outbox.routing;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

class FallbackUseTest {
    private long now;
    private final FallbackUse use = new FallbackUse(() -> now);

    @Test
    void its_state_lasts_through_the_outage_and_for_a_quarter_of_an_hour_after_its_last_use() {
        use.update(true, 0);
        assertThat(use.isRecent()).isFalse();

        use.update(true, 1);
        now += TimeUnit.HOURS.toNanos(1);
        use.update(true, 1);
        assertThat(use.isUsedInThisOutage()).isTrue();
        assertThat(use.isRecent()).isTrue();

        use.update(false, 2);
        assertThat(use.isUsedInThisOutage()).isFalse();
        assertThat(use.isRecent()).isTrue();
        now += TimeUnit.MINUTES.toNanos(15);
        assertThat(use.isRecent()).isFalse();
    }
}
