package dev.bookpost.tests.pass;

import static org.assertj.core.api.Assertions.assertThat;

import dev.bookpost.tests.booking.StudioFixture;
import dev.bookpost.tests.booking.TestStudio;
import dev.bookpost.tests.booking.TestStudio.Person;
import java.util.UUID;
import org.junit.jupiter.api.Test;

class PassesTest extends StudioFixture {
    private final UUID room = STUDIO.resource("'requiresPass': true, 'freeCancelHours': 12, 'timeZone': 'Asia/Seoul'");
    private final Person member = STUDIO.member("Pass holder");

    @Test
    void a_pass_must_cover_the_resource_and_the_local_day() {
        issue(member, "'visits': 5, 'resourceIds': ['" + STUDIO.resource("'capacity': 1") + "']");
        assertThat(OWNER.post(
                                "/api/bookings",
                                request(
                                        room,
                                        38,
                                        "'memberId': '" + member.member().id() + "'"))
                        .problem())
                .isEqualTo("pass-required");
        issue(member, "'visits': 1, 'validUntil': '2027-03-02'");
        String booking = book(member, room, 37);
        move(member, booking, 38).expect(200);
        assertThat(move(member, booking, 39).problem()).isEqualTo("pass-required");
        member.client().post(path(member) + "/passes", "{'visits': 1}").expect(403);
        member.client().get(path(STUDIO.operator) + "/passes").expect(403);
    }

    @Test
    void the_pass_that_expires_first_is_used_unless_it_is_revoked() {
        issue(member, "'visits': 5");
        String pass = issue(member, "'visits': 2, 'validUntil': '2027-04-01'");
        book(member, room, 40);
        assertThat(balances(member)).containsExactly("1", "5");
        OWNER.send("DELETE", path(member) + "/passes/" + pass, "").expect(204);
        book(member, room, 41);
        assertThat(member.page("/bookings")).contains("4 of 5 visits left");
    }

    @Test
    void only_late_cancellations_cost_a_visit_until_they_are_excused() {
        issue(member, "'visits': 1");
        act(member, book(member, room, 40), "cancel").expect(200);
        act(STUDIO.operator, book(member, room, 15), "cancel").expect(200);
        String late = book(member, room, 15);
        assertThat(member.page("/bookings/" + late + "/cancel")).contains("late cancellation", "won’t be returned");
        act(member, late, "cancel").expect(200);
        assertThat(balances(member)).containsExactly("0");
        act(member, late, "waive").expect(403);
        act(STUDIO.operator, late, "waive").expect(200);
        assertThat(balances(member)).containsExactly("1");
    }

    @Test
    void moving_does_not_dodge_the_deadline() {
        issue(member, "'visits': 1");
        String booking = book(member, room, 15);
        assertThat(member.page(
                        "/resources/%s/book?minutes=60&start=%s&move=%s".formatted(room, TestStudio.at(90), booking)))
                .contains("late move");
        assertThat(move(member, booking, 90).text("movedLate")).isEqualTo("true");
        assertThat(act(member, booking, "cancel").text("cancelledLate")).isEqualTo("true");
        assertThat(balances(member)).containsExactly("0");
    }

    @Test
    void a_no_show_is_charged_and_sends_no_email() {
        issue(member, "'visits': 2");
        String booking = book(member, room, 11);
        STUDIO.operator.submit(classList(room, 11), "action=attendance", "booking=" + booking, "mark=NO_SHOW");
        assertThat(bookings(member, "attendance")).containsExactly("NO_SHOW");
        assertThat(balances(member)).containsExactly("1");
        assertThat(emails(member)).containsExactly("booking-confirmed");
        OWNER.send("PUT", "/api/bookings/" + book(member, room, 40) + "/attendance", "{'attendance': 'PRESENT'}")
                .expect(409);
    }

    @Test
    void moving_an_excused_no_show_uses_a_visit_again() {
        issue(member, "'visits': 1");
        String booking = book(member, room, 11);
        OWNER.send("PUT", "/api/bookings/" + booking + "/attendance", "{'attendance': 'NO_SHOW'}")
                .expect(200);
        act(STUDIO.operator, booking, "waive").expect(200);
        String next = book(member, room, 40);
        move(STUDIO.operator, booking, 50).expect(409);

        act(member, next, "cancel").expect(200);
        move(STUDIO.operator, booking, 50).expect(200);
        assertThat(balances(member)).containsExactly("0");
    }
}
