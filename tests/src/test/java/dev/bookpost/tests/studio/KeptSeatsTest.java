package dev.bookpost.tests.studio;

import static org.assertj.core.api.Assertions.assertThat;

import dev.bookpost.tests.booking.TestStudio;
import dev.bookpost.tests.booking.TestStudio.Person;
import java.util.UUID;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** However a class's hours change, its members keep their seats and their places in line, or staff are warned. */
class KeptSeatsTest extends StudioFixture {
    private static final int NOON = 36;
    private static final String WARNING = "no guaranteed seat";

    private final UUID group =
            STUDIO.resource("'capacity': 2, 'lengths': [60], 'everyMinutes': 60, 'hours': {'tue': '12:00-14:00'}");
    private final String settings = "/studio/resources/" + group;
    private final Person early = STUDIO.member("Early");
    private final Person late = STUDIO.member("Late");
    private final Person newcomer = STUDIO.member("Newcomer");

    @BeforeEach
    void fillBothSessions() {
        for (int seat = 0; seat < 2; seat++) {
            book(early, group, NOON);
            book(late, group, NOON + 1);
        }
    }

    private void moveClass(String from, String to) {
        STUDIO.operator.submit(settings + "/moves", "move.TUESDAY+" + from + "=TUESDAY " + to);
    }

    @Test
    void the_suggested_move_goes_to_the_seats_that_are_held() {
        edit(group, "'hours': {'tue': '13:00-15:00'}");

        assertThat(STUDIO.operator.page(settings))
                .contains("value=\"TUESDAY 14:00\" selected")
                .doesNotContain(WARNING);
    }

    @Test
    void a_move_that_fails_releases_no_seat_and_is_emailed_once() {
        edit(group, "'hours': {'tue': '13:00-15:00'}");
        moveClass("12:00", "13:00");
        moveClass("12:00", "13:00");

        newcomer.book(group, NOON + 2, NOON + 3).expect(409);
        assertThat(emails(early)).containsOnlyOnce("details-changed");
        moveClass("12:00", "14:00");
        assertThat(bookings(early, "start")).containsOnly("2027-03-02T14:00:00Z");
    }

    @Test
    void a_postponed_group_gets_the_seats_of_the_group_that_took_its_own() {
        edit(group, "'hours': {'tue': '16:00-18:00'}");
        join(newcomer, group, NOON + 4).expect(201);
        moveClass("12:00", "17:00");

        assertThat(bookings(newcomer, "start")).isEmpty();
        moveClass("13:00", "16:00");
        assertThat(bookings(early, "start")).containsOnly("2027-03-02T17:00:00Z");
        assertThat(bookings(late, "start")).containsOnly("2027-03-02T16:00:00Z");
    }

    @ParameterizedTest
    @ValueSource(ints = {45, 90})
    void the_waitlist_comes_first_after_a_change_of_length(int minutes) {
        book(early, group, NOON + WEEK);
        String leaving = book(late, group, NOON + WEEK);
        join(newcomer, group, NOON + WEEK).expect(201);
        edit(group, "'lengths': [" + minutes + "]");
        act(late, leaving, "cancel").expect(200);

        assertThat(bookings(newcomer, "end"))
                .containsExactly(
                        TestStudio.at(NOON + WEEK).plusSeconds(60L * minutes).toString());
        assertThat(STUDIO.operator.page(settings)).contains("Same start, now " + minutes + " min");
    }

    @Test
    void staff_are_warned_if_the_new_day_was_saved_before_the_old_one_was_removed() {
        edit(group, "'hours': {'tue': '12:00-14:00', 'wed': '12:00-14:00'}");
        edit(group, "'hours': {'wed': '12:00-14:00'}");

        assertThat(STUDIO.operator.page(settings)).contains("2 bookings have " + WARNING);
    }
}
