package dev.bookpost.tests.attendance;

import static org.assertj.core.api.Assertions.assertThat;

import com.zaxxer.hikari.HikariDataSource;
import dev.bookpost.bootstrap.Bookpost;
import dev.bookpost.bootstrap.Inbox;
import dev.bookpost.domain.outbox.EmailAddress;
import dev.bookpost.domain.studio.text.Texts;
import dev.bookpost.tests.Chromium;
import dev.bookpost.tests.Client;
import dev.bookpost.tests.Eventually;
import dev.bookpost.tests.Program;
import dev.bookpost.tests.TestDatabase;
import dev.bookpost.tests.booking.MovableClock;
import java.io.IOException;
import java.time.LocalDate;
import java.time.ZoneId;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jooq.SQLDialect;
import org.jooq.impl.DSL;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * A teacher without a front desk does the register after class, takes a call and runs a workshop, on a phone. Every page is checked
 * for accessibility. With {@code -Dpictures=FOLDER} it saves the pages and emails.
 */
@Tag("full")
@Tag("studio")
class TeacherBrowserTest {
    private static final int WEEK = 7 * 24;

    private final MovableClock clock = new MovableClock();

    @AutoClose
    private final Inbox inbox = new Inbox();

    private String database;
    private Texts texts;
    private Client visitor;
    private Client teacher;
    private Client member;
    private String memberId;
    private String yoga;
    private Chromium page;

    @ParameterizedTest
    @ValueSource(strings = {"en", "ko"})
    void a_week_without_a_front_desk(String language) throws IOException {
        texts = new Texts(Locale.of(language));
        clock.now = Program.at(6);
        database = TestDatabase.create("teacher_" + language);
        try (Bookpost service = Program.start(database, inbox, clock, settings -> {
            settings.throttleFactor = 100;
            settings.requireConfirmedEmail = false;
            settings.adminEmail = new EmailAddress("teacher@studio.example");
            settings.adminPassword = "long enough";
        })) {
            visitor = new Client("http://127.0.0.1:" + service.httpPort(), null);
            setUp(language);
            doTheRegister();
            takeACall();
            cancelJustTooLate();
            takeAHeldSeat();
            runAWorkshop();
            getSignedOut();
        }
    }

    private void setUp(String language) {
        teacher = signIn("teacher@studio.example");
        teacher.get("/api/resources")
                .json()
                .findValuesAsText("id")
                .forEach(sample ->
                        teacher.send("DELETE", "/api/resources/" + sample, "").expect(204));
        teacher.send(
                        "PATCH",
                        "/api/studio",
                        "{'names': {'en': 'Riverside Yoga', 'ko': '강변 요가'}, 'timeZone': 'Asia/Seoul'}")
                .expect(200);
        yoga = teacher.post("/api/resources", """
                {'names': {'en': 'Yoga', 'ko': '요가'}, 'capacity': 2, 'lengths': [60], 'everyMinutes': 60, 'requiresPass': true,
                 'freeCancelHours': 12, 'hours': {'mon': '09:00-11:00', 'tue': '09:00-11:00', 'thu': '16:00-17:00'}}""").expect(201).text("id");
        memberId = visitor.post(
                        "/api/members",
                        "{'name': 'Min-ji', 'email': 'minji@mail.example', 'password': 'long enough', 'locale': '%s'}"
                                .formatted(language))
                .expect(201)
                .text("id");
        member = signIn("minji@mail.example");
        teacher.post("/api/members/" + memberId + "/passes", "{'visits': 10}").expect(201);
        page = new Chromium(390, true)
                .as(teacher)
                .open(visitor, "/studio/passes?language=" + (language.equals("en") ? "ko" : "en"));
        page.press(new Texts(Locale.of(language.equals("en") ? "ko" : "en")).get("nav.more"));
    }

    private void doTheRegister() throws IOException {
        save("menu");
        page.press(texts.locale().getDisplayLanguage(texts.locale()));
        book(yoga, 9);
        String missed = book(yoga, 10);
        clock.now = Program.at(22);
        page.open(visitor, "/studio/day").press("09:00").type("who", "Seo-yeon").enter();
        shows("add", "group.add.present.text");
        page.type("name", "Seo-yeon").enter();
        shows("added", "done.attended", "fault.register.full");
        page.press(texts.get("group.notHeld"))
                .type("reason", "Wrong class")
                .expecting(409)
                .press(texts.get("group.notHeld.button"));
        shows("present", "fault.register.present");
        page.open(visitor, "/studio/day")
                .press("10:00")
                .press(texts.get("group.notHeld"))
                .type("reason", "Burst pipe");
        shows("missed", "group.notHeld.text");
        page.press(texts.get("group.notHeld.button"));
        shows("cancelled", "schedule.cancelled");
        page.as(member).open(visitor, "/bookings/" + missed);
        shows("booking-missed", "booking.PAST.DROPPED");
        saveEmail("missed", texts.get("mail.text.afterwards", ""));
    }

    private void takeACall() throws IOException {
        String booking = book(yoga, 33);
        page.as(teacher).open(visitor, "/bookings/" + booking).press(texts.get("booking.move"));
        shows("move", "move.who");
        page.press(texts.get("move.who.late")).press("10:00");
        assertThat(page.text()).contains(texts.get("attendance.movedLate"));
        saveEmail("moved", texts.get("remark.moved.late"));
        page.open(
                visitor,
                "/resources/" + yoga + "/book?minutes=60&move=" + booking + "&start=" + Program.at(3 * 24 + 16));
        shows("move-confirm", "move.who");
    }

