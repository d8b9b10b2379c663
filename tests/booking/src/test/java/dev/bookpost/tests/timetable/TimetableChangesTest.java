package dev.bookpost.tests.timetable;

import static org.assertj.core.api.Assertions.assertThat;

import dev.bookpost.tests.Client;
import dev.bookpost.tests.booking.QueuedEmails;
import dev.bookpost.tests.booking.StudioFixture;
import dev.bookpost.tests.booking.TestStudio.Person;
import java.io.IOException;
import java.util.List;
import java.util.Locale;
import java.util.UUID;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** What happens to a class's seats and cancelled dates between a change of its hours and the decision of staff. */
@Tag("slow")
class TimetableChangesTest extends StudioFixture {

    private static final int TUESDAY = 40;
    private static final int WEDNESDAY = 64;
    private static final int THURSDAY = 88;

    private final UUID group =
            STUDIO.resource("'capacity': 2, 'lengths': [60], 'everyMinutes': 60, 'hours': {'tue': '16:00-17:00'}");
    private final Person regular = STUDIO.member("Regular");
    private final Person newcomer = STUDIO.member("Newcomer");

    private void cancelDate(int hour) {
        STUDIO.operator.submit(classList(group, hour), "reason=Ill");
    }

    private void moveBookings(String from, String to) {
        STUDIO.operator.submit("/studio/resources/" + group + "/moves", "move." + from.replace(' ', '+') + "=" + to);
    }

    private String tryToBook(int hour) {
        Client.Answer answer = newcomer.book(group, hour, hour + 1);
        return answer.status() == 201 ? "booked" : answer.problem();
    }

    @Test
    void a_cancelled_date_follows_every_change_of_time() {
        cancelDate(TUESDAY + WEEK);
        edit(group, "'hours': {'tue': '18:00-19:00'}");
        assertThat(tryToBook(TUESDAY + WEEK + 2)).isEqualTo("outside-hours");
        edit(group, "'hours': {}");
        edit(group, "'hours': {'wed': '16:00-17:00'}");
        assertThat(tryToBook(WEDNESDAY + WEEK)).isEqualTo("outside-hours");
        assertThat(tryToBook(WEDNESDAY)).isEqualTo("booked");

        edit(group, "'closures': []");
        edit(group, "'hours': {'thu': '16:00-17:00'}");
        assertThat(tryToBook(THURSDAY + WEEK)).isEqualTo("booked");
    }

    @Test
    void every_possible_successor_stays_cancelled_until_staff_choose_one() {
        book(regular, group, TUESDAY + WEEK);
        cancelDate(TUESDAY);
        edit(group, "'hours': {'wed': '16:00-17:00', 'thu': '16:00-17:00'}");
        assertThat(List.of(tryToBook(WEDNESDAY), tryToBook(THURSDAY))).containsOnly("outside-hours");
        moveBookings("TUESDAY 16:00", "THURSDAY 16:00");
        assertThat(List.of(tryToBook(WEDNESDAY), tryToBook(THURSDAY))).containsExactly("booked", "outside-hours");
    }

    @Test
    void seats_and_places_in_line_are_held_until_the_bookings_move() {
        Person other = STUDIO.member("Other");
        Person waiting = STUDIO.member("Waiting");
        book(regular, group, TUESDAY);
        String leaving = book(other, group, TUESDAY);
        join(waiting, group, TUESDAY).expect(201);
        edit(group, "'hours': {'tue': '18:00-19:00'}");
        edit(group, "'hours': {'tue': '19:00-20:00'}");

        assertThat(tryToBook(TUESDAY + 3)).isEqualTo("slot-taken");
        assertThat(STUDIO.operator.page(classList(group, TUESDAY + 3))).contains("2 seats held");
        join(newcomer, group, TUESDAY + 3).expect(201);
        act(other, leaving, "cancel").expect(200);
        moveBookings("TUESDAY 16:00", "TUESDAY 19:00");

        assertThat(bookings(regular, "start")).containsExactly("2027-03-02T19:00:00Z");
        assertThat(bookings(waiting, "start")).containsExactly("2027-03-02T19:00:00Z");
        assertThat(values(newcomer.client(), "/api/waitlist", "position")).containsExactly("1");
    }

    @Test
    void a_member_can_take_her_own_held_seat_and_sessions_that_did_not_change_hold_none() {
        edit(group, "'hours': {'tue': '16:00-17:00', 'wed': '16:00-17:00'}");
        String own = book(regular, group, TUESDAY);
        book(STUDIO.member("Other"), group, TUESDAY);
        edit(group, "'hours': {'tue': '18:00-19:00', 'wed': '16:00-17:00'}");
        assertThat(List.of(tryToBook(TUESDAY + 2), tryToBook(WEDNESDAY))).containsExactly("slot-taken", "booked");
        move(regular, own, TUESDAY + 2).expect(200);
    }

