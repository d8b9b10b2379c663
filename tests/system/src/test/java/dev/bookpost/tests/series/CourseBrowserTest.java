package dev.bookpost.tests.series;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpServer;
import dev.bookpost.domain.studio.text.Texts;
import dev.bookpost.domain.studio.text.Times;
import dev.bookpost.tests.Chromium;
import dev.bookpost.tests.Eventually;
import dev.bookpost.tests.booking.MovableClock;
import dev.bookpost.tests.booking.QueuedEmails;
import dev.bookpost.tests.booking.TestStudio;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.Base64;
import java.util.List;
import java.util.Locale;
import java.util.UUID;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.simplejavamail.api.email.Email;

/**
 * A newcomer on a phone goes from the studio's own site to all dates of a course, on six Tuesdays from 9 March. With
 * {@code -Dpictures=FOLDER} it saves the pages.
 */
@Tag("full")
@Tag("studio")
class CourseBrowserTest {

    private static final int FIRST = 8 * 24 + 18;
    private static final int WEEK = 7 * 24;

    @AutoClose
    private static final TestStudio STUDIO = new TestStudio("course_browser", new MovableClock(), 1_000, true);

    private HttpServer ownSite;
    private Chromium page;

    /** The studio's site has another port, and so another origin. It frames the path that it is asked for. */
    @BeforeEach
    void startTheStudiosOwnSite() throws IOException {
        ownSite = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        ownSite.createContext("/", exchange -> {
            byte[] html = """
                    <!doctype html><title>Our classes</title><link rel="icon" href="data:,"><h1>Our classes</h1>
                    <iframe src="%s" title="Timetable" width="100%%" height="700" style="border: 0"></iframe>
                    """.formatted(STUDIO.visitor.url() + exchange.getRequestURI())
                    .getBytes(UTF_8);
            exchange.getResponseHeaders().add("Content-Type", "text/html; charset=utf-8");
            exchange.sendResponseHeaders(200, html.length);
            exchange.getResponseBody().write(html);
            exchange.close();
        });
        ownSite.start();
        page = new Chromium(390, true);
    }

    @AfterEach
    void stop() {
        ownSite.stop(0);
    }

    private String framing(String path) {
        return "http://127.0.0.1:" + ownSite.getAddress().getPort() + path;
    }

    @ParameterizedTest
    @CsvSource({"open, en, 0", "first-full, en, 1", "third-full, ko, 3"})
    void a_newcomer_fills_in_one_form_confirms_gets_one_email_and_leaves_the_course(
            String name, String language, int full) throws IOException {
        Texts texts = new Texts(Locale.of(language));
        String prefix = "course-" + name + "-";
        String email = TestStudio.newEmail();
        addCourse(full);
        page.openOtherSite(framing("/timetable/embed?language=" + language));
        show(prefix + "site");
        page.clickInFrame("a[href^='?week=2027-03-08']", false);
        show(prefix + "next-week");
        page.clickInFrame("a.lesson[href]", true);
        int dates = full == 0 ? 6 : 5;
        assertThat(show(prefix + "form"))
                .contains(
                        texts.get(full == 0 ? "course.all" : "course.available", dates), "https://pay.example/pottery");
        page.type("name", "Min-ji")
                .type("email", email)
                .type("newPassword", TestStudio.PASSWORD)
                .enter();
        assertThat(show(prefix + "unconfirmed")).contains(texts.get("course.awaited"));
        page.open(STUDIO.visitor, "/confirm?token=" + STUDIO.token(email));
        show(prefix + "confirm");
        page.press(texts.get("confirm.button"));
        assertThat(show(prefix + "booking")).contains(texts.get("course.own"));
        assertThat(statuses(email)).hasSize(dates).containsOnly("CONFIRMED");
        assertEmailIsTrue(emailsTo(email), texts, full);

        page.press(texts.get("course.leave"));
        show(prefix + "leave");
        page.press(texts.get("course.leave"));
        show(prefix + "left");
        assertThat(statuses(email)).hasSize(dates).containsOnly("CANCELLED");
        List<Email> emails = emailsTo(email);
        assertThat(emails).hasSize(3);
        for (int i = 0; i < emails.size(); i++) {
            byte[] html = emails.get(i)
                    .getHTMLText()
                    .replace("cid:logo.png", "data:,")
                    .getBytes(UTF_8);
            page.openOtherSite("data:text/html;base64," + Base64.getEncoder().encodeToString(html));
            show(prefix + "email-" + i);
        }
    }

