package dev.bookpost.tests.attendance;

import static org.assertj.core.api.Assertions.assertThat;

import dev.bookpost.domain.studio.member.Role;
import dev.bookpost.tests.Eventually;
import dev.bookpost.tests.booking.ClockFixture;
import dev.bookpost.tests.booking.TestStudio;
import dev.bookpost.tests.booking.TestStudio.Person;
import java.util.List;
import java.util.UUID;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The teacher does the register after Monday's class, which ends at 15:00. */
class CorrectionsTest extends ClockFixture {
    private static final String DID_NOT_TAKE_PLACE = "didn’t take place";

    private static final String CLOSED_ALL_DAY = "'closures': [{'from': '2027-03-01', 'to': '2027-03-01'}]";

    private final UUID yoga = yoga("'mon': '14:00-15:00'");
    private final String list = classList(yoga, 14);

    private String sayItDidNotTakePlace() {
        return DESK.submit(list, "reason=The teacher was ill");
    }

    @Test
    void someone_who_came_is_added_as_present_and_gets_no_email() {
        DESK.submit("/studio/notifications", "topics=BOOKINGS");
        passTo(TestStudio.at(15));
        String cursor = OWNER.get("/api/events?cursor=latest").text("next");
        assertThat(DESK.page(list)).contains("Add as present").doesNotContain("Repeat weekly");

        assertThat(addToClass(yoga, 14, ann, "key=once")).contains("Added and marked present");
        addToClass(yoga, 14, ann, "key=once");

        assertThat(ann.client().get("/api/bookings").json().findValuesAsText("attendance"))
                .containsExactly("PRESENT");
        assertThat(visitsUsed(ann)).isOne();
        assertThat(STUDIO.column("select kind from email_outbox where kind <> 'member-welcome'"))
                .isEmpty();
        assertThat(OWNER.get("/api/events?cursor=" + cursor).json().findValuesAsText("type"))
                .containsExactly("booking.created");
    }

    @Test
    void her_pass_is_judged_on_the_date_of_the_session() {
        Person expired = STUDIO.member("Expired");
        Person later = STUDIO.member("Later");
        OWNER.post(passesOf(expired), "{'visits': 5, 'validUntil': '2027-03-01'}")
                .expect(201);
        OWNER.post(passesOf(later), "{'visits': 5, 'validFrom': '2027-03-02'}").expect(201);
        passTo(TestStudio.at(72));

        assertThat(addToClass(yoga, 14, expired)).contains("Added and marked present");
        assertThat(addToClass(yoga, 14, later)).contains("Later has no pass");
        assertThat(addToClass(yoga, 14, later, "singleVisit=1")).contains("Added and marked present");
        assertThat(OWNER.get(passesOf(later)).json().findValuesAsText("remaining"))
                .containsExactlyInAnyOrder("5", "0");
    }

    @Test
    void a_full_class_needs_a_no_show_first() {
        book(ann, yoga, 14);
        String absent = book(bo, yoga, 14);
        Person cleo = memberWithPass("Cleo");
        passTo(TestStudio.at(16));

        assertThat(DESK.page(list)).contains("Mark a no-show first").doesNotContain("Add to waitlist");
        assertThat(addToClass(yoga, 14, cleo)).contains("Mark a no-show first");
        assertThat(visitsUsed(cleo)).isZero();
        mark(absent, "NO_SHOW");

        assertThat(addToClass(yoga, 14, cleo)).contains("Added and marked present", "2 of 2 booked · 1 no-show");
    }

    @Test
    void of_several_desks_only_one_gets_the_last_seat() throws InterruptedException {
        book(ann, yoga, 14);
        List<Person> guests = Stream.of("Cleo", "Dan", "Eve", "Fay")
                .map(ClockFixture::memberWithPass)
                .toList();
        passTo(TestStudio.at(16));

        Eventually.atOnce(guests.size(), number -> addToClass(yoga, 14, guests.get(number % guests.size())));

        assertThat(guests.stream().mapToInt(ClockFixture::visitsUsed).sum()).isOne();
    }

    @Test
    void after_seven_days_both_corrections_are_refused_and_keep_what_was_typed() {
        book(ann, yoga, 14);
        passTo(TestStudio.at(15 + WEEK).minusSeconds(1));
        assertThat(DESK.page(list)).contains("Add as present", "Record that it " + DID_NOT_TAKE_PLACE);
        passTo(TestStudio.at(15 + WEEK));

        assertThat(DESK.page(list)).contains("for seven days").doesNotContain("Add as present", DID_NOT_TAKE_PLACE);
        assertThat(addToClass(yoga, 14, bo, "who=Bo")).contains("for seven days", "value=\"Bo\"");
        assertThat(sayItDidNotTakePlace()).contains("for seven days", "value=\"The teacher was ill\"");
        assertThat(List.of(visitsUsed(ann), visitsUsed(bo))).containsExactly(1, 0);
    }

    @Test
    void the_api_still_refuses_a_session_that_has_ended() {
        passTo(TestStudio.at(15));
        String body = TestStudio.request(yoga, 14, 15)
                .replace("}", ", 'override': true, 'memberId': '" + ann.member().id() + "'}");

        assertThat(OWNER.post("/api/bookings", body).problem()).isEqualTo("too-soon");
    }

