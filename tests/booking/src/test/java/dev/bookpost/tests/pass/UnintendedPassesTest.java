package dev.bookpost.tests.pass;

import static org.assertj.core.api.Assertions.assertThat;

import dev.bookpost.tests.booking.ClockFixture;
import dev.bookpost.tests.booking.TestStudio;
import java.util.List;
import org.junit.jupiter.api.Test;

/** A pass that nobody could use, and a visit that nobody would pay for. */
class UnintendedPassesTest extends ClockFixture {
    private final String page = "/studio/members/" + ann.member().id();

    private List<String> lastDays() {
        return STUDIO.column("select valid_until from member_pass where valid_until is not null");
    }

    private String excusedNoShow() {
        String booking = book(ann, yoga("'mon': '18:00-19:00'"), 18);
        passTo(TestStudio.at(19));
        mark(booking, "NO_SHOW");
        OWNER.post("/api/bookings/" + booking + "/waive", "").expect(200);
        return booking;
    }

    @Test
    void the_page_asks_before_it_issues_a_pass_whose_last_day_has_passed() {
        assertThat(DESK.submit(page, "action=issue", "visits=7", "validUntil=2026-06-30"))
                .contains("the last day has passed", "value=\"7\"", "name=\"expired\" value=\"2026-06-30\"");
        assertThat(lastDays()).isEmpty();

        DESK.submit(page, "action=issue", "visits=7", "validUntil=2026-06-30", "expired=2026-06-30");
        DESK.submit(page, "action=issue", "visits=7", "validUntil=2027-03-01");

        assertThat(lastDays()).containsExactlyInAnyOrder("2026-06-30", "2027-03-01");
    }

    @Test
    void an_edit_asks_only_if_it_moves_the_last_day_into_the_past() {
        String pass =
                "pass=" + OWNER.get(passesOf(ann)).json().at("/items/0/id").asText();
        assertThat(DESK.submit(page, "action=edit", pass, "visits=7", "validUntil=2026-06-30"))
                .contains("the last day has passed");
        DESK.submit(page, "action=edit", pass, "visits=7", "validUntil=2026-06-30", "expired=2026-06-30");

        assertThat(DESK.submit(page, "action=edit", pass, "visits=8", "validUntil=2026-06-30"))
                .contains("Saved");
    }

    @Test
    void an_excused_no_show_who_is_marked_present_pays_her_visit() {
        String booking = excusedNoShow();
        assertThat(visitsUsed(ann)).isZero();

        mark(booking, "PRESENT");

        assertThat(visitsUsed(ann)).isOne();
        assertThat(DESK.page("/bookings/" + booking)).doesNotContain("Excused");
    }

    @Test
    void she_needs_another_visit_if_she_has_used_the_returned_one() {
        String booking = excusedNoShow();
        STUDIO.db.execute("update member_pass set visits = 1");
        book(ann, yoga("'tue': '18:00-19:00'"), 42);

        assertThat(DESK.submit("/bookings/" + booking, "mark=PRESENT")).contains("has none left to pay for it");
        assertThat(read(booking).text("attendance")).isEqualTo("NO_SHOW");

        String another = OWNER.post(passesOf(ann), "{'visits': 1}").text("id");
        mark(booking, "PRESENT");
        assertThat(read(booking).text("passId")).isEqualTo(another);
    }

    @Test
    void a_pass_that_was_revoked_since_does_not_pay() {
        String booking = excusedNoShow();
        STUDIO.db.execute("update member_pass set revoked = true");

        assertThat(DESK.submit("/bookings/" + booking, "mark=PRESENT")).contains("has none left to pay for it");

        String another = OWNER.post(passesOf(ann), "{'visits': 1}").text("id");
        mark(booking, "PRESENT");
        assertThat(read(booking).text("passId")).isEqualTo(another);
    }
}
