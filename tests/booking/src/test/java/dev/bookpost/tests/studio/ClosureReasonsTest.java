package dev.bookpost.tests.studio;

import static org.assertj.core.api.Assertions.assertThat;

import dev.bookpost.tests.Browser;
import dev.bookpost.tests.booking.TestStudio;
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
