package dev.bookpost.tests.booking;

import static org.assertj.core.api.Assertions.assertThat;

import dev.bookpost.domain.studio.member.Role;
import dev.bookpost.tests.Browser;
import dev.bookpost.tests.booking.TestStudio.Person;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Pages and emails say what is true for the member who reads them. The class is for two, on Tuesdays at 18:00. */
class OwnSituationTest extends ClockFixture {
    private static final int TUESDAY = 42;

    private final UUID yoga = yoga("'tue': '18:00-19:00'");
    private final Person cleo = memberWithPass("Cleo");
    private final String annsBooking = book(ann, yoga, TUESDAY);

    @Test
    void rescheduling_a_sold_out_workshop_does_not_offer_her_own_time() {
        edit(yoga, "'firstDay': '2027-03-02', 'lastDay': '2027-03-02'");
        book(bo, yoga, TUESDAY);
        assertThat(ann.page("/resources/" + yoga + "?move=" + annsBooking))
                .containsPattern("small\">Your booking<")
                .doesNotContain("1 left", "/book?start=");
    }

    @Test
    void rescheduling_a_room_offers_her_own_start_only_with_another_length() {
        UUID room = STUDIO.resource("'lengths': [60, 120], 'everyMinutes': 60");
        String page = "/resources/" + room + "?move=" + book(bo, room, TUESDAY) + "&minutes=";
        assertThat(bo.page(page + 60)).contains("start=2027-03-02T19:00").doesNotContain("start=2027-03-02T18:00");
        assertThat(bo.page(page + 120)).contains("start=2027-03-02T18:00");
    }

    @Test
    void the_page_of_a_date_that_she_waits_for_gives_her_place_in_line() {
        book(bo, yoga, TUESDAY);
        cleo.submit(choice(yoga, TUESDAY), "waitlist=1");
        assertThat(cleo.page(choice(yoga, TUESDAY)))
                .contains("You’re on the waitlist", "Number 1 in line")
                .doesNotContain("Join the waitlist", "name=\"again\"");
        assertThat(memberWithPass("Dan").page(choice(yoga, TUESDAY))).contains("Join the waitlist");
    }

    @Test
    void a_declined_offer_is_not_called_a_cancelled_booking() {
        book(bo, yoga, TUESDAY);
        cleo.submit(choice(yoga, TUESDAY), "waitlist=1");
        passTo(TestStudio.at(TUESDAY - 1));
        ann.submit("/bookings/" + annsBooking + "/cancel");
        String offer = "/bookings/"
                + STUDIO.useCases
                        .bookings()
                        .upcoming(cleo.member())
                        .getFirst()
                        .booking()
                        .id();
        assertThat(cleo.page(offer + "/cancel")).contains("Decline this spot?").doesNotContain("Withdraw");
        assertThat(List.of(cleo.submit(offer + "/cancel"), email(cleo, "booking-cancelled"), DESK.page(offer)))
                .allSatisfy(text ->
                        assertThat(text).contains("declined the spot").doesNotContain("cancelled this booking"));
        assertThat(ann.page("/bookings/" + annsBooking)).contains("You cancelled this booking");
    }

    @Test
    void the_desks_list_of_a_class_that_has_moved_names_the_new_time() {
        edit(yoga, "'hours': {'wed': '19:00-20:00'}");
        assertThat(List.of(DESK, STUDIO.person("Desk", Role.FRONT_DESK)))
                .allSatisfy(staff -> assertThat(staff.page(classList(yoga, TUESDAY)))
                        .containsSubsequence("has moved to Wednesday 3 March, 19:00", "Cancel 1 booking"));
    }

    private void substitute(int hour) {
        OWNER.send(
                        "PUT",
                        "/api/resources/" + yoga + "/substitute",
                        TestStudio.times(hour, hour + 1).replace("}", ", 'teacher': 'Sue Sub'}"))
                .expect(204);
    }

    private void announce() {
        DESK.submit("/studio/resources/" + yoga + "/details", "send=1");
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void a_substitute_is_not_called_the_new_regular_teacher(boolean byEmailingTheDetails) {
        edit(yoga, "'teacher': 'Kim'");
        announce();
        substitute(TUESDAY);
        edit(yoga, "'teacher': 'Lee'");
        if (byEmailingTheDetails) {
            String path = "/bookings/" + annsBooking;
            DESK.submit(path + "/resend", "seenUpTo=" + Browser.valueOf("seenUpTo", DESK.page(path)));
        } else {
            announce();
        }
        assertThat(email(ann, byEmailingTheDetails ? "booking-confirmed" : "details-changed"))
                .contains(
                        byEmailingTheDetails
                                ? "Sue Sub is a substitute for this date."
                                : "Sue Sub is substituting for Lee, the regular teacher.");
    }

    @Test
    void a_move_that_replaces_the_email_about_a_substitute_points_her_out() {
        edit(yoga, "'teacher': 'Kim'");
        announce();
        substitute(TUESDAY);
        moveClass();
        assertThat(emails(ann)).doesNotContain("teacher-changed");
        assertThat(email(ann, "booking-changed"))
                .contains("Sue Sub is substituting for Kim")
                .doesNotContain("Nothing else has changed");
    }

    @Test
    void a_move_does_not_deny_a_new_room_that_she_has_not_heard_of() {
        edit(yoga, "'room': 'B'");
        moveClass();
        assertThat(email(ann, "booking-changed")).doesNotContain("Nothing else has changed");
    }

    @Test
    void a_move_away_from_a_substitute_does_not_deny_that_her_teacher_changes() {
        edit(yoga, "'teacher': 'Kim'");
        announce();
        substitute(TUESDAY);
        ann.submit(choice(yoga, TUESDAY + WEEK) + "&move=" + annsBooking);
        assertThat(email(ann, "booking-changed"))
                .contains("Your teacher is Kim")
                .doesNotContain("Nothing else has changed");
    }

    private void moveClass() {
        edit(yoga, "'hours': {'tue': '19:00-20:00'}");
        DESK.submit("/studio/resources/" + yoga + "/moves", "move.TUESDAY+18:00=TUESDAY 19:00");
    }
}