    @Test
    void only_the_desk_corrects_and_only_a_real_session() {
        book(ann, yoga, 14);
        passTo(TestStudio.at(20));

        assertThat(STUDIO.person("Vi", Role.VIEWER).submit(list, "reason=No")).contains("don’t have permission");
        assertThat(addToClass(yoga, 16, bo)).contains("no session at this time");
        assertThat(DESK.submit(classList(yoga, 16), "reason=No")).contains("no session at this time");
        assertThat(DESK.submit(list, "reason=")).contains("This field is required");
        assertThat(List.of(visitsUsed(ann), visitsUsed(bo))).containsExactly(1, 0);
    }

    @Test
    void a_class_that_did_not_take_place_returns_every_visit_and_tells_its_members() {
        String unmarked = book(ann, yoga, 14);
        String late = book(bo, yoga, 14);
        passTo(TestStudio.at(13));
        bo.client().post("/api/bookings/" + late + "/cancel", "").expect(200);
        Person cleo = memberWithPass("Cleo");
        String absent = book(cleo, yoga, 14);
        passTo(TestStudio.at(40));
        mark(absent, "NO_SHOW");
        String cursor = OWNER.get("/api/events?cursor=latest").text("next");

        assertThat(sayItDidNotTakePlace()).contains("2 bookings were cancelled");
        sayItDidNotTakePlace();

        assertThat(List.of(ann, bo, cleo))
                .allSatisfy(person -> assertThat(visitsUsed(person)).isZero());
        assertThat(email(ann, "booking-cancelled"))
                .contains(DID_NOT_TAKE_PLACE, "The teacher was ill", "1 visit was returned");
        assertThat(emails(ann)).containsOnlyOnce("booking-cancelled");
        assertThat(emails(bo)).containsOnlyOnce("cancellation-excused");
        assertThat(STUDIO.column(
                        "select expires_at from email_outbox where kind = 'booking-cancelled' and recipient = ?",
                        ann.email()))
                .as("the email must not expire with the session")
                .containsOnlyNulls();
        assertThat(ann.page("/bookings/" + unmarked))
                .contains(DID_NOT_TAKE_PLACE)
                .doesNotContain("This uses");
        assertThat(cleo.page("/bookings/" + absent))
                .contains(DID_NOT_TAKE_PLACE)
                .doesNotContain("No-show");
        assertThat(OWNER.get("/api/events?cursor=" + cursor).json().findValuesAsText("bookingId"))
                .containsOnly(unmarked, late, absent);
        assertThat(addToClass(yoga, 14, ann)).contains(DID_NOT_TAKE_PLACE + ", so nobody");
    }

    @Test
    void a_visit_that_is_returned_days_later_can_still_be_used() {
        Person cleo = STUDIO.member("Cleo");
        OWNER.post(passesOf(cleo), "{'visits': 5, 'validUntil': '2027-03-01'}").expect(201);
        book(cleo, yoga, 14);
        passTo(TestStudio.at(14 + WEEK).plusSeconds(60));

        sayItDidNotTakePlace();

        book(cleo, yoga, 14 + 2 * WEEK);
    }

    @Test
    void a_mark_of_present_must_be_cleared_first() {
        String present = book(ann, yoga, 14);
        book(bo, yoga, 14);
        passTo(TestStudio.at(16));
        mark(present, "PRESENT");

        assertThat(sayItDidNotTakePlace()).contains("Clear that mark first", "value=\"The teacher was ill\"");
        assertThat(visitsUsed(bo)).isOne();
        assertThat(OWNER.get("/api/resources/" + yoga).json().path("closures")).isEmpty();

        DESK.submit(list, "action=attendance", "booking=" + present, "mark=clear");
        assertThat(sayItDidNotTakePlace()).contains("2 bookings were cancelled");
    }

    @Test
    void closing_the_day_afterwards_tells_nobody_that_a_class_she_paid_for_did_not_take_place() {
        String present = book(ann, yoga, 14);
        String unmarked = book(bo, yoga, 14);
        passTo(TestStudio.at(16));
        mark(present, "PRESENT");

        edit(yoga, CLOSED_ALL_DAY);

        assertThat(List.of(ann.page("/bookings/" + present), bo.page("/bookings/" + unmarked)))
                .allSatisfy(page -> assertThat(page)
                        .contains("This uses 1 visit")
                        .doesNotContain(DID_NOT_TAKE_PLACE, "were closed"));
        assertThat(read(present).json().has("calledOff")).isFalse();
        assertThat(List.of(ann.page("/timetable"), DESK.page(list)))
                .allSatisfy(page -> assertThat(page).doesNotContain("Cancelled"));
    }

    @Test
    void a_session_can_be_corrected_after_the_class_has_changed_its_hours() {
        book(ann, yoga, 14);
        passTo(TestStudio.at(16));
        edit(yoga, "'hours': {'tue': '18:00-19:00'}");

        assertThat(addToClass(yoga, 14, bo)).contains("Added and marked present");
    }

