package dev.bookpost.domain.studio.heldseats;

import static dev.bookpost.domain.studio.heldseats.TestClass.NOW;
import static dev.bookpost.domain.studio.heldseats.TestClass.at;
import static dev.bookpost.domain.studio.heldseats.TestClass.rules;
import static dev.bookpost.domain.studio.heldseats.TestClass.text;
import static dev.bookpost.domain.studio.heldseats.TestClass.workshop;
import static org.assertj.core.api.Assertions.assertThat;

import dev.bookpost.domain.studio.hours.DayRange;
import dev.bookpost.domain.studio.hours.TimeRules;
import java.time.LocalDate;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Which new sessions a dropped one may have become. */
class SessionMatcherTest {

    private static String successors(TimeRules before, TimeRules after, String start) {
        return text(new SessionMatcher(before, after, NOW).successorsOf(at(start)).stream());
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            tue 16:00-17:00              | tue 18:00-19:00              | 16:00 | Tue 9 Mar 18:00
            tue 16:00-18:00              | tue 16:40-18:40              | 16:00 | Tue 9 Mar 16:40
            tue 16:00-18:00              | tue 16:40-18:40              | 17:00 | Tue 9 Mar 17:40
            tue 12:00-14:00              | tue 13:00-15:00              | 12:00 | Tue 9 Mar 14:00
            tue 09:00-10:00, 18:00-19:00 | tue 10:00-11:00, 19:00-20:00 | 18:00 | Tue 9 Mar 19:00
            """)
    void a_day_that_gains_as_many_sessions_as_it_loses_pairs_them_in_order(
            String before, String after, String time, String successor) {
        assertThat(successors(rules(before), rules(after), "Tue 9 Mar " + time)).isEqualTo(successor);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            tue 16:00-17:00                  | tue 17:00-19:00                  | Tue 9 Mar 17:00, Tue 9 Mar 18:00
            tue 16:00-17:00                  | tue 17:00-18:00; wed 16:00-17:00 | Tue 9 Mar 17:00
            tue 16:00-17:00                  | wed 16:00-17:00; thu 16:00-17:00 | Wed 10 Mar 16:00, Thu 11 Mar 16:00
            tue 16:00-17:00                  | fri 16:00-17:00                  | Fri 12 Mar 16:00
            tue 16:00-17:00                  | sat 16:00-17:00                  | Sat 6 Mar 16:00
            tue 16:00-17:00; fri 16:00-17:00 | mon 16:00-17:00; thu 16:00-17:00 | Mon 8 Mar 16:00
            tue 16:00-17:00; wed 16:00-17:00 | thu 16:00-17:00                  | Thu 11 Mar 16:00
            tue 16:00-17:00; wed 16:00-17:00 | wed 16:00-17:00                  | ''
            """)
    void otherwise_it_is_any_new_session_of_its_day_or_else_of_a_day_nearby(
            String before, String after, String successors) {
        assertThat(successors(rules(before), rules(after), "Tue 9 Mar 16:00")).isEqualTo(successors);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "Sun 14 Mar 14:00",
                "Sat 20 Mar 14:00",
                "Tue 13 Apr 15:00",
                "Thu 4 Mar 14:00",
                "Sat 11 Mar 14:00 2028"
            })
    void a_workshop_is_replaced_at_any_distance(String start) {
        SessionMatcher matcher = new SessionMatcher(workshop("Sat 13 Mar 14:00"), workshop(start), NOW);

        assertThat(matcher.successorsOf(at("Sat 13 Mar 14:00"))).containsExactly(at(start));
        assertThat(matcher.isPostponed(at("Sat 13 Mar 14:00"))).isTrue();
    }

    @Test
    void a_workshop_that_stays_on_its_day_is_not_postponed() {
        SessionMatcher matcher = new SessionMatcher(workshop("Sat 13 Mar 14:00"), workshop("Sat 13 Mar 15:00"), NOW);

        assertThat(matcher.successorsOf(at("Sat 13 Mar 14:00"))).containsExactly(at("Sat 13 Mar 15:00"));
        assertThat(matcher.isPostponed(at("Sat 13 Mar 14:00"))).isFalse();
    }

    @Test
    void two_new_dates_replace_nothing() {
        TimeRules twoSaturdays =
                rules("sat 14:00-15:00").withDays(new DayRange(LocalDate.of(2027, 3, 20), LocalDate.of(2027, 3, 27)));

        assertThat(successors(workshop("Sat 13 Mar 14:00"), twoSaturdays, "Sat 13 Mar 14:00"))
                .isEmpty();
    }
}
