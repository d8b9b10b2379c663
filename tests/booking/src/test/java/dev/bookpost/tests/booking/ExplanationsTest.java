package dev.bookpost.tests.booking;

import static org.assertj.core.api.Assertions.assertThat;

import dev.bookpost.tests.booking.TestStudio.Person;
import java.util.UUID;
import org.junit.jupiter.api.Test;

/** Pages and emails say what happened and what to do next. */
class ExplanationsTest extends StudioFixture {
    private final UUID room = STUDIO.resource("'freeCancelHours': 12, 'noticeHours': 1");
    private final Person holder = STUDIO.member("Holder");
    private final Person waiting = STUDIO.member("Waiting");

    private static String payloads(String recipient) {
        return String.join(" ", STUDIO.column("select payload::text from email_outbox where recipient = ?", recipient));
    }

    private void passSeatOn(int hour) {
        String booking = book(holder, room, hour);
        join(waiting, room, hour).expect(201);
        act(holder, booking, "cancel").expect(200);
    }

    private String atDesk(String who, String button) {
        return STUDIO.operator.submit(
                "/studio/day", "resource=" + room, "start=2027-03-02T16:00", "minutes=60", "who=" + who, button);
    }

    @Test
    void a_promotion_email_mentions_the_waitlist() {
        passSeatOn(40);
        assertThat(payloads(waiting.email())).contains("You were on the waitlist");
        assertThat(payloads(holder.email())).doesNotContain("waitlist", "late cancellation");
    }

    @Test
    void a_late_cancellation_email_says_that_it_was_late() {
        passSeatOn(15);
        assertThat(payloads(holder.email())).contains("late cancellation");
    }

    @Test
    void staff_see_that_an_offer_is_for_the_member_to_accept() {
        OWNER.send("PATCH", path(waiting), "{'phone': '02-4455'}").expect(200);
        passSeatOn(15);
        assertThat(STUDIO.operator.page("/studio/day"))
                .contains("Waiting for the member to accept", "02-4455", "Accept for the member");
        String offer = STUDIO.column(
                        "select id::text from booking where member_id = (select id from member where email = ?)",
                        waiting.email())
                .getFirst();
        assertThat(STUDIO.operator.submit("/bookings/" + offer + "/decide?day=2027-03-01", "approve=1"))
                .contains("The booking is confirmed");
    }

    @Test
    void a_closed_waitlist_is_not_offered() {
        book(STUDIO.operator, room, 11);
        assertThat(STUDIO.operator.page(classList(room, 11)))
                .contains("waitlist isn’t open")
                .doesNotContain("Add to waitlist");
    }

    @Test
    void choosing_among_members_keeps_the_request_to_join_the_waitlist() {
        book(holder, room, 40);
        assertThat(atDesk("Waiti", "waitlist=1")).contains("type=\"hidden\" name=\"waitlist\"");
    }

    @Test
    void a_missing_pass_links_to_the_member() {
        OWNER.send("PATCH", "/api/resources/" + room, "{'requiresPass': true}").expect(200);
        assertThat(atDesk(holder.email(), "confirm=1"))
                .contains("/studio/members/" + holder.member().id());
    }

    @Test
    void the_week_shows_staff_the_bookings_on_a_closed_day() {
        book(holder, room, 40);
        OWNER.send("PATCH", "/api/resources/" + room, "{'closures': [{'from': '2027-03-02', 'to': '2027-03-02'}]}")
                .expect(200);
        assertThat(STUDIO.operator.page("/studio/week")).contains("resource=" + room, "1 booking to move or cancel");
        assertThat(holder.page("/timetable")).doesNotContain("to move or cancel");
    }

    @Test
    void a_staff_invitation_names_the_role() {
        String email = TestStudio.newEmail();
        OWNER.post("/api/staff", "{'email': '%s', 'role': 'front_desk'}".formatted(email))
                .expect(200);
        assertThat(payloads(email)).contains("Front desk");
    }
}
