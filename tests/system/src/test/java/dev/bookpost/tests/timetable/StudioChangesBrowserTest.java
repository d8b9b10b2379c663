package dev.bookpost.tests.timetable;

import static org.assertj.core.api.Assertions.assertThat;

import dev.bookpost.bootstrap.Bookpost;
import dev.bookpost.bootstrap.Inbox;
import dev.bookpost.domain.outbox.EmailAddress;
import dev.bookpost.domain.studio.text.Texts;
import dev.bookpost.tests.Chromium;
import dev.bookpost.tests.Client;
import dev.bookpost.tests.Eventually;
import dev.bookpost.tests.Program;
import dev.bookpost.tests.TestDatabase;
import dev.bookpost.tests.smtp.MockProvider;
import java.io.IOException;
import java.time.Clock;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.Locale;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Staff move full classes and cancel one at short notice, on a phone. With {@code -Dpictures=FOLDER} it saves the pages. */
@Tag("full")
@Tag("studio")
class StudioChangesBrowserTest {
    /** Six minutes before a Monday's noon in Seoul. It is in the future, so that the outbox lets no email expire. */
    private static final Instant NOW = Program.at(12).minusSeconds(360);

    @AutoClose
    private final MockProvider server = new MockProvider();

    @AutoClose
    private final Inbox inbox = new Inbox();

    private Client owner;
    private Chromium page;
    private Texts texts;

    @ParameterizedTest
    @ValueSource(strings = {"en", "ko"})
    void everyone_keeps_a_seat_and_deferred_emails_become_calls(String language) throws IOException {
        texts = new Texts(Locale.of(language));
        try (Bookpost service = Program.start(
                TestDatabase.create("changes_" + language), inbox, Clock.fixed(NOW, ZoneOffset.UTC), settings -> {
                    settings.smtpPort = server.port();
                    settings.throttleFactor = 100;
                    settings.adminEmail = new EmailAddress("owner@studio.example");
                    settings.adminPassword = "long enough";
                })) {
            Client visitor = new Client("http://127.0.0.1:" + service.httpPort(), null);
            owner = new Client(
                    visitor.url(),
                    visitor.post("/api/sessions", "{'email': 'owner@studio.example', 'password': 'long enough'}")
                            .text("token"));
            page = new Chromium(390, true).as(owner).open(owner, "/account?language=" + language);
            save("account");
            moveFullClasses();
            cancelAtShortNotice();
        }
    }

    private void moveFullClasses() throws IOException {
        String id = addClass(2, "'wed': '12:00-14:00'");
        IntStream.range(0, 4).forEach(n -> book(id, 10 + n, 60 + n / 2));
        page.open(owner, "/studio/resources/" + id)
                .type("hours.wed", "13:00-15:00")
                .type("room", "meet.example/abc");
        page.expecting(400).press(texts.get("settings.save"));
        save("warning");
        page.type("room", "B").press(texts.get("warning.accept"));
        save("move");
        page.open(owner, "/studio/week");
        save("week");

        page.open(owner, "/studio/resources/" + id).press(texts.get("moves.button"));
        assertThat(page.text()).contains(texts.get("moves.done", 2));
        assertThat(owner.get("/api/bookings?resourceId=" + id).json().findValuesAsText("start"))
                .isEqualTo(Stream.of(61, 61, 62, 62)
                        .map(hour -> Program.at(hour).toString())
                        .toList());
    }

    private void cancelAtShortNotice() throws IOException {
        String id = addClass(10, "'mon': '12:00-13:00'");
        IntStream.range(21, 30).forEach(n -> book(id, n, 12));
        String list = "/studio/bookings?resource=%s&from=%s&to=%s".formatted(id, Program.at(12), Program.at(13));
        page.open(owner, list);
        server.script = (stage, address) -> stage.equals("RCPT") ? "451 4.7.1 Greylisted, try again later" : null;
        page.type("reason", "Burst pipe").press(texts.get("group.cancel.button", 9));

        Eventually.until(() -> {
            String day = owner.get("/studio/day").response().body();
            return day.contains("9 people to call") && day.contains("outage-link");
        });
        assertThat(page.open(owner, "/studio/day").text())
                .contains(texts.get("calls", 9), "010-5550-0021")
                .doesNotContain("Member 29");
        save("day-calls");
        page.press(texts.get("calls.more", 7));
        save("day-calls-open");
        assertThat(page.pressInRow("Member 29", texts.get("calls.done")).text()).contains(texts.get("calls", 8));
    }

    private String addClass(int capacity, String hours) {
        return owner.post(
                        "/api/resources",
                        "{'names': {'en': 'Yoga', 'ko': '요가'}, 'timeZone': 'Asia/Seoul', 'capacity': %d, 'lengths': [60], 'everyMinutes': 60, 'hours': {%s}}"
                                .formatted(capacity, hours))
                .expect(201)
                .text("id");
    }

    private void book(String resource, int number, int hour) {
        String member = owner.post(
                        "/api/members",
                        "{'name': 'Member %1$d', 'email': 'member%1$d@mail.example', 'phone': '010-5550-00%1$d'}"
                                .formatted(number))
                .expect(201)
                .text("id");
        owner.post(
                        "/api/bookings",
                        Program.booking(resource, Program.slot(hour, 60))
                                .replace("}", ", 'memberId': '" + member + "'}"))
                .expect(201);
    }

    private void save(String name) throws IOException {
        page.save("changes-" + name + "-" + texts.locale().getLanguage());
    }
}
