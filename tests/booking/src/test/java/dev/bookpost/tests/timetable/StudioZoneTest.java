package dev.bookpost.tests.timetable;

import static org.assertj.core.api.Assertions.assertThat;

import dev.bookpost.tests.booking.ClockFixture;
import dev.bookpost.tests.jdbc.Tables;
import java.util.UUID;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** A class keeps its own time zone when the studio's is corrected. */
class StudioZoneTest extends ClockFixture {
    @AfterEach
    void restoreTheZone() {
        STUDIO.db.execute("update studio set time_zone = 'UTC'");
        STUDIO.db.execute("update member set time_zone = 'UTC'");
    }

    @Test
    void the_page_lists_the_classes_that_are_still_in_another_zone() {
        Tables.empty(STUDIO.db, "resource");
        UUID yoga = yoga("'tue': '18:00-19:00'");
        STUDIO.resource("'name': 'Old room', 'archived': true");
        assertThat(DESK.page("/studio/resources")).doesNotContain("another time zone");
        OWNER.send("PATCH", "/api/studio", "{'timeZone': 'Europe/Berlin'}").expect(200);
        assertThat(DESK.page("/studio/resources"))
                .containsPattern("(?s)another time zone.*" + yoga + "[^>]*>Yoga</a> · UTC")
                .doesNotContain("Old room</a> · UTC");
        edit(yoga, "'timeZone': 'Europe/Berlin'");
        assertThat(DESK.page("/studio/resources")).doesNotContain("another time zone");
    }
}
