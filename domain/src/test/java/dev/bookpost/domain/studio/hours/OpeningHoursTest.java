package dev.bookpost.domain.studio.hours;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import dev.bookpost.domain.studio.refusal.Refusal;
import dev.bookpost.domain.studio.text.Texts;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.Locale;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** How people write hours. What follows from them is in {@link TimeRulesTest}. */
class OpeningHoursTest {

    @ParameterizedTest
    @CsvSource(delimiter = '|', value = {
        "07:00-13:00, 14:00-22:00     | 07:00-13:00, 14:00-22:00",
        "10:00-10:50, 11:00-11:50     | 10:00-10:50, 11:00-11:50",
        "7-13,14-22                   | 07:00-13:00, 14:00-22:00",
        "09.00–12.30                  | 09:00-12:30",
        "7:00 ~ 13:00                 | 07:00-13:00",
        "9시-18시                     | 09:00-18:00",
        "오전 9시~오후 6시 30분       | 09:00-18:30",
        "오후 2시~6시                 | 14:00-18:00",
        "9am-6pm                      | 09:00-18:00",
        "9:30 a.m. — 12 p.m.          | 09:30-12:00",
        "０７：００－１３：００，１４：００～２２：００ | 07:00-13:00, 14:00-22:00",
        "8-12、13-17                  | 08:00-12:00, 13:00-17:00",
        "7-22                         | 07:00-22:00",
        "8-10, 17-20                  | 08:00-10:00, 17:00-20:00",
        "오전 9시~11시 15분           | 09:00-11:15",
        "7-9pm                        | 19:00-21:00",
        "10:00-2:00                   | 10:00-14:00",
        "12-5                         | 12:00-17:00",
        "22-2                         | 22:00-02:00",
        "7-13 and 14-22               | 07:00-13:00, 14:00-22:00",
        "From 9 to 12:30              | 09:00-12:30",
        "오전 9시부터 오후 6시까지    | 09:00-18:00",
        "7시부터 9시까지와 18-20시    | 07:00-09:00, 18:00-20:00",
        "18:00-00:00                  | 18:00-24:00",
        "00:00-24:00                  | 00:00-24:00",
        "12am-12pm                    | 00:00-12:00",
        "' Closed '                   | ''",
        "휴무                         | ''",
        "''                           | ''"
    })
    void hours_are_read_as_people_write_them_and_shown_in_one_form(String typed, String shown) {
        assertThat(new OpeningHours(Map.of("mon", typed)).text()).isEqualTo(Map.of("mon", shown));
        assertThat(new OpeningHours(Map.of("mon", shown)).text()).isEqualTo(Map.of("mon", shown));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', value = {
        "21:00-14:00        | 21:00 to 14:00 ends before it starts. Did you mean 14:00-21:00?",
        "7-13, 17:00-09:00  | 17:00 to 09:00 ends before it starts. Did you mean 07:00-13:00, 09:00-17:00?",
        "09:00-09:00        | 09:00 to 09:00 ends before it starts. Did you mean 00:00-24:00?",
        "9-6                | These hours are ambiguous. Enter one of: 09:00-18:00 / 21:00-06:00.",
        "7-13, 19:00        | Add a closing time, for example 07:00-13:00, 19:00-20:00.",
        "1-5                | These hours are ambiguous. Enter one of: 01:00-05:00 / 13:00-17:00."
    })
    void hours_without_a_clear_meaning_are_asked_about(String typed, String question) {
        Refusal refusal = catchThrowableOfType(Refusal.class, () -> new OpeningHours(Map.of("mon", typed)));
        assertThat(refusal.faults().values()).map(new Texts(Locale.ENGLISH)::fault).containsExactly(question);
    }

    @ParameterizedTest
    @ValueSource(strings = {
        "07:00-25:00", "7:60-13", "13am-15", "7-13 14-22", "7-13-22", "7-13,", "0900-1800", "mornings", "-"
    })
    void what_is_no_span_of_time_is_refused(String hours) {
        assertThatThrownBy(() -> new OpeningHours(Map.of("mon", hours)))
                .isInstanceOf(RuntimeException.class)
                .isNotInstanceOf(Refusal.class);
    }

    @Test
    void a_week_of_closed_days_is_not_always_open() {
        OpeningHours never = new OpeningHours(Map.of("mon", "closed"));
        assertThat(never.on(LocalDate.parse("2027-03-01"), ZoneOffset.UTC)).isEmpty();
    }
}
