package dev.bookpost.tests.pass;

import static org.assertj.core.api.Assertions.assertThat;

import dev.bookpost.tests.Client;
import dev.bookpost.tests.booking.StudioFixture;
import dev.bookpost.tests.booking.TestStudio.Person;
import java.net.http.HttpRequest;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.Test;

/** A visit is charged once, stays usable when the studio returns it, and is described truthfully. */
class PassFairnessTest extends StudioFixture {
    private final UUID group = STUDIO.resource("'requiresPass': true, 'freeCancelHours': 100");
    private final Person member = STUDIO.member("Holder");

    @Test
    void taking_a_seat_back_after_a_late_cancellation_costs_one_visit() {
        issue(member, "'visits': 1");
        act(member, book(member, group, 40), "cancel").expect(200);
        member.book(group, 41, 42).expect(409);
        String again = book(member, group, 40);
        assertThat(balances(member)).containsExactly("0");
        act(member, again, "cancel").expect(200);
        assertThat(balances(member)).containsExactly("0");
    }

    @Test
    void a_request_for_the_same_seat_does_not_undo_a_late_cancellation() {
        issue(member, "'visits': 3");
        act(member, book(member, group, 40), "cancel").expect(200);
        edit(group, "'approval': 'manual'");
        String request = book(member, group, 40);
        assertThat(balances(member)).containsExactly("2");
        act(member, request, "cancel").expect(200);
        assertThat(balances(member)).containsExactly("2");
    }

    @Test
    void a_visit_that_the_studio_returns_lasts_until_the_next_open_week() {
        issue(member, "'visits': 2, 'validUntil': '2027-03-09'");
        act(member, book(member, group, 40 + WEEK), "cancel").expect(200);
        assertThat(values(member.client(), path(member) + "/passes", "validUntil"))
                .containsExactly("2027-03-09");

        edit(group, "'closures': [{'from': '2027-03-16', 'to': '2027-03-16'}]");
        act(STUDIO.operator, book(member, group, 40 + WEEK), "cancel").expect(200);
        assertThat(email(member, "booking-cancelled")).contains("last day is Tuesday 23 March 2027");
        book(member, group, 40 + 3 * WEEK);
    }

    @Test
    void a_member_can_move_out_of_a_closure_on_the_last_day_of_her_pass() {
        issue(member, "'visits': 1, 'validUntil': '2027-03-02'");
        String id = book(member, group, 40);
        edit(group, "'closures': [{'from': '2027-03-02', 'to': '2027-03-02'}]");
        move(member, id, 40 + WEEK).expect(200);
    }

    private static Client.Answer post(String path, String key, String body) {
        return Client.send(OWNER.request(path)
                .header("Idempotency-Key", key)
                .POST(HttpRequest.BodyPublishers.ofString(body.replace('\'', '"'))));
    }

    @Test
    void a_key_issues_one_pass_even_after_that_pass_was_edited() {
        String passes = path(member) + "/passes";
        String id = post(passes, "once", "{'visits': 5}").expect(201).text("id");
        OWNER.send("PATCH", passes + "/" + id, "{'visits': 6}").expect(200);
        assertThat(post(passes, "once", "{'visits': 5}").text("id")).isEqualTo(id);
        assertThat(post(passes, "once", "{'visits': 6}").expect(409).problem()).isEqualTo("idempotency-conflict");
        assertThat(balances(member)).containsExactly("6");
    }

    @Test
    void texts_about_a_revoked_pass_promise_no_visits() {
        edit(group, "'freeCancelHours': 0");
        String pass = issue(member, "'visits': 5");
        String id = book(member, group, 40);
        assertThat(member.page("/account")).contains("4 unused visits");
        assertThat(STUDIO.operator.page("/studio/members/" + member.member().id()))
                .contains("4 unused visits");

        OWNER.send("DELETE", path(member) + "/passes/" + pass, "").expect(204);
        act(member, id, "cancel").expect(200);
        assertThat(List.of(
                        email(member, "booking-cancelled"),
                        member.page("/bookings/" + id),
                        member.page("/bookings"),
                        STUDIO.operator.page("/bookings/" + id),
                        STUDIO.operator.page(classList(group, 40))))
                .allSatisfy(text -> assertThat(text)
                        .containsIgnoringCase("no longer valid")
                        .doesNotContain("visits left", "returned to your pass"));
        assertThat(member.page("/account")).doesNotContain("unused visit");
    }

    @Test
    void someone_who_would_be_skipped_on_a_waitlist_is_told_why() {
        Person booked = STUDIO.member("Booked");
        issue(booked, "'visits': 1");
        book(booked, group, 40);
        String pass = issue(member, "'visits': 1");
        join(member, group, 40).expect(201);
        assertThat(member.page("/bookings")).doesNotContain("Skipped");
        OWNER.send("DELETE", path(member) + "/passes/" + pass, "").expect(204);
        assertThat(List.of(member.page("/bookings"), STUDIO.operator.page(classList(group, 40))))
                .allSatisfy(page -> assertThat(page).contains("Skipped for now: no pass"));
    }

    private void expire(String booking) {
        STUDIO.db.execute("update booking set hold_until = created_at where id = ?::uuid", booking);
        STUDIO.transactions.run(STUDIO.useCases.approvals()::expireHolds);
    }

    @Test
    void a_seat_that_was_offered_back_in_vain_still_costs_one_visit() {
        Person other = STUDIO.member("Other");
        issue(other, "'visits': 1");
        issue(member, "'visits': 3");
        act(member, book(member, group, 40), "cancel").expect(200);
        String taken = book(other, group, 40);
        join(member, group, 40).expect(201);
        act(other, taken, "cancel").expect(200);
        expire(values(member.client(), "/api/bookings?status=PENDING", "id").getFirst());
        assertThat(balances(member)).containsExactly("2");

        book(member, group, 40);
        assertThat(balances(member)).containsExactly("2");
    }

    @Test
    void a_request_extends_a_pass_only_if_it_was_the_studio_that_let_it_expire() {
        issue(member, "'visits': 1, 'validUntil': '2027-03-02'");
        STUDIO.db.execute("update member set email_confirmed = false where email = ?", member.email());
        String unconfirmed = book(member, group, 40);
        STUDIO.db.execute(
                "update booking set status = 'PENDING', hold_until = starts_at where id = ?::uuid", unconfirmed);
        expire(unconfirmed);
        assertThat(values(member.client(), path(member) + "/passes", "validUntil"))
                .containsExactly("2027-03-02");

        edit(group, "'approval': 'manual'");
        expire(book(member, group, 40));
        assertThat(values(member.client(), path(member) + "/passes", "validUntil"))
                .containsExactly("2027-03-09");
    }
}
