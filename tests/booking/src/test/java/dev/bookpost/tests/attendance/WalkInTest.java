package dev.bookpost.tests.attendance;

import static org.assertj.core.api.Assertions.assertThat;

import dev.bookpost.application.studio.report.MonthlyReports;
import dev.bookpost.tests.Client;
import dev.bookpost.tests.booking.StudioFixture;
import dev.bookpost.tests.booking.TestStudio;
import dev.bookpost.tests.booking.TestStudio.Person;
import java.time.YearMonth;
import java.time.ZoneOffset;
import java.util.Locale;
import java.util.UUID;
import org.junit.jupiter.api.Test;

/** The class began a minute ago, and both of its seats are booked. */
class WalkInTest extends StudioFixture {
    private final UUID group = STUDIO.resource("'capacity': 2, 'lengths': [60], 'hours': {'mon': '10:00-12:00'}");
    private final String present = seat(group, 10).expect(201).text("id");
    private final String absent = seat(group, 10).expect(201).text("id");

    private static Client.Answer seat(UUID resource, int hour) {
        Person person = STUDIO.member("Guest");
        return OWNER.post(
                "/api/bookings",
                request(
                        resource,
                        hour,
                        "'override': true, 'memberId': '" + person.member().id() + "'"));
    }

    private static Client.Answer correct(String booking, String body) {
        return OWNER.send("PUT", "/api/bookings/" + booking + "/attendance", body);
    }

    @Test
    void a_no_show_makes_room_for_exactly_one_walk_in_and_stays_recorded() {
        assertThat(seat(group, 10).problem()).isEqualTo("slot-taken");
        mark(absent, "NO_SHOW");

        seat(group, 10).expect(201);
        assertThat(seat(group, 10).problem()).isEqualTo("slot-taken");
        assertThat(OWNER.get("/api/bookings/" + absent).json().toString()).contains("NO_SHOW", "CONFIRMED");
    }

    @Test
    void the_monthly_occupancy_counts_the_seat_once() {
        mark(absent, "NO_SHOW");
        long before = occupancy();

        seat(group, 10).expect(201);

        assertThat(occupancy()).isPositive().isEqualTo(before);
    }

    private long occupancy() {
        return new MonthlyReports(STUDIO.transactions)
                        .month(
                                STUDIO.operator.member(),
                                YearMonth.from(TestStudio.NOW.atZone(ZoneOffset.UTC)),
                                Locale.ENGLISH)
                        .resources()
                        .stream()
                        .filter(row -> row.resourceId().equals(group))
                        .findAny()
                        .orElseThrow()
                        .figures()
                        .occupancy();
    }

    @Test
    void the_pages_offer_the_seat_and_do_not_count_it_twice() {
        mark(absent, "NO_SHOW");
        assertThat(STUDIO.operator.page(classList(group, 10)))
                .contains("Add to class")
                .doesNotContain("This time is full");
        assertThat(entryOn("/studio/day")).contains("1 no-show").doesNotContain("Full");
        seat(group, 10).expect(201);

        assertThat(STUDIO.operator.page(classList(group, 10))).contains("2 of 2 booked · 1 no-show", "is full");
        assertThat(entryOn("/studio/day")).contains("2 of 2", "Full");
        assertThat(entryOn("/studio/week")).contains("2 of 2");
    }

    /** Returns the link to this test's session, because the page also lists those of other tests. */
    private String entryOn(String path) {
        String page = STUDIO.operator.page(path);
        int start = page.indexOf(classList(group, 10).replace("&", "&amp;"));
        return page.substring(start, page.indexOf("</a>", start));
    }

    @Test
    void a_no_show_whose_seat_was_given_away_cannot_be_corrected_until_one_is_free() {
        mark(absent, "NO_SHOW");
        String walkIn = seat(group, 10).expect(201).text("id");

        assertThat(correct(absent, "{'attendance': 'PRESENT'}").text("detail")).contains("given to someone else");
        assertThat(correct(absent, "{}").problem()).isEqualTo("slot-taken");
        mark(absent, "NO_SHOW");
        act(STUDIO.operator, walkIn, "cancel").expect(200);
        mark(absent, "PRESENT");
    }

    @Test
    void a_lower_capacity_does_not_prevent_a_correction() {
        UUID next = STUDIO.resource("'capacity': 2");
        String first = seat(next, 10).text("id");
        seat(next, 10).expect(201);
        STUDIO.db.execute(
                "update booking set status_fixed_at = starts_at - interval '1 day' where resource_id = ?", next);
        edit(next, "'capacity': 1");

        mark(first, "NO_SHOW");
        mark(first, "PRESENT");
    }

    @Test
    void a_no_show_keeps_the_seat_until_the_start() {
        UUID lesson = STUDIO.resource("'capacity': 1");
        mark(seat(lesson, 11).text("id"), "NO_SHOW");

        assertThat(seat(lesson, 11).problem()).isEqualTo("slot-taken");
    }

    @Test
    void staff_can_move_a_booking_into_the_seat() {
        mark(absent, "NO_SHOW");
        String later = seat(group, 11).expect(201).text("id");

        OWNER.post(
                        "/api/bookings/" + later + "/reschedule",
                        TestStudio.times(10, 11).replace("}", ", 'override': true}"))
                .expect(200);
    }

    @Test
    void someone_who_is_present_has_no_links_to_cancel_or_reschedule() {
        mark(present, "PRESENT");

        assertThat(STUDIO.operator.page(classList(group, 10)))
                .contains(absent + "/cancel", "move=" + absent)
                .doesNotContain(present + "/cancel", "move=" + present);
        assertThat(STUDIO.operator.page("/bookings/" + present))
                .contains("Change end time")
                .doesNotContain(present + "/cancel", "move=" + present);
    }
}