    /** The first email has only asked her to confirm. */
    private static void assertEmailIsTrue(List<Email> emails, Texts texts, int full) {
        assertThat(emails).hasSize(2);
        String text = emails.getLast().getPlainText();
        Times times = new Times(texts, ZoneOffset.UTC);
        for (int number = 1; number <= 6; number++) {
            Instant start = TestStudio.at(FIRST + (number - 1) * WEEK);
            assertThat(text.contains(times.dayAndClock(start))).isEqualTo(number != full);
            assertThat(text.contains(texts.get("remark.course.missing", times.day(start))))
                    .isEqualTo(number == full);
        }
        assertThat(emails.getLast().getAttachments())
                .singleElement()
                .satisfies(file -> assertThat(file.readAllData().lines().filter("BEGIN:VEVENT"::equals))
                        .hasSize(full == 0 ? 6 : 5));
    }

    private static List<Email> emailsTo(String address) {
        return STUDIO.db
                .fetch(
                        "select * from email_outbox where recipient = ? and kind <> 'booking-reminder' order by seq",
                        address)
                .map(QueuedEmails::compose);
    }

    private static List<String> statuses(String address) {
        return STUDIO.column(
                "select status from booking join member on member.id = member_id where email = ?", address);
    }

    @ParameterizedTest
    @ValueSource(strings = {"en", "ko"})
    void the_settings_say_why_a_class_cannot_be_a_course(String language) throws IOException {
        Texts texts = new Texts(Locale.of(language));
        UUID course = addCourse(0);
        page.as(STUDIO.operator.client()).open(STUDIO.visitor, "/studio/resources/" + course + "?language=" + language);
        page.set("lastDay", "").expecting(400).press(texts.get("settings.save"));
        assertThat(show("course-settings-" + language)).contains(texts.get("fault.course.days"));
    }

    @Test
    void repeat_weekly_counts_the_visits_while_the_weeks_are_typed() {
        UUID course = addCourse(0);
        STUDIO.operator
                .client()
                .send("PATCH", "/api/resources/" + course, "{'requiresPass': true}")
                .expect(200);
        page.as(STUDIO.member("Ann").client())
                .open(STUDIO.visitor, "/resources/" + course + "/weekly?start=" + TestStudio.at(FIRST));

        assertThat(page.type("weeks", "3").text()).contains("3 weeks use 3 visits");
        assertThat(page.type("weeks", "1").text()).contains("1 week uses 1 visit");
        assertThat(page.type("weeks", "20").text()).contains("6 weeks use 6 visits");
    }

    @Test
    void the_browser_shows_no_other_page_in_a_frame() {
        page.open(STUDIO.visitor, "/timetable/embed");
        assertThat(page.openOtherSite(framing("/timetable/embed")).textInFrame())
                .contains("Timetable");

        page.openOtherSite(framing("/timetable"));

        Eventually.until(() -> page.takeProblems().stream().anyMatch(problem -> problem.contains("frame-ancestors")));
        assertThat(page.textInFrame()).doesNotContain("Timetable");
    }

    /** Takes the number of the date that is full, or zero. */
    private UUID addCourse(int full) {
        STUDIO.db.execute("truncate resource cascade");
        UUID course = STUDIO.resource("""
                'name': 'Pottery', 'capacity': 2, 'lengths': [60], 'everyMinutes': 60, 'hours': {'tue': '18:00-19:00'},
                'descriptions': {'en': 'Bring:\\n- an apron\\n- a towel\\nPay at https://pay.example/pottery.'},
                'firstDay': '2027-03-09', 'lastDay': '2027-04-13', 'horizonDays': 30, 'course': true""");
        if (full > 0) {
            int hour = FIRST + (full - 1) * WEEK;
            List.of("Ann", "Bo")
                    .forEach(name ->
                            STUDIO.member(name).book(course, hour, hour + 1).expect(201));
        }
        return course;
    }

    /** Saves a screen's picture, and returns its text. */
    private String show(String name) throws IOException {

        page.save(name);
        return page.text();
    }
}
