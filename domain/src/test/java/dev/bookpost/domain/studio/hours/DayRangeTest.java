package dev.bookpost.domain.studio.hours;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneId;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class DayRangeTest {

    @ParameterizedTest
    @CsvSource({
        "03-27, 2027-03-27T22:30:00Z", // it ends after midnight
        "03-28, 2027-03-27T23:30:00Z 2027-03-28T00:30:00Z" // the clocks go forward at 2:00
    })
    void a_session_belongs_to_the_local_day_on_which_it_starts(String day, String starts) {
        LocalDate only = LocalDate.parse("2027-" + day);
        TimeRules rules = new TimeRules(
                ZoneId.of("Europe/Berlin"),
                new OpeningHours(Map.of("sat", "23:30-03:30")),
                new DayRange(only, only),
                List.of(),
                List.of(60),
                60,
                0,
                0,
                90,
                false);

        assertThat(only.minusWeeks(2).datesUntil(only.plusWeeks(2)))
                .flatMap(each -> rules.slotsOn(each, 60, Instant.parse("2027-03-01T10:01:00Z")))
                .map(slot -> slot.start().toString())
                .containsExactly(starts.split(" "));
    }
}
