package dev.bookpost.tests.pass;

import static org.assertj.core.api.Assertions.assertThat;

import dev.bookpost.tests.booking.StudioFixture;
import dev.bookpost.tests.booking.TestStudio.Person;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** It is hour 10, so with a deadline of 12 hours it is too late to change a booking at hour 15. */
class FairTermsTest extends StudioFixture {
    private static final String CLOSED_TODAY = "'closures': [{'from': '2027-03-01', 'to': '2027-03-01'}]";

    private final UUID room = STUDIO.resource("'requiresPass': true, 'freeCancelHours': 12, 'reminderLead': 'PT1H'");
    private final Person member = STUDIO.member("Pass holder");

    @BeforeEach
    void issuePass() {
        issue(member, "'visits': 5");
    }

    private void assertCancelsForFree(String booking) {
        assertThat(member.page("/bookings/" + booking + "/cancel")).doesNotContain("late cancellation");
        assertThat(act(member, booking, "cancel").expect(200).json().has("cancelledLate"))
                .isFalse();
        assertThat(balances(member)).containsExactly("5");
    }

    @Test
    void a_stricter_deadline_applies_to_new_bookings_only() {
        String booking = book(member, room, 30);
        edit(room, "'freeCancelHours': 24");
        edit(room, "'freeCancelHours': 48");
        assertThat(member.page("/bookings/" + booking)).contains("Until 18:00 today");
        assertThat(email(member, "booking-reminder")).contains("Free of charge until Monday 1 March, 18:00");
        assertThat(move(member, booking, 31).json().has("movedLate")).isFalse();
        assertCancelsForFree(booking);
        assertThat(act(member, book(member, room, 30), "cancel").text("cancelledLate"))
                .isEqualTo("true");
    }

    @Test
    void a_more_lenient_deadline_applies_at_once_and_is_not_taken_back() {
        String booking = book(member, room, 15);
        edit(room, "'freeCancelHours': 2");
        edit(room, "'freeCancelHours': 12");
        assertCancelsForFree(booking);
    }

    @Test
    void a_booking_made_without_a_pass_never_needs_one() {
        edit(room, "'requiresPass': false");
        String booking = book(member, room, 40);
        edit(room, "'requiresPass': true");
        move(STUDIO.operator, booking, 41).expect(200);
        move(member, booking, 42).expect(200);
        assertThat(balances(member)).containsExactly("5");
    }

    @Test
    void a_booking_that_the_studio_moved_is_free_to_cancel() {
        String booking = book(member, room, 15);
        move(member, booking, 40).expect(200);
        move(STUDIO.operator, booking, 16).expect(200);
        assertThat(email(member, "booking-changed"))
                .contains("The studio changed the time", "Free of charge until Monday 1 March, 16:00");
        assertCancelsForFree(booking);
    }

    @Test
    void the_deadline_applies_again_to_a_time_that_the_member_chose() {
        String booking = book(member, room, 40);
        move(STUDIO.operator, booking, 16).expect(200);
        assertThat(move(member, booking, 17).json().has("movedLate")).isFalse();
        assertThat(act(member, booking, "cancel").text("cancelledLate")).isEqualTo("true");
    }

    @Test
    void a_late_cancellation_is_refunded_if_the_time_is_cancelled_or_closed() {
        act(member, book(member, room, 15), "cancel").expect(200);
        act(member, book(member, room, 17), "cancel").expect(200);
        STUDIO.operator.submit(classList(room, 15), "reason=The teacher is ill");
        assertThat(balances(member)).containsExactly("4");
        edit(room, CLOSED_TODAY);
        assertThat(balances(member)).containsExactly("5");
    }

    @Test
    void a_member_who_is_present_cannot_cancel_or_move() {
        edit(room, "'freeCancelHours': 0");
        member.client().post("/api/series", request(room, 11, "'weeks': 2")).expect(201);
        String booking = bookings(member, "id").getFirst();
        mark(booking, "PRESENT");
        act(member, booking, "cancel").expect(409);
        act(member, booking, "cancel-following").expect(409);
        move(member, booking, 40).expect(409);
        OWNER.post("/api/bookings/" + booking + "/cancel", "{'memberAsked': true}")
                .expect(409);
        assertThat(member.page("/bookings/" + booking)).doesNotContain("/cancel", "Reschedule");
        assertThat(balances(member)).containsExactly("3");
    }

    @Test
    void a_closed_booking_shows_as_closed_has_no_reminder_and_is_free_to_cancel() {
        String booking = book(member, room, 15);
        edit(room, CLOSED_TODAY);
        assertThat(reminders(member)).isZero();
        assertThat(member.page("/bookings/" + booking))
                .contains("closed at this time")
                .doesNotContain("See you then");
        assertThat(member.page("/bookings")).contains("Closed").doesNotContain("Confirmed");
        assertCancelsForFree(booking);
    }

    @Test
    void reopening_the_studio_brings_the_reminder_back() {
        book(member, room, 300 * 24 + 12);
        String closed = "{'closures': [{'from': '2027-12-26', 'to': '2027-12-26'}]}";
        OWNER.send("PATCH", "/api/studio", closed).expect(200);
        int whileClosed = reminders(member);
        OWNER.send("PATCH", "/api/studio", "{'closures': []}").expect(200);
        assertThat(List.of(whileClosed, reminders(member))).containsExactly(0, 1);
    }

    @Test
    void a_closed_time_cannot_be_approved() {
        edit(room, "'approval': 'manual'");
        String request = book(member, room, 15);
        edit(room, CLOSED_TODAY);
        assertThat(act(STUDIO.operator, request, "approve").problem()).isEqualTo("outside-hours");
    }

    @Test
    void a_booking_left_at_a_time_that_is_no_longer_offered_is_free_to_cancel() {
        String booking = book(member, room, 15);
        edit(room, "'hours': {'mon': '15:30-16:30'}");
        assertCancelsForFree(booking);
    }

    @Test
    void a_booking_of_an_archived_resource_is_free_to_cancel() {
        String booking = book(member, room, 15);
        edit(room, "'archived': true");
        assertCancelsForFree(booking);
    }
}
