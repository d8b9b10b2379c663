package dev.bookpost.tests.booking;

import dev.bookpost.tests.TestDatabase;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("full")
@Tag("studio")
class RushRaceTest {
    @Test
    void two_processes_use_no_teacher_room_seat_or_visit_twice() throws Exception {
        String url = TestDatabase.create("rush_race");
        RushRace.run(url, url);
    }
}
