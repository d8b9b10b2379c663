package dev.bookpost.tests.timetable;

import static org.assertj.core.api.Assertions.assertThat;

import dev.bookpost.tests.booking.StudioFixture;
import dev.bookpost.tests.booking.TestStudio;
import dev.bookpost.tests.booking.TestStudio.Person;
import java.time.Instant;
import java.util.UUID;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** However a class's hours change, its members keep their seats and their places in line, or staff are warned. */
@Tag("slow")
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

    @Test
    void a_partly_failed_move_keeps_and_suggests_the_other_day() {
        String stayed = book(early, group, NOON + WEEK);
        book(early, group, NOON + WEEK);
        bookings(late, "id").forEach(id -> act(late, id, "cancel"));
        book(early, group, NOON + 2 * WEEK);
        edit(
                group,
                "'hours': {'wed': '12:00-13:00', 'thu': '12:00-13:00'}, 'closures': [{'from': '2027-03-10', 'to': '2027-03-10'}]");
        String page = STUDIO.operator.submit(settings + "/moves", "move.TUESDAY+12:00=WEDNESDAY 12:00");
        newcomer.book(group, NOON + WEEK + 48, NOON + WEEK + 49).expect(409);
        assertThat(page).contains("value=\"THURSDAY 12:00\" selected", "The new time is closed");
        assertThat(email(early, "class-moved"))
                .contains("The new time is closed", "holding a spot for you on Thursday 11 March");
        move(early, stayed, NOON + WEEK + 48).expect(200);
    }

    @Test
    void a_member_who_could_not_move_with_the_others_keeps_a_seat_on_each_day() {
        book(early, group, NOON + WEEK);
        book(late, group, NOON + WEEK);
        book(late, STUDIO.resource("'capacity': 1"), NOON + WEEK + 24);
        edit(group, "'hours': {'tue': '13:00-14:00', 'wed': '12:00-13:00', 'thu': '12:00-13:00'}");
        String page = STUDIO.operator.submit(settings + "/moves", "move.TUESDAY+12:00=WEDNESDAY 12:00");
        newcomer.book(group, NOON + WEEK + 24, NOON + WEEK + 25).expect(409);
        book(newcomer, group, NOON + WEEK + 48);
        newcomer.book(group, NOON + WEEK + 48, NOON + WEEK + 49).expect(409);
        assertThat(page).contains("Thursday 12:00 · held").doesNotContain(WARNING);
    }

    @Test
    void seats_are_exchanged_only_if_somebody_moved() {
        edit(group, "'hours': {'tue': '16:00-18:00'}");
        String clash = book(early, STUDIO.resource("'capacity': 1"), NOON + 5);
        moveClass("12:00", "17:00");
        assertThat(STUDIO.operator.page(settings))
                .contains("16:00\" selected", "17:00\" selected")
                .doesNotContain(WARNING);
        act(early, clash, "cancel").expect(200);
        moveClass("12:00", "17:00");
        assertThat(STUDIO.operator.page(settings)).contains("16:00\" selected");
    }

    @Test
    void staff_are_warned_if_longer_sessions_overlap() {
        edit(group, "'lengths': [90], 'hours': {'tue': '12:00-15:00'}");
        assertThat(STUDIO.operator.page(settings)).contains(WARNING, "overlaps another session");
    }

    @Test
    void back_to_back_sessions_need_no_interval_to_be_lengthened() {
        UUID yoga = STUDIO.resource(
                "'capacity': 2, 'lengths': [45], 'hours': {'tue': '09:00-09:45, 09:45-10:30, 10:30-11:15'}");
        for (int seat = 0; seat < 6; seat++) {
            Instant start = TestStudio.at(33).plusSeconds(2700L * (seat % 3));
            newcomer.client()
                    .post(
                            "/api/bookings",
                            "{'resourceId': '%s', 'start': '%s', 'end': '%s'}"
                                    .formatted(yoga, start, start.plusSeconds(2700)))
                    .expect(201);
        }
        edit(yoga, "'lengths': [60], 'hours': {'tue': '09:00-10:00, 10:00-11:00, 11:00-12:00'}");
        String path = "/studio/resources/" + yoga;
        assertThat(STUDIO.operator.page(path))
                .containsSubsequence("09:00\" selected", "10:00\" selected", "11:00\" selected")
                .doesNotContain(WARNING, "value=\"TUESDAY 10:30");
        assertThat(STUDIO.operator.submit(
                        path + "/moves",
                        "move.TUESDAY+09:00=TUESDAY 09:00",
                        "move.TUESDAY+09:45=TUESDAY 10:00",
                        "move.TUESDAY+10:30=TUESDAY 11:00"))
                .contains("6 bookings were moved");
        early.client()
                .post("/api/bookings", request(yoga, 33 + WEEK, "").replace(":00:00Z", ":30:00Z"))
                .expect(201);
        assertThat(STUDIO.operator.page(path))
                .as("the API still takes any start")
                .doesNotContain("old time");
    }
}
