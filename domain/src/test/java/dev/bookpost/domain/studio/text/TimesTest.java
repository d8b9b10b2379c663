package dev.bookpost.domain.studio.text;

import static org.assertj.core.api.Assertions.assertThat;

import dev.bookpost.domain.studio.time.Slot;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.util.Locale;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class TimesTest {

    private final Times times = new Times(new Texts(Locale.ENGLISH), ZoneId.of("Asia/Seoul"));

    @Test
    void a_span_names_the_day_on_which_it_ends_if_that_is_another() {
        Instant fridayEvening = Instant.parse("2026-12-18T09:00:00Z");
        assertThat(times.span(Slot.of(fridayEvening, Duration.ofMinutes(50)))).isEqualTo("18:00 – 18:50");
        assertThat(times.span(Slot.of(fridayEvening, Duration.ofHours(42))))
                .isEqualTo("18:00 – Sunday 20 December, 12:00");
    }

    @Test
    void whole_days_are_written_without_a_clock() {
        Instant midnight = Instant.parse("2026-12-17T15:00:00Z");
        assertThat(times.dayAndSpan(Slot.of(midnight, Duration.ofDays(1)))).isEqualTo("Friday 18 December");
        assertThat(times.dayAndSpan(Slot.of(midnight, Duration.ofDays(3)))).isEqualTo("18 to 20 December");
    }

    @Test
    void the_line_below_a_headline_adds_only_what_the_headline_lacks() {
        Instant now = Instant.parse("2026-12-26T10:00:00Z");
        assertThat(Stream.of(1, 2, 6).map(days -> times.belowHeadline(now.plus(Duration.ofDays(days)), now)))
                .containsExactly("Sunday 27 December", "", "2027");
    }
}