    private void cancelJustTooLate() throws IOException {
        String booking = book(yoga, 3 * 24 + 16);
        page.as(member).open(visitor, "/bookings/" + booking + "/cancel");
        clock.now = Program.at(3 * 24 + 5);
        page.expecting(409).press(texts.get("cancel.button.CONFIRMED"));
        shows("late", "fault.late", "cancel.charged");
        page.press(texts.get("cancel.button.CONFIRMED"));
        book(yoga, 3 * 24 + 16);
        assertThat(page.open(visitor, "/bookings/" + booking).text()).contains(texts.get("remark.reused", 1));
        save("reused");
    }

    private void takeAHeldSeat() throws IOException {
        book(yoga, WEEK + 9);
        teacher.send("PATCH", "/api/resources/" + yoga, "{'hours': {'mon': '08:00-09:00', 'thu': '16:00-17:00'}}")
                .expect(200);
        page.open(visitor, "/resources/" + yoga + "?day=" + day(WEEK));
        shows("held-resource", "move.held");
        page.open(visitor, "/timetable");
        shows("held-timetable", "move.held");
        page.press(texts.get("move.held"));
        shows("held", "move.held.text");
        assertThat(page.press(texts.get("move.button")).text()).contains(texts.get("span", "08:00", "09:00"));

        String room = teacher.post("/api/resources", "{'names': {'en': 'Massage', 'ko': '마사지'}}")
                .expect(201)
                .text("id");
        String booking = book(yoga, 2 * WEEK + 8);
        book(room, WEEK + 3 * 24 + 16);
        teacher.post("/api/bookings/" + booking + "/reschedule", Program.slot(WEEK + 3 * 24 + 16, 60))
                .expect(200);
        saveEmail("overlap", texts.get("remark.moved.studio"));
    }

    private void runAWorkshop() throws IOException {
        int saturday = WEEK + 5 * 24;
        page.as(teacher)
                .open(visitor, "/studio/resources/new")
                .type(page.idOf("names." + texts.locale()), "Workshop")
                .type("capacity", "8");
        Stream.of("mon", "tue", "wed", "thu", "fri").forEach(weekday -> page.type("hours." + weekday, ""));
        page.type("hours.sat", "9:00-10:00").set("firstDay", day(saturday)).set("lastDay", day(saturday - WEEK));
        page.expecting(400).press(texts.get("settings.save"));
        shows("days-refused", "fault.lastDay");
        page.set("lastDay", day(saturday)).press(texts.get("settings.save"));
        page.open(visitor, "/studio/resources");
        save("classes");
        page.as(member).open(visitor, "/");
        save("home");
        page.press("Workshop");
        save("workshop");
        String id = teacher.get("/api/resources").json().at("/items/2/id").asText();
        book(id, saturday + 9);
        page.as(teacher)
                .open(visitor, "/studio/resources/" + id)
                .set("firstDay", day(saturday + WEEK))
                .set("lastDay", day(saturday + 3 * WEEK));
        page.expecting(400).press(texts.get("settings.save"));
        assertThat(page.text()).contains(texts.get("warning.days", 1));
        save("postpone");
        page.press(texts.get("warning.accept"));
        save("postponed");
        page.as(member)
                .open(visitor, "/resources/" + id + "/weekly?minutes=60&start=" + Program.at(saturday + WEEK + 9));
        assertThat(page.value("weeks")).isEqualTo("3");
        save("series");
    }

    private void getSignedOut() throws IOException {
        page.open(visitor, "/resources/" + yoga + "/book?minutes=60&start=" + Program.at(3 * WEEK + 8))
                .type("note", "My knee");
        member.send("DELETE", "/api/sessions/current", "");
        page.expecting(401).press("08:00");
        shows("signed-out-book", "fault.signedOut");
        try (HikariDataSource pool = TestDatabase.pool(database)) {
            DSL.using(pool, SQLDialect.POSTGRES)
                    .execute("update email_outbox set dead = true, reason = 'REFUSED', due_at = now()");
        }
        page.as(teacher).open(visitor, "/studio/members/" + memberId);
        shows("member", "members.mail.failed");
        teacher.send("DELETE", "/api/sessions/current", "");
        page.press(texts.get("settings.save"));
        shows("signed-out", "fault.signedOut");
    }

    private Client signIn(String email) {
        return new Client(
                visitor.url(),
                visitor.post("/api/sessions", "{'email': '" + email + "', 'password': 'long enough'}")
                        .text("token"));
    }

    private String book(String resource, int hour) {
        return member.post("/api/bookings", Program.booking(resource, Program.slot(hour, 60)))
                .expect(201)
                .text("id");
    }

    private static String day(int hour) {
        return LocalDate.ofInstant(Program.at(hour), ZoneId.of("Asia/Seoul")).toString();
    }

    private void shows(String name, String... keys) throws IOException {
        assertThat(page.text()).contains(Stream.of(keys).map(texts::get).toList());
        save(name);
    }

    private void saveEmail(String name, String sentence) throws IOException {
        Supplier<Optional<Inbox.CaughtMail>> found = () -> inbox.mails().stream()
                .filter(caught ->
                        caught.mail().getPlainText().replaceAll("\\s+", " ").contains(sentence))
                .findFirst();
        Eventually.until(() -> found.get().isPresent());
        page.open(visitor, "/inbox?secret=" + Program.INBOX_SECRET)
                .open(visitor, "/inbox/" + found.get().orElseThrow().number());
        save("email-" + name);
    }

    private void save(String name) throws IOException {
        page.save("teacher-" + name + "-" + texts.locale().getLanguage());
    }
}
