package dev.bookpost.domain.studio.booking;

import static org.assertj.core.api.Assertions.assertThat;

import dev.bookpost.domain.studio.hours.DayRange;
import dev.bookpost.domain.studio.hours.OpeningHours;
import dev.bookpost.domain.studio.hours.TimeRules;
import dev.bookpost.domain.studio.time.Slot;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneId;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class WholeDayTest {
    private static final ZoneId BERLIN = ZoneId.of("Europe/Berlin");
    private static final Instant NOW = Instant.parse("2027-01-01T00:00:00Z");

    @ParameterizedTest
    @CsvSource({"2027-03-27, 1", "2027-03-28, 1", "2027-10-31, 1", "2027-03-27, 2", "2027-10-15, 31"})
    void a_length_of_whole_days_follows_the_clocks(LocalDate day, int days) {
        int minutes = days * 1440;
        TimeRules rules = new TimeRules(
                BERLIN,
                new OpeningHours(Map.of()),
                DayRange.UNLIMITED,
                List.of(),
                List.of(minutes),
                1440,
                0,
                0,
                730,
                false);
        assertThat(rules.slotsOn(day, minutes, NOW)).containsExactly(Slot.ofDays(day, day.plusDays(days), BERLIN));
    }
}
