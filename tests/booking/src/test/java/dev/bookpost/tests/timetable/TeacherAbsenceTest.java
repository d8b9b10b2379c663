package dev.bookpost.tests.timetable;

import static org.assertj.core.api.Assertions.assertThat;

import dev.bookpost.domain.studio.member.Role;
import dev.bookpost.tests.booking.StudioFixture;
import dev.bookpost.tests.booking.TestStudio;
import dev.bookpost.tests.booking.TestStudio.Person;
import java.util.List;
import java.util.UUID;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** On Tuesday, a teacher has classes at 16:00 and 19:00, and gives private lessons from 14:00 to 18:00. */
class TeacherAbsenceTest extends StudioFixture {
    private final String teacher = "Teacher " + UUID.randomUUID();
    private final UUID group = resource(teacher, 4, "16:00-17:00, 19:00-20:00");
    private final UUID lesson = resource(teacher, 1, "14:00-18:00");
    private final Person member = STUDIO.member("Private");

    private static UUID resource(String teacher, int capacity, String hours) {
        return STUDIO.resource(
                "'capacity': %d, 'lengths': [60], 'everyMinutes': 60, 'teacher': '%s', 'hours': {'tue': '%s'}"
                        .formatted(capacity, teacher, hours));
    }

    private String cancelClass() {
        return STUDIO.operator.submit(classList(group, 40), "reason=She is ill");
    }

    private static String time(UUID resource, int from, int to) {
        return resource + "/" + TestStudio.at(from) + "/" + TestStudio.at(to);
    }

    private static List<String> offered(String page) {
        return Pattern.compile("name=\"time\" value=\"([^\"]+)")
                .matcher(page)
                .results()
                .map(found -> found.group(1))
                .toList();
    }

    private String close(String... times) {
        return STUDIO.operator.submit(
                classList(group, 40),
                Stream.concat(
                                Stream.of("action=closeTimes", "reason=She is ill"),
                                Stream.of(times).map(time -> "time=" + time))
                        .toArray(String[]::new));
    }

    @Test
    void cancelling_a_class_offers_to_close_the_teachers_other_times_of_that_day() {
        resource("Somebody " + teacher, 1, "14:00-18:00");
        assertThat(offered(STUDIO.operator.page(classList(group, 40)))).isEmpty();

        assertThat(offered(cancelClass()))
                .containsExactly(time(lesson, 40, 41), time(lesson, 38, 42), time(group, 43, 44));
        assertThat(offered(STUDIO.person("Viewer", Role.VIEWER).page(classList(group, 40))))
                .isEmpty();
    }

    @Test
    void closing_the_hour_of_the_class_leaves_the_rest_of_the_day() {
        cancelClass();
        close(time(lesson, 40, 41));

        assertThat(member.book(lesson, 40, 41).problem()).isEqualTo("outside-hours");
        book(member, lesson, 41);
    }

    @Test
    void closing_the_whole_day_cancels_its_bookings_with_the_reason() {
        book(member, lesson, 38);
        assertThat(cancelClass()).contains("1 booking will be cancelled");

        assertThat(offered(close(time(lesson, 38, 42), time(group, 43, 44)))).isEmpty();
        assertThat(email(member, "booking-cancelled")).contains("She is ill");
        assertThat(member.book(group, 43, 44).problem()).isEqualTo("outside-hours");
    }

    @Test
    void substitutes_decide_whose_time_it_is() {
        UUID other = resource("Colleague " + teacher, 4, "11:00-12:00");
        substitute(other, 35, teacher);
        substitute(group, 43, "Stand-in " + teacher);

        assertThat(offered(cancelClass())).contains(time(other, 35, 36)).doesNotContain(time(group, 43, 44));
    }

    private static void substitute(UUID resource, int hour, String name) {
        String body = TestStudio.times(hour, hour + 1).replace("}", ", 'teacher': '" + name + "'}");
        OWNER.send("PUT", "/api/resources/" + resource + "/substitute", body).expect(204);
    }

    @Test
    void a_missing_or_unreadable_choice_closes_nothing() {
        cancelClass();

        assertThat(close()).contains("Select at least one time");
        assertThat(close(time(lesson, 40, 41), "nonsense")).contains("This value is invalid");
        book(member, lesson, 40);
    }

    @ParameterizedTest
    @ValueSource(ints = {30, 60})
    void a_substitutes_lesson_stays_when_every_offered_time_is_closed(int everyMinutes) {
        edit(lesson, "'everyMinutes': " + everyMinutes);
        cancelClass();
        substitute(lesson, 40, "Stand-in " + teacher);
        book(member, lesson, 39);
        book(member, lesson, 40);
        book(member, lesson, 41);

        closeAll();

        assertThat(bookings(member, "status")).containsExactly("CANCELLED", "CONFIRMED", "CANCELLED");
    }

    @Test
    void a_colleagues_lessons_stay_around_one_that_the_teacher_had_taken_over() {
        UUID other = resource("Colleague " + teacher, 1, "09:00-13:00");
        edit(other, "'everyMinutes': 30");
        substitute(other, 35, teacher);
        book(member, other, 34);
        book(member, other, 35);
        book(member, other, 36);
        cancelClass();

        closeAll();

        assertThat(bookings(member, "status")).containsExactly("CONFIRMED", "CANCELLED", "CONFIRMED");
    }

    @Test
    void a_substitute_who_was_found_while_the_page_was_open_keeps_the_lesson() {
        book(member, lesson, 38);
        cancelClass();
        substitute(lesson, 38, "Stand-in " + teacher);

        String page = close(time(lesson, 38, 42));

        assertThat(bookings(member, "status")).containsExactly("CONFIRMED");
        assertThat(page).contains("These times have changed", time(lesson, 39, 42));
    }

    private void closeAll() {
        close(offered(STUDIO.operator.page(classList(group, 40))).toArray(String[]::new));
    }
}
