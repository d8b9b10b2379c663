package dev.bookpost.tests.timetable;

import static org.assertj.core.api.Assertions.assertThat;

import dev.bookpost.tests.Browser;
import dev.bookpost.tests.booking.StudioFixture;
import java.util.List;
import java.util.UUID;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The forms in which an owner describes a class. */
class ClassSettingsTest extends StudioFixture {
    private static final String NEW = "/studio/resources/new";

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {", 80|80", "80,|80", "' , 80,, 50 ,'|50, 80", "５０，８０|50, 80", ",|''"})
    void stray_commas_between_lengths_are_ignored(String typed, String saved) {
        assertThat(STUDIO.operator.submit(NEW, "names.en=Lesson", "lengths=" + typed))
                .contains("Saved.", "name=\"lengths\" type=\"text\" value=\"" + saved + "\"");
    }

    @Test
    void a_length_that_is_no_number_gets_a_message() {
        assertThat(STUDIO.operator.submit(NEW, "names.en=Lesson", "lengths=, long"))
                .contains("Choose at most 20 lengths");
    }

    @ParameterizedTest
    @CsvSource({NEW + ",50,18:30-19:20", "/setup/resource,90,18:30-20:00", NEW + ",'',18:30-19:30"})
    void the_advice_for_a_start_without_an_end_has_the_length_of_the_class(String path, String length, String advice) {
        assertThat(STUDIO.operator.submit(path, "name=Yoga", "names.en=Yoga", "lengths=" + length, "hours.mon=6:30pm"))
                .contains("for example " + advice);
    }

    @Test
    void a_class_has_a_timetable_and_no_page_calls_it_a_resource() {
        UUID group = STUDIO.resource("'capacity': 2, 'lengths': [60], 'hours': {'tue': '16:00-17:00'}");
        String settings = "/studio/resources/" + group;

        assertThat(STUDIO.operator.page(settings)).contains("<h2>Timetable").doesNotContain("Opening hours");
        assertThat(STUDIO.operator.page("/studio/resources/" + STUDIO.resource("'capacity': 1")))
                .contains("<h2>Opening hours");
        for (String path : List.of(
                settings,
                NEW,
                "/studio/resources",
                "/setup/resource",
                "/studio/day",
                "/studio/week",
                classList(group, 40))) {
            assertThat(new Browser(OWNER).open(path).replaceAll("<[^>]*>", " "))
                    .as(path)
                    .doesNotContainIgnoringCase("resource");
        }
    }

    @Test
    void setup_warns_if_a_session_ends_earlier_than_was_typed() {
        List<String> form = List.of("name=Early bird", "capacity=8", "lengths=60", "hours.mon=18:00-19:30");
        String count = "select count(*) from resource";
        List<String> before = STUDIO.column(count);

        String warned = STUDIO.operator.submit("/setup/resource", form.toArray(String[]::new));

        assertThat(warned).contains("Check before you save", "ends at 19:00, not at 19:30", "Early bird");
        assertThat(STUDIO.column(count)).isEqualTo(before);
        String[] accepted = Stream.concat(form.stream(), Stream.of("accepted=" + Browser.valueOf("accepted", warned)))
                .toArray(String[]::new);
        assertThat(STUDIO.operator.submit("/setup/resource", accepted)).contains("Step 4 of 4");
    }
}