    @Test
    void a_substitute_follows_a_session_that_has_no_bookings() {
        String substitute = "Lee " + UUID.randomUUID();
        edit(group, "'teacher': '" + UUID.randomUUID() + "'");
        STUDIO.operator.submit(classList(group, TUESDAY), "action=substitute", "teacher=" + substitute);
        edit(group, "'hours': {'tue': '18:00-19:00'}");
        assertThat(STUDIO.operator.page(classList(group, TUESDAY + 2))).contains(substitute);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "'hours': {'thu': '16:00-17:00'}",
                "'archived': true",
                "'closures': [{'from': '2027-03-02', 'to': '2027-03-02'}]"
            })
    void a_session_that_will_not_take_place_is_treated_as_closed(String change) {
        String id = book(regular, group, TUESDAY);
        String feed = regular.client().post("/api/feeds", "{}").text("url").replace("https://studio.example", "");
        edit(group, change);

        assertThat(reminders(regular)).isZero();
        assertThat(regular.page(feed)).doesNotContain("STATUS:CONFIRMED");
        assertThat(regular.page("/bookings/" + id)).contains("free of charge").doesNotContain("See you then");
        assertThat(STUDIO.operator.page(classList(group, TUESDAY))).contains("Nobody loses a visit");

        edit(group, "'hours': {'tue': '16:00-17:00'}, 'archived': false, 'closures': []");
        assertThat(reminders(regular)).isOne();
        assertThat(regular.page(feed)).contains("STATUS:CONFIRMED");
    }

    @Test
    void a_longer_session_at_the_same_start_still_takes_place() {
        book(regular, group, TUESDAY);
        edit(group, "'hours': {'tue': '16:00-17:30'}, 'lengths': [90]");
        assertThat(reminders(regular)).isOne();
    }

    @Test
    void a_new_room_updates_calendars_and_staff_can_email_it_once() throws IOException {
        book(regular, group, TUESDAY);
        book(regular, group, TUESDAY + WEEK);
        String feed = regular.client().post("/api/feeds", "{}").text("url").replace("https://studio.example", "");
        String settings = "/studio/resources/" + group;
        edit(group, "'capacity': 3");
        assertThat(STUDIO.operator.page(settings)).doesNotContain("Email the new details");

        edit(group, "'locations': {'en': 'Annex'}, 'teacher': 'Kim " + group + "'");
        assertThat(regular.page(feed)).contains("LOCATION:Annex", "SEQUENCE:1").doesNotContain("SEQUENCE:0");
        assertThat(STUDIO.operator.page(settings)).contains("Email the new details");
        regular.submit(settings + "/details", "send=1");
        assertThat(emails(regular)).containsOnly("booking-confirmed");
        STUDIO.operator.submit(settings + "/details", "send=1");
        assertThat(STUDIO.operator.submit(settings + "/details", "send=1")).doesNotContain("Email the new details");

        assertThat(emails(regular)).containsOnlyOnce("details-changed");
        assertThat(STUDIO.column("select kind from email_outbox where recipient = ? and version > 3", regular.email()))
                .as("what a 0.4 process leaves to newer ones")
                .containsExactly("details-changed");
        assertThat(email(regular, "details-changed")).contains("Annex", "Your teacher is Kim", "9 March");
        assertThat(QueuedEmails.of(STUDIO, regular, "details-changed")
                        .getFirst()
                        .getAttachments()
                        .getFirst()
                        .readAllData())
                .contains("LOCATION:Annex", "SEQUENCE:2");
    }

    @Test
    void a_session_that_is_under_way_takes_place_although_the_timetable_changes() {
        edit(group, "'hours': {'mon': '10:00-11:00'}, 'requiresPass': true");
        issue(regular, "'visits': 1");
        String id = OWNER.post(
                        "/api/bookings",
                        request(
                                group,
                                10,
                                "'override': true, 'memberId': '"
                                        + regular.member().id() + "'"))
                .expect(201)
                .text("id");
        edit(group, "'hours': {'mon': '18:00-19:00'}");
        STUDIO.useCases.resources().returnClosedVisits();

        assertThat(balances(regular)).containsExactly("0");
        assertThat(regular.page("/bookings/" + id)).doesNotContain("no longer meets");
        assertThat(STUDIO.operator.page(classList(group, 10))).doesNotContain("Nobody loses a visit");
    }

    @ParameterizedTest
    @CsvSource({"30,no longer meets", "32,didn’t take place"})
    void a_session_that_was_dropped_before_its_start_says_so_afterwards(int hoursLater, String text) {
        String id = book(regular, group, TUESDAY);
        edit(group, "'hours': {'thu': '16:00-17:00'}");
        STUDIO.db.execute("""
                update booking set waived = true, starts_at = starts_at - shift, ends_at = ends_at - shift
                from make_interval(hours => ?) shift where id = ?::uuid""", hoursLater, id);
        assertThat(regular.page("/bookings/" + id)).contains(text);
    }

    @ParameterizedTest
    @CsvSource({"Main building,B,Main building · B", "Floor 12,2,Floor 12 · 2", "'Annex, room b',Room B,'Annex, room b'"
    })
    void the_room_is_left_out_only_if_the_location_names_it(String location, String room, String place) {
        book(regular, group, TUESDAY);
        edit(group, "'locations': {'en': '%s'}, 'room': '%s'".formatted(location, room));
        try {
            assertThat(email(regular, "booking-reminder")).contains(place);
            assertThat(STUDIO.useCases.resources().get(group).place(Locale.ENGLISH))
                    .isEqualTo(place);
        } finally {
            edit(group, "'room': null");
        }
    }

    @Test
    void a_booking_that_cannot_move_is_named_in_the_email_or_listed_and_its_move_is_not_offered_again() {
        regular.client()
                .post("/api/series", request(group, TUESDAY, "'weeks': 2"))
                .expect(201);
        book(newcomer, group, TUESDAY);
        edit(group, "'hours': {'wed': '16:00-17:00'}, 'closures': [{'from': '2027-03-03', 'to': '2027-03-03'}]");
        moveBookings("TUESDAY 16:00", "WEDNESDAY 16:00");
        assertThat(email(regular, "class-moved"))
                .contains("couldn’t move your booking for Tuesday 2 March", "Wednesday 10 March")
                .doesNotContain("Your bookings have moved");
        assertThat(email(newcomer, "details-changed")).contains("Not taking place", "Tuesday 2 March");
        STUDIO.db.execute(
                "update email_outbox set dead = true, reason = 'REFUSED' where recipient = ?", newcomer.email());
        assertThat(STUDIO.operator.page("/studio/resources/" + group))
                .contains("1 person to call", "call-" + newcomer.member().id(), "Not moved", "Review and cancel")
                .doesNotContain("Move bookings and email");

        edit(group, "'hours': {'tue': '16:00-17:00'}");
        assertThat(STUDIO.operator.page("/studio/resources/" + group))
                .as("the closure moved back with the class")
                .contains("1 person to call", "Closed at this time");
        edit(group, "'closures': []");
        assertThat(STUDIO.operator.page("/studio/resources/" + group)).doesNotContain("to call");
    }

    @Test
    void cancelling_a_session_warns_about_its_held_seats_and_lists_their_members() {
        book(regular, group, TUESDAY);
        book(newcomer, group, TUESDAY + WEEK);
        edit(group, "'hours': {'wed': '16:00-17:00'}");
        assertThat(STUDIO.operator.page(classList(group, WEDNESDAY))).contains("won’t be emailed");
        cancelDate(WEDNESDAY);
        assertThat(STUDIO.operator.page(classList(group, WEDNESDAY)))
                .contains("1 person to call", "call-" + regular.member().id())
                .doesNotContain("seat held");
        assertThat(STUDIO.operator.page("/studio/resources/" + group))
                .containsSubsequence("Move bookings and email", "1 person to call");
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void a_closed_waitlist_is_told_the_reason(boolean dropped) {
        book(regular, group, TUESDAY);
        book(regular, group, TUESDAY);
        join(newcomer, group, TUESDAY).expect(201);
        if (dropped) {
            edit(group, "'hours': {'wed': '16:00-17:00'}");
        }
        STUDIO.operator.submit(
                classList(group, TUESDAY), "reason=Burst pipe", dropped ? "action=cancelClosed" : "action=");
        assertThat(email(newcomer, "waitlist-ended")).contains("Burst pipe");
    }

    @Test
    void a_member_who_is_only_waiting_is_not_told_that_she_has_a_booking() {
        book(regular, group, TUESDAY);
        book(regular, group, TUESDAY);
        join(newcomer, group, TUESDAY).expect(201);
        edit(group, "'hours': {'wed': '16:00-17:00'}");
        moveBookings("TUESDAY 16:00", "WEDNESDAY 16:00");
        assertThat(email(newcomer, "class-moved")).doesNotContain("you have a booking with us");
    }
}
