package dev.bookpost.tests.timetable;

import static org.assertj.core.api.Assertions.assertThat;

import dev.bookpost.domain.studio.member.Role;
import dev.bookpost.domain.studio.text.Texts;
import dev.bookpost.tests.Chromium;
import dev.bookpost.tests.Client;
import dev.bookpost.tests.booking.MovableClock;
import dev.bookpost.tests.booking.TestStudio;
import dev.bookpost.tests.booking.TestStudio.Person;
import java.io.IOException;
import java.util.Locale;
import java.util.UUID;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Opens the pages that warn staff, or tell a member where she stands, on a phone. Each is checked with axe-core, and saved with
 * {@code -Dpictures=FOLDER}. Yoga is full on Tuesday 2 March, and Cleo is waiting.
 */
@Tag("full")
@Tag("studio")
class NoticesBrowserTest {
    private static final int TUESDAY = 42;
    private static final String YOGA =
            "'name': 'Yoga', 'names': {'en': 'Yoga', 'ko': '요가'}, 'capacity': 2, 'lengths': [60], 'everyMinutes': 60, 'room': 'A', ";

    @AutoClose
    private static final TestStudio STUDIO = new TestStudio("notices_browser", new MovableClock(), 1_000);

    private final Chromium page = new Chromium(390, true);
    private final Client owner = STUDIO.operator.client();
    private final Person ann = STUDIO.member("Ann");
    private final Person cleo = STUDIO.member("Cleo");
    private UUID yoga;
    private String booking;
    private Texts texts;

    @BeforeEach
    void fillTheClass() {
        STUDIO.db.execute("truncate resource cascade");
        yoga = STUDIO.resource(
                YOGA + "'hours': {'tue': '18:00-19:00'}, 'lastDay': '2027-03-16', 'freeCancelHours': 48");
        booking = ann.book(yoga, TUESDAY, TUESDAY + 1).expect(201).text("id");
        STUDIO.member("Bo").book(yoga, TUESDAY, TUESDAY + 1).expect(201);
        cleo.client()
                .post("/api/waitlist", TestStudio.request(yoga, TUESDAY, TUESDAY + 1))
                .expect(201);
    }

    private void open(Client visitor, String path) {
        page.as(visitor).open(STUDIO.visitor, path + (path.contains("?") ? "&" : "?") + "language=" + texts.locale());
    }

    private void assertShows(String picture, String key, Object... arguments) throws IOException {
        page.save("notice-" + picture + "-" + texts.locale());
        assertThat(page.text()).contains(texts.get(key, arguments));
    }

    @ParameterizedTest
    @ValueSource(strings = {"en", "ko"})
    void members(String language) throws IOException {
        texts = new Texts(Locale.of(language));
        open(ann.client(), "/resources/" + yoga + "?day=2027-03-02&move=" + booking);
        assertShows("reschedule", "course.OWN");
        open(cleo.client(), "/resources/" + yoga + "/book?minutes=60&start=" + TestStudio.at(TUESDAY));
        assertShows("waiting", "waitlist.position", 1);
        ann.submit("/bookings/" + booking + "/cancel");
        open(
                cleo.client(),
                "/bookings/"
                        + STUDIO.useCases
                                .bookings()
                                .upcoming(cleo.member())
                                .getFirst()
                                .booking()
                                .id() + "/cancel");
        assertShows("decline", "cancel.OFFERED");
        page.press(texts.get("cancel.button.OFFERED"));
        assertShows("declined", "booking.CANCELLED.DECLINED");
    }

    @ParameterizedTest
    @ValueSource(strings = {"en", "ko"})
    void staff(String language) throws IOException {
        texts = new Texts(Locale.of(language));
        UUID next = STUDIO.resource(
                YOGA + "'hours': {'tue': '18:00-19:00'}, 'firstDay': '2027-03-17', 'timeZone': 'Europe/London'");
        owner.post("/api/members/" + ann.member().id() + "/passes", "{'visits': 5, 'resourceIds': ['" + yoga + "']}")
                .expect(201);
        open(owner, "/studio/resources");
        assertShows("zones", "settings.zone.others", "UTC");
        open(owner, "/studio/resources/" + next);
        assertShows("passes", "settings.passes.button");
        page.press(texts.get("settings.passes.button"));
        assertShows("passes-done", "done.passesCarried");
        page.set("firstDay", "2027-03-09").type("lengths", "50").expecting(400).press(texts.get("settings.save"));
        assertShows("warnings", "warning.title");
        page.press(texts.get("warning.accept"));
        assertShows("saved", "settings.saved");
        owner.send("PATCH", "/api/resources/" + yoga, "{'hours': {'wed': '19:00-20:00'}}")
                .expect(200);
        open(
                STUDIO.person("Desk", Role.FRONT_DESK).client(),
                "/studio/bookings?resource=%s&from=%s&to=%s"
                        .formatted(yoga, TestStudio.at(TUESDAY), TestStudio.at(TUESDAY + 1)));
        assertShows("moved", "group.moved.desk");
    }
}
