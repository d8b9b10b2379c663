package dev.bookpost.tests.series;

import static org.assertj.core.api.Assertions.assertThat;

import dev.bookpost.tests.Client;
import dev.bookpost.tests.booking.StudioFixture;
import dev.bookpost.tests.booking.TestStudio.Person;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.Test;

class SeriesTest extends StudioFixture {
    private final Person regular = STUDIO.member("Regular");

    private Client.Answer series(UUID room, int hour, String fields) {
        return regular.client().post("/api/series", request(room, hour, fields));
    }

    @Test
    void local_time_is_kept_and_a_time_that_does_not_exist_is_a_conflict() {
        UUID room = STUDIO.resource("'timeZone': 'America/New_York'");
        Client.Answer answer =
                series(room, 6 * 24 + 7, "'weeks': 3, 'skipConflicts': true").expect(201);
        assertThat(bookings(regular, "start")).containsExactly("2027-03-07T07:00:00Z", "2027-03-21T06:00:00Z");
        assertThat(answer.json().findValuesAsText("date")).containsExactly("2027-03-14");
    }

    @Test
    void conflicts_book_nothing_and_every_rule_applies_to_every_date() {
        UUID room = STUDIO.resource("'maxPerMember': 2, 'horizonDays': 25");
        book(STUDIO.member("Other"), room, 40 + WEEK);
        assertThat(series(room, 40, "'weeks': 5").expect(409).json().findValuesAsText("code"))
                .containsExactly("slot-taken", "too-many-bookings", "too-far-ahead");
        assertThat(bookings(regular, "id")).isEmpty();
        assertThat(emails(regular)).isEmpty();
        series(room, 40, "'weeks': 53").expect(400);
        series(room, 40, "'weeks': 2, 'override': true").expect(403);
    }

    @Test
    void a_series_uses_a_pass_and_has_one_summary_and_a_reminder_per_date() {
        UUID room = STUDIO.resource("'requiresPass': true, 'capacity': 5");
        issue(regular, "'visits': 4");
        assertThat(series(room, 40, "'weeks': 5").problem()).isEqualTo("pass-required");
        series(room, 40, "'weeks': 4").expect(201);
        assertThat(series(room, 40, "'weeks': 4").problem()).isEqualTo("already-booked");
        act(regular, bookings(regular, "id").get(2), "cancel-following").expect(200);
        assertThat(bookings(regular, "status")).containsExactly("CONFIRMED", "CONFIRMED", "CANCELLED", "CANCELLED");
        assertThat(balances(regular)).containsExactly("2");
        assertThat(emails(regular)).containsExactly("series-booked", "series-cancelled");
        assertThat(STUDIO.column("select kind from email_outbox where recipient = ?", regular.email()))
                .filteredOn("booking-reminder"::equals)
                .hasSize(2);
    }

    @Test
    void a_series_needs_approval_where_the_resource_does() {
        series(STUDIO.resource("'approval': 'manual'"), 40, "'weeks': 2").expect(201);
        assertThat(emails(regular)).containsExactly("series-requested");
        assertThat(bookings(regular, "status")).containsExactly("PENDING", "PENDING");
        assertThat(bookings(regular, "id"))
                .flatMap(id -> values(OWNER, "/api/bookings/" + id + "/mails", "kind"))
                .containsOnlyOnce("booking-to-approve");
    }

    @Test
    void summaries_are_sent_in_order_and_a_single_date_does_not_supersede_them() {
        String id = series(STUDIO.resource("'capacity': 1"), 40, "'weeks': 3").text("id");
        List<String> dates = bookings(regular, "id");
        act(regular, dates.get(0), "cancel").expect(200);
        act(regular, dates.get(1), "cancel-following").expect(200);
        assertThat(STUDIO.column("select kind from email_outbox where group_key = ? order by seq", id))
                .containsExactly("series-booked", "series-cancelled");
    }
}
