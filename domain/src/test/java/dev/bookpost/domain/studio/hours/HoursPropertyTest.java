package dev.bookpost.domain.studio.hours;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import dev.bookpost.domain.studio.refusal.Refusal;
import java.time.LocalTime;
import java.time.format.DateTimeFormatter;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class HoursPropertyTest {
    private static final List<String> CLEAR_FORMATS = List.of("HH:mm", "HH.mm", "h:mma", "h:mm a", "a h시 mm분");

    private final Random random = new Random(1);

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "09:00-12:00, 1-5pm | 09:00-12:00, 13:00-17:00",
                "11am-2am | 11:00-23:00, 23:00-02:00",
                "6pm-12 | 18:00-24:00",
                "9:00-9:45, 9:45-10:30 | 09:00-09:45, 09:45-10:30",
                "8:00-8:45, 8:45-9:30, 9:30-10:15 | 08:00-08:45, 08:45-09:30, 09:30-10:15",
                "7:00-7:50, 10:00-10:50 | 07:00-07:50, 10:00-10:50",
                "6pm-10:30 | 18:00-22:30",
                "0-24 | 00:00-24:00"
            })
    void mixed_notations_are_read_as_meant(String typed, String meant) {
        assertThat(read(typed)).isEqualTo(meant);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "9-13, 2-6 | 14:00-18:00",
                "2-6, 19-21 | 14:00-18:00",
                "14-18, 7-9 | 19:00-21:00",
                "7-8, 8-9 | 07:00-08:00, 08:00-09:00 / 19:00-20:00, 20:00-21:00",
                "9-6, 7-8 | 09:00-18:00, 19:00-20:00",
                "3-4, 10:00-11:00 | 15:00-16:00, 10:00-11:00",
                "07:00-08:00, 12:00, 18:00-19:00 | 07:00-08:00, 12:00-13:00, 18:00-19:00",
                "09:00-05:00 | 09:00-17:00",
                "11:00-02:00 | 11:00-23:00, 23:00-02:00",
                "10:00-11pm | 22:00-23:00"
            })
    void a_question_offers_the_likely_meaning(String typed, String offered) {
        assertThat(catchThrowableOfType(Refusal.class, () -> read(typed))
                        .faults()
                        .get("hours"))
                .contains(offered);
    }

    @Test
    void unambiguous_hours_are_always_read_exactly() {
        for (int i = 0; i < 2_000; i++) {
            LocalTime from = LocalTime.MIDNIGHT.plusMinutes(15L * random.nextInt(96));
            LocalTime to = from.plusMinutes(15L + 15L * random.nextInt(48));
            String typed = write(from, to, pick(CLEAR_FORMATS));
            assertThat(read(typed)).as(typed).isEqualTo(new OpeningHours.Span(from, to).toString());
        }
    }

    @Test
    void an_afternoon_without_pm_is_read_correctly_or_asked_about() {
        for (int i = 0; i < 2_000; i++) {
            LocalTime opening = LocalTime.of(6 + random.nextInt(5), 0);
            LocalTime from = LocalTime.of(13 + random.nextInt(6), 0);
            LocalTime to = from.plusHours(1L + random.nextInt(5));
            String typed = write(opening, LocalTime.NOON, pick(CLEAR_FORMATS)) + ", "
                    + write(from, to, pick(List.of("h", "h:mm"))) + pick(List.of("", "pm"));
            String outcome;
            try {
                outcome = read(typed);
            } catch (Refusal question) {
                outcome = question.faults().get("hours");
            }
            assertThat(outcome).as(typed).contains(from + "-" + to);
        }
    }

    @Test
    void whatever_is_accepted_reads_back_unchanged() {
        int accepted = 0;
        for (int i = 0; i < 5_000; i++) {
            String typed = anyTime() + "-" + anyTime();
            if (catchThrowable(() -> read(typed)) == null) {
                assertThat(read(read(typed))).as(typed).isEqualTo(read(typed));
                accepted++;
            }
        }
        assertThat(accepted).isGreaterThan(500);
    }

    private String anyTime() {
        return random.nextInt(26) + pick(List.of("", ":00", ":30", "시")) + pick(List.of("", "", "am", "pm"));
    }

    private String write(LocalTime from, LocalTime to, String pattern) {
        DateTimeFormatter format =
                DateTimeFormatter.ofPattern(pattern, pattern.contains("시") ? Locale.KOREAN : Locale.US);
        return format.format(from) + pick(List.of("-", " – ", "~", " to ")) + format.format(to);
    }

    private String pick(List<String> choices) {
        return choices.get(random.nextInt(choices.size()));
    }

    private static String read(String typed) {
        return new OpeningHours(Map.of("mon", typed)).text().get("mon");
    }
}
