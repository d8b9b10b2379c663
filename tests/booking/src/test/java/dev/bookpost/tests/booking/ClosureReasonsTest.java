package dev.bookpost.tests.booking;

import static org.assertj.core.api.Assertions.assertThat;

import dev.bookpost.tests.Browser;
import dev.bookpost.tests.booking.TestStudio.Person;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

/** The form for a closure says that members see its reason. */
class ClosureReasonsTest {
    @AutoClose
    private static final TestStudio STUDIO = new TestStudio("closure_reasons", 1_000);

    @Test
    void every_page_that_says_closed_gives_the_reason_as_text() {
        UUID yoga = STUDIO.resource("'capacity': 4, 'lengths': [60], 'hours': {'tue': '16:00-17:00'}");
        Person member = STUDIO.member("Ann");
        String booking = member.book(yoga, 40, 41).expect(201).text("id");
        STUDIO.operator
                .client()
                .send(
                        "PATCH",
                        "/api/studio",
                        "{'closures': [{'from': '2027-03-02', 'to': '2027-03-02', 'reason': '<b>Holiday'}]}")
                .expect(200);

        assertThat(List.of("/", "/timetable", "/resources/" + yoga, "/bookings", "/bookings/" + booking))
                .filteredOn(path -> !member.page(path).contains("&lt;b&gt;Holiday"))
                .isEmpty();
        assertThat(member.page("/resources/" + yoga)).containsOnlyOnce("Holiday");
        assertThat(member.submit(
                        "/resources/" + yoga + "/weekly?start=" + TestStudio.at(40) + "&minutes=60", "weeks=2"))
                .contains("Nothing was booked", "&lt;b&gt;Holiday");
    }

    @Test
    void the_reason_is_that_of_the_closure_which_overlaps_the_booking() {
        UUID hall = STUDIO.resource("""
                'lengths': [480], 'hours': {'fri': '18:00-02:00'}, 'closures': [
                  {'from': '2027-03-05T09:00', 'to': '2027-03-05T10:00', 'reason': 'Plumber'},
                  {'from': '2027-03-06', 'to': '2027-03-06', 'reason': 'Painting'}]""");
        Person member = STUDIO.member("Bob");
        String series = "/resources/" + hall + "/weekly?minutes=480&start=" + TestStudio.at(4 * 24 + 18);

        assertThat(List.of(member.page("/resources/" + hall + "?week=2027-03-01"), member.submit(series, "weeks=2")))
                .allSatisfy(page -> assertThat(page).contains("Painting").doesNotContain("Plumber"));
    }

    @Test
    void a_day_without_opening_hours_does_not_show_a_later_days_reason() {
        UUID cabin = STUDIO.resource("""
                'lengths': [2880], 'hours': {'fri': '00:00-24:00', 'sat': '00:00-24:00'},
                'closures': [{'from': '2027-03-05', 'to': '2027-03-05', 'reason': 'Roofing'}]""");

        assertThat(STUDIO.member("Cat").page("/resources/" + cabin + "?week=2027-03-01"))
                .containsOnlyOnce("Roofing");
    }

    @Test
    void the_reason_for_cancelling_a_class_is_not_public() {
        UUID yoga = STUDIO.resource("'capacity': 4, 'lengths': [60], 'hours': {'wed': '16:00-17:00'}");
        STUDIO.operator
                .client()
                .post(
                        "/api/resources/" + yoga + "/cancel",
                        TestStudio.times(64, 65).replace("}", ", 'reason': 'Kim is ill'}"))
                .expect(200);

        assertThat(new Browser(STUDIO.visitor).open("/timetable"))
                .contains("Cancelled")
                .doesNotContain("Kim is ill");
    }
}
