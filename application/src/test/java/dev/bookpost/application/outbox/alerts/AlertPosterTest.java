package dev.bookpost.application.outbox.alerts;

import static org.assertj.core.api.Assertions.assertThat;

import dev.bookpost.domain.outbox.AlertChannel;
import java.io.IOException;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import org.junit.jupiter.api.Test;
import org.slf4j.Logger;
import org.slf4j.event.SubstituteLoggingEvent;
import org.slf4j.helpers.SubstituteLogger;

class AlertPosterTest {
    private final Queue<SubstituteLoggingEvent> logged = new ArrayDeque<>();
    private final Logger log = new SubstituteLogger("alerts", logged, false);
    private final List<Long> triedAtMinutes = new ArrayList<>();
    private Instant now = Instant.EPOCH;
    private IOException failure;
    private final AlertPoster poster = posterTo(text -> {
        triedAtMinutes.add(now.getEpochSecond() / 60);
        if (failure != null) {
            throw failure;
        }
    });

    private AlertPoster posterTo(AlertChannel channel) {
        return new AlertPoster(channel, () -> now);
    }

    private void offerFor(int minutes) {
        for (int minute = 0; minute < minutes && !poster.post("Report", log); minute++) {
            now = now.plusSeconds(60);
        }
    }

    @Test
    void a_refusing_channel_is_tried_ever_more_rarely_and_each_text_is_logged_once() {
        failure = new SlowRetryException("HTTP 400");

        offerFor(100);
        assertThat(poster.post("Another", log)).isFalse();

        assertThat(triedAtMinutes).containsExactly(0L, 1L, 3L, 7L, 15L, 31L, 61L, 91L);
        assertThat(logged)
                .filteredOn(line -> line.getMessage().startsWith("Alert:"))
                .map(line -> line.getArgumentArray()[0])
                .containsExactly("Report", "Another");
    }

    @Test
    void an_unavailable_channel_is_tried_at_every_offer_for_an_hour() {
        failure = new IOException("HTTP 503");

        offerFor(130);

        assertThat(triedAtMinutes).startsWith(0L, 1L, 2L).endsWith(60L, 61L, 62L, 64L, 68L, 76L, 92L, 122L);
    }

    @Test
    void a_delivery_ends_the_back_off() {
        failure = new SlowRetryException("HTTP 400");
        offerFor(10);
        failure = null;
        offerFor(10);

        failure = new SlowRetryException("HTTP 400");
        offerFor(2);

        assertThat(triedAtMinutes).endsWith(7L, 15L, 15L, 16L);
    }

    @Test
    void any_channel_gets_inert_text() {
        List<String> posted = new ArrayList<>();

        posterTo(posted::add).post("550 <!channel>", log);

        assertThat(posted).containsExactly("550 ‹!channel>");
    }
}