    @Test
    void bookings_that_only_overlap_the_session_are_left_alone() {
        UUID gym = STUDIO.resource("'capacity': 3, 'lengths': [60], 'everyMinutes': 30, 'requiresPass': true");
        String missed = book(ann, gym, 14);
        String halfAnHourLater = TestStudio.request(gym, 14, 15).replace(":00:00Z", ":30:00Z");
        String next =
                bo.client().post("/api/bookings", halfAnHourLater).expect(201).text("id");
        passTo(TestStudio.at(15));

        DESK.submit(classList(gym, 14), "reason=The door was locked");

        assertThat(List.of(missed, next)).map(id -> read(id).text("status")).containsExactly("CANCELLED", "CONFIRMED");
        assertThat(read(next).json().has("calledOff")).isFalse();
        passTo(TestStudio.at(16));
        assertThat(List.of(visitsUsed(ann), visitsUsed(bo))).containsExactly(0, 1);
    }

    @Test
    void a_later_closure_does_not_hide_the_form_while_a_visit_is_charged() {
        String booking = book(ann, yoga, 14);
        passTo(TestStudio.at(13));
        ann.client().post("/api/bookings/" + booking + "/cancel", "{}").expect(200);
        passTo(TestStudio.at(16));
        edit(yoga, "'closures': [{'from': '2027-03-01', 'to': '2027-03-02'}]");
        assertThat(visitsUsed(ann)).isOne();

        assertThat(DESK.page(list)).contains("Record that it " + DID_NOT_TAKE_PLACE);
        sayItDidNotTakePlace();

        assertThat(visitsUsed(ann)).isZero();
        assertThat(DESK.page(list)).doesNotContain("Record that it " + DID_NOT_TAKE_PLACE);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {"'hours': {'tue': '14:00-15:00'}", "'archived': true", "'firstDay': '2027-03-02'", CLOSED_ALL_DAY
            })
    void a_booking_without_a_pass_stays_called_off_after_its_start(String change) {
        edit(yoga, "'requiresPass': false");
        String booking = book(ann, yoga, 14);
        edit(yoga, change);

        passTo(TestStudio.at(16));

        assertThat(read(booking).json().has("calledOff")).isTrue();
        assertThat(ann.page("/bookings/" + booking)).doesNotContain("We hope you enjoyed it");
        assertThat(DESK.page(list)).doesNotContain("Add as present");
        assertThat(addToClass(yoga, 14, bo)).contains(DID_NOT_TAKE_PLACE + ", so nobody");
    }

    @ParameterizedTest
    @ValueSource(strings = {"nobody", "with a pass", "without a pass"})
    void someone_can_be_added_although_the_day_was_closed_afterwards(String booked) {
        edit(yoga, "'requiresPass': " + !booked.equals("without a pass"));
        if (!booked.equals("nobody")) {
            book(ann, yoga, 14);
        }
        passTo(TestStudio.at(16));
        OWNER.send("PATCH", "/api/studio", "{" + CLOSED_ALL_DAY + "}").expect(200);

        assertThat(DESK.page(list)).contains("Add as present");
        assertThat(addToClass(yoga, 14, bo))
                .contains("Added and marked present")
                .doesNotContain("Cancelled");
    }

    @Test
    void an_excused_late_cancellation_does_not_close_the_register() {
        edit(yoga, "'freeCancelHours': 720");
        String late = "/api/bookings/" + book(ann, yoga, 14);
        ann.client().post(late + "/cancel", "{}").expect(200);
        OWNER.post(late + "/waive", "").expect(200);
        passTo(TestStudio.at(16));
        edit(yoga, CLOSED_ALL_DAY);

        assertThat(addToClass(yoga, 14, bo)).contains("Added and marked present");
    }

    @Test
    void nobody_is_added_to_an_empty_session_that_was_cancelled() {
        passTo(TestStudio.at(16));
        sayItDidNotTakePlace();

        assertThat(addToClass(yoga, 14, bo)).contains(DID_NOT_TAKE_PLACE + ", so nobody");
    }

    @Test
    void nobody_is_added_on_a_closed_day_whose_bookings_were_cancelled() {
        book(ann, yoga, 14);
        edit(yoga, CLOSED_ALL_DAY);
        DESK.submit(list, "action=cancelClosed");
        passTo(TestStudio.at(16));

        assertThat(DESK.page(list)).doesNotContain("Add as present");
        assertThat(addToClass(yoga, 14, bo)).contains(DID_NOT_TAKE_PLACE + ", so nobody");
    }

    @Test
    void adding_someone_who_is_on_the_list_says_to_mark_her_there() {
        book(ann, yoga, 14);
        passTo(TestStudio.at(16));

        assertThat(addToClass(yoga, 14, ann)).contains("already on the list below");
        assertThat(visitsUsed(ann)).isOne();
    }

    @Test
    void the_form_on_day_says_where_to_add_someone_who_came() {
        passTo(TestStudio.at(16));

        assertThat(DESK.submit("/studio/day", "who=Ann", "resource=" + yoga, "start=2027-03-01T14:00"))
                .contains("To add someone who came", "value=\"Ann\"");
    }
}
