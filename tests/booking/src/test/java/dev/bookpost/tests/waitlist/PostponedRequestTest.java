package dev.bookpost.tests.waitlist;

import static org.assertj.core.api.Assertions.assertThat;

import dev.bookpost.tests.Browser;
import dev.bookpost.tests.booking.MovableClock;
import dev.bookpost.tests.booking.TestStudio;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A newcomer asks to wait for a sold-out workshop on Saturday 6 March, which changes before she confirms her address. */
class PostponedRequestTest {
    private static final int SATURDAY = 5 * 24 + 14;

    @AutoClose
    private static final TestStudio STUDIO = new TestStudio("postponed_request", new MovableClock(), 1_000, true);

    private final UUID workshop = STUDIO.resource("""
            'capacity': 2, 'lengths': [60], 'everyMinutes': 60, 'horizonDays': 30, 'hours': {'sat': '14:00-15:00'},
            'firstDay': '2027-03-06', 'lastDay': '2027-03-06'""");
    private final String email = TestStudio.newEmail();
    private final Browser browser = new Browser(STUDIO.visitor);

    @BeforeEach
    void askToWait() {
        List.of("Ann", "Bo")
                .forEach(name -> STUDIO.member(name)
                        .book(workshop, SATURDAY, SATURDAY + 1)
                        .expect(201));
        browser.send(
                "/resources/" + workshop + "/book?minutes=60&start=" + TestStudio.at(SATURDAY),
                "who=new",
                "name=Min-ji",
                "email=" + email,
                "newPassword=" + TestStudio.PASSWORD,
                "waitlist=1");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
            'firstDay': '2027-03-20', 'lastDay': '2027-03-20' |                | Saturday 20 March, 14:00 | 2027-03-20 14:00
            'firstDay': '2027-03-20', 'lastDay': '2027-03-20' | SATURDAY 14:00 | Saturday 20 March, 14:00 | 2027-03-20 14:00
            'firstDay': '2027-06-05', 'lastDay': '2027-06-05' | SATURDAY 14:00 | Saturday 5 June, 14:00   | 2027-06-05 14:00
            'hours': {'sat': '10:00-11:00, 16:00-17:00'}      | SATURDAY 16:00 | Saturday 6 March, 16:00  | 2027-03-06 16:00
            'lengths': [50]                                   |                | Saturday 6 March, 14:00  | 2027-03-06 14:00
            """)
    void her_request_follows_the_workshop(String edit, String movedTo, String named, String start) {
        STUDIO.operator
                .client()
                .send("PATCH", "/api/resources/" + workshop, "{" + edit + "}")
                .expect(200);
        if (movedTo != null) {
            STUDIO.operator.submit("/studio/resources/" + workshop + "/moves", "move.SATURDAY+14:00=" + movedTo);
        }
        String link = "/confirm?token=" + STUDIO.token(email);
        String question = browser.open(link);
        assertThat(question).contains(named);
        assertThat(browser.send(link, "offered=1", "waitlist=" + Browser.valueOf("waitlist", question)))
                .contains("Number 1 in line");
        assertThat(STUDIO.column(
                        "select to_char(starts_at at time zone 'UTC', 'YYYY-MM-DD HH24:MI') from waitlist_entry where resource_id = ?",
                        workshop))
                .containsExactly(start);
    }
}
