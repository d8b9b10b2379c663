package dev.bookpost.tests.series;

import static org.assertj.core.api.Assertions.assertThat;

import dev.bookpost.tests.booking.ClockFixture;
import java.util.UUID;
import org.junit.jupiter.api.Test;

/** A course on Tuesdays from 9 March, whose thirteenth date would be 1 June. */
class CourseLengthTest extends ClockFixture {
    private final UUID course = STUDIO.resource("""
            'name': 'Pottery', 'capacity': 2, 'lengths': [60], 'everyMinutes': 60, 'hours': {'tue': '18:00-19:00'},
            'firstDay': '2027-03-09', 'lastDay': '2027-04-13', 'course': true""");

    @Test
    void a_course_that_a_removed_studio_closure_made_too_long_can_be_edited_but_not_extended() {
        OWNER.send("PATCH", "/api/studio", "{'closures': [{'from': '2027-03-16', 'to': '2027-03-16'}]}")
                .expect(200);
        edit(course, "'lastDay': '2027-06-01'");
        OWNER.send("PATCH", "/api/studio", "{'closures': []}").expect(200);

        edit(course, "'name': 'Clay'");
        edit(course, "'hours': {'tue': '19:00-20:00'}");
        edit(course, "'archived': true");
        OWNER.send("PATCH", "/api/resources/" + course, "{'lastDay': '2027-06-08'}")
                .expect(400);
        edit(course, "'archived': false");
        OWNER.send("PATCH", "/api/resources/" + course, "{'lastDay': '2027-06-08'}")
                .expect(400);
        DESK.submit(
                "/studio/resources/" + course,
                "names.en=Glazing",
                "capacity=2",
                "lengths=60",
                "everyMinutes=60",
                "hours.tue=19:00-20:00",
                "course=true");

        assertThat(OWNER.get("/api/resources/" + course).text("name")).isEqualTo("Glazing");
    }
}
