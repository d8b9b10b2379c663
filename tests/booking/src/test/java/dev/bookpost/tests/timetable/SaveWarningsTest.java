package dev.bookpost.tests.timetable;

import static org.assertj.core.api.Assertions.assertThat;

import dev.bookpost.tests.Browser;
import dev.bookpost.tests.booking.ClockFixture;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The settings form says what saving will break, and saves once staff have accepted that. Pilates has Kim and room A on Tuesdays at 18:00. */
class SaveWarningsTest extends ClockFixture {
    private static final String NEW = "/studio/resources/new";
    private static final String WARNING = "Check before you save";

    private final UUID pilates = STUDIO.resource("""
            'name': 'Pilates,slow|easy', 'capacity': 3, 'lengths': [60], 'everyMinutes': 60, 'teacher': 'Kim', 'room': 'A',
            'hours': {'tue': '18:00-19:00'}""");

    /** Sends the form of a class for three. Earlier fields win. */
    private static String save(String path, String fields) {
        String seen = path.equals(NEW) ? "key=once" : "seen=" + Browser.valueOf("seen", DESK.page(path));
        String lengths = fields.contains("lengths=") ? "" : "&lengths=60";
        return DESK.submit(path, (fields + lengths + "&names.en=Yoga&capacity=3&everyMinutes=60&" + seen).split("&"));
    }

    /** Returns the warning, after checking that it saves nothing, that accepting it does, and that it is not repeated. */
    private static String warningOf(String path, String fields) {
        List<String> before = STUDIO.column("select resource::text from resource order by position");
        String warning = save(path, fields);
        assertThat(warning).contains(WARNING);
        assertThat(STUDIO.column("select resource::text from resource order by position"))
                .isEqualTo(before);
        String accepted = "accepted=" + Browser.valueOf("accepted", warning) + "&" + fields;
        assertThat(save(path, accepted)).contains("Saved.");
        assertThat(save(path, path.equals(NEW) ? accepted : fields)).contains("Saved.");
        return warning;
    }

    @ParameterizedTest
    @ValueSource(strings = {"teacher=kim", "room=A"})
    void a_new_class_that_takes_the_teacher_or_room_of_another(String needs) {
        assertThat(warningOf(NEW, needs + "&hours.tue=18:30-19:30"))
                .contains("Pilates, slow", "first on Tuesday 2 March, 18:30");
    }

    @Test
    void a_class_that_moves_onto_a_workshop_months_ahead() {
        STUDIO.resource("""
                'name': 'Retreat', 'capacity': 9, 'lengths': [60], 'room': 'A', 'hours': {'wed': '18:00-19:00'},
                'firstDay': '2027-10-06', 'lastDay': '2027-10-06'""");
        assertThat(warningOf("/studio/resources/" + pilates, "room=A&hours.wed=18:00-19:00"))
                .contains("Retreat", "Wednesday 6 October");
    }

    @Test
    void a_class_that_gets_the_teacher_of_a_booked_lesson() {
        book(ann, STUDIO.resource("'name': 'Private lesson', 'teacher': 'Lee'"), 42 + WEEK);
        assertThat(warningOf("/studio/resources/" + pilates, "teacher=Lee&hours.tue=18:00-19:00"))
                .contains("Private lesson", "Tuesday 9 March");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "room=A&hours.tue=19:00-20:00", "room=B&teacher=Lee&hours.tue=18:00-19:00",
                        "room=A&hours.tue=18:00-19:00&firstDay=2027-05-01",
                "hours.tue=9:00-12:00&lengths=50", "hours.tue=9:00-9:45, 9:45-10:30&lengths=45",
                        "hours.tue=9:00-10:30&capacity=1"
            })
    void a_class_that_breaks_nothing_is_saved_at_once_also_twice(String fields) {
        edit(pilates, "'lastDay': '2027-04-30'");
        assertThat(List.of(save(NEW, fields), save(NEW, fields)))
                .allSatisfy(page -> assertThat(page).contains("Saved."));
    }

    @Test
    void a_capacity_under_the_bookings() {
        List.of(ann, bo, STUDIO.member("Cleo")).forEach(person -> book(person, pilates, 42));
        List.of(ann, bo).forEach(person -> book(person, pilates, 42 + WEEK));
        assertThat(warningOf("/studio/resources/" + pilates, "capacity=2&hours.tue=18:00-19:00"))
                .contains("more bookings than the new capacity: 1. The fullest has 3.");
    }

    @ParameterizedTest
    @CsvSource({
        "18:00-19:00, 50, 18:50, 19:00",
        "18:00-19:30, 60, 19:00, 19:30",
        "18:00-19:20&everyMinutes=0, 50, 18:50, 19:20"
    })
    void a_session_whose_typed_end_is_not_its_real_end(String hours, int minutes, String real, String typed) {
        assertThat(warningOf("/studio/resources/" + pilates, "lengths=" + minutes + "&hours.tue=" + hours))
                .contains("Tuesday 18:00 ends at " + real + ", not at " + typed);
    }

    @Test
    void a_new_class_whose_typed_end_is_not_its_real_end() {
        assertThat(warningOf(NEW, "hours.sat=14:00-15:30")).contains("Saturday 14:00 ends at 15:00, not at 15:30");
    }

    private static final String COURSE = "course=true&firstDay=2027-03-08&lastDay=2027-04-18&";

    @Test
    void a_new_course_that_still_has_the_opening_hours_of_the_example() {
        assertThat(warningOf(NEW, COURSE + "hours.mon=09:00-18:00&hours.tue=18:00-19:00"))
                .contains("This course has 60 dates, 10 a week", "Monday 09:00–18:00, Tuesday 18:00–19:00");
    }

    @Test
    void a_class_that_becomes_a_course_on_most_days() {
        String hours = "hours.mon=9:00-10:00&hours.tue=9:00-10:00&hours.wed=9:00-10:00&hours.thu=9:00-10:00";
        assertThat(warningOf("/studio/resources/" + pilates, COURSE + hours)).contains("24 dates, 4 a week");
    }

    @Test
    void a_course_on_two_days_is_saved_at_once() {
        assertThat(save(NEW, COURSE + "hours.tue=18:00-19:00&hours.thu=16:00-17:00"))
                .contains("Saved.");
    }
}
