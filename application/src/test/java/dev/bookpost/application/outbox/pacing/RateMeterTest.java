package dev.bookpost.application.outbox.pacing;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class RateMeterTest {

    private static final long SECOND = 1_000_000_000;

    private final RateMeter meter = new RateMeter();

    @Test
    void the_average_covers_only_the_last_minute() {
        for (int second = 0; second < 120; second++) {
            int events = second < 60 ? 100 : 5;
            for (int i = 0; i < events; i++) {
                meter.add(second * SECOND);
            }
        }

        assertThat(meter.perSecond(120 * SECOND)).isEqualTo(5);
        assertThat(meter.perSecond(150 * SECOND)).isEqualTo(2.5);
        assertThat(meter.perSecond(180 * SECOND)).isZero();
    }
}
