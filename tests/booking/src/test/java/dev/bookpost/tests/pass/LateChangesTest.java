package dev.bookpost.tests.pass;

import static org.assertj.core.api.Assertions.assertThat;

import dev.bookpost.tests.Browser;
import dev.bookpost.tests.booking.ClockFixture;
import dev.bookpost.tests.booking.TestStudio;
import dev.bookpost.tests.booking.TestStudio.Person;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** What the pages say that a change costs. The deadline for Monday's class at 14:00 is noon. */
class LateChangesTest extends ClockFixture {
    private static final int LATER = 14 + WEEK;

    private final UUID yoga = yoga("'mon': '14:00-15:00'");
    private final String booking = book(ann, yoga, 14);
    private final String cancel = "/bookings/" + booking + "/cancel";
    private final String move = choice(yoga, LATER) + "&move=" + booking;

    private static String shownCost(String page) {
        assertThat(page).contains("name=\"lateDates\"");
        return "lateDates=" + Browser.valueOf("lateDates", page);
    }

    private static void passTheDeadline() {
        passTo(TestStudio.at(12).plusSeconds(1));
    }

    @Test
    void a_late_move_that_the_member_asked_for_follows_her_deadline() {
        passTheDeadline();

        DESK.submit(move, "memberAsked=1");

        assertThat(email(ann, "booking-changed")).contains("after the deadline").doesNotContain("The studio changed");
        ann.submit(cancel);
        assertThat(visitsUsed(ann)).isOne();
    }

    @ParameterizedTest
    @CsvSource({"11, 1", "13, free"})
    void a_move_in_time_or_an_excused_one_has_the_usual_deadline_afterwards(int hour, String asked) {
        passTo(TestStudio.at(hour));

        DESK.submit(move, "memberAsked=" + asked);

        assertThat(email(ann, "booking-changed")).contains("You chose the new time.");
        assertThat(read(booking).text("freeCancelUntil"))
                .isEqualTo(TestStudio.at(LATER - 2).toString());
    }

    @ParameterizedTest
    @ValueSource(strings = {"memberAsked=", "again="})
    void any_other_move_by_staff_is_the_studios(String field) {
        passTheDeadline();

        DESK.submit(move, field);

        assertThat(email(ann, "booking-changed")).contains("The studio changed the time");
        assertThat(read(booking).text("freeCancelUntil"))
                .isEqualTo(TestStudio.at(LATER).toString());
    }

    @Test
    void every_page_that_moves_her_booking_asks_staff_who_wants_it() {
        book(bo, yoga, LATER);
        book(memberWithPass("Cleo"), yoga, LATER);

        assertThat(List.of(DESK.page("/resources/" + yoga + "?direct=1&move=" + booking), DESK.page(move)))
                .allSatisfy(page ->
                        assertThat(page).contains("name=\"memberAsked\"").doesNotContain(" checked"));
        assertThat(DESK.page("/resources/" + yoga + "?week=2027-03-15&direct=1&move=" + booking))
                .as("choosing a day clears the answer, so the day comes first")
                .containsSubsequence("class=\"days\"", "name=\"memberAsked\"", "form=\"move\"");
        assertThat(DESK.submit(move, "memberAsked=1"))
                .contains("was just taken")
                .containsPattern("value=\"1\"[^>]* checked");
        assertThat(ann.page(move)).doesNotContain("memberAsked");
    }

    @Test
    void a_member_cannot_excuse_her_own_late_move() {
        passTheDeadline();

        ann.submit(move, "memberAsked=free");

        assertThat(read(booking).text("movedLate")).isEqualTo("true");
    }

    @ParameterizedTest
    @CsvSource({"false, false", "false, true", "true, false", "true, true"})
    void a_free_change_that_has_become_late_is_asked_about_again(boolean atDesk, boolean isMove) {
        Person person = atDesk ? DESK : ann;
        String path = isMove ? move : cancel;
        String asked = atDesk ? "memberAsked=1" : "again=";
        String free = shownCost(person.page(path));
        passTheDeadline();

        String question = person.submit(path, free, asked);

        assertThat(question).contains("Nothing has been changed");
        assertThat(read(booking).text("revision")).isEqualTo("0");
        person.submit(path, shownCost(question), asked);
        assertThat(read(booking).text(isMove ? "movedLate" : "cancelledLate")).isEqualTo("true");
    }

    @Test
    void cancelling_a_series_asks_again_if_more_dates_are_late_than_the_page_said() {
        edit(yoga, "'freeCancelHours': 200");
        String first = bo.client()
                .post("/api/series", TestStudio.request(yoga, 14, 15).replace("}", ", 'weeks': 3}"))
                .expect(201)
                .json()
                .at("/bookings/0/id")
                .asText();
        String path = "/bookings/" + first + "/cancel";

        String question = bo.submit(path, shownCost(bo.page(path)), "following=1");

        assertThat(question).contains("2 of these dates").containsPattern("name=\"following\"[^>]* checked");
        assertThat(visitsUsed(bo)).isEqualTo(3);
        bo.submit(path, shownCost(question), "following=1");
        assertThat(visitsUsed(bo)).isEqualTo(2);
    }

    @Test
    void a_late_cancellation_that_she_books_again_says_where_its_visit_went() {
        passTheDeadline();
        ann.submit(cancel);

        book(ann, yoga, 14);

        assertThat(ann.page("/bookings/" + booking))
                .contains("paid for your new booking")
                .doesNotContain("was returned");
        assertThat(visitsUsed(ann)).isOne();
    }

    @Test
    void a_taken_time_says_that_the_move_is_late_before_it_offers_other_times() {
        UUID barre = yoga("'mon': '11:00-12:00, 18:00-21:00'");
        String late = book(bo, barre, 11);
        book(memberWithPass("Cleo"), barre, 19);
        book(memberWithPass("Dan"), barre, 19);

        assertThat(bo.submit(choice(barre, 19) + "&move=" + late, "lateDates=1"))
                .containsSubsequence("was just taken", "recorded as a late move", "name=\"start\"");
    }
}
