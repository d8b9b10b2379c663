package dev.bookpost.tests.series;

import static org.assertj.core.api.Assertions.assertThat;

import dev.bookpost.tests.Browser;
import dev.bookpost.tests.Client;
import dev.bookpost.tests.booking.MovableClock;
import dev.bookpost.tests.booking.QueuedEmails;
import dev.bookpost.tests.booking.TestStudio;
import dev.bookpost.tests.jdbc.Tables;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.simplejavamail.api.email.Email;

/** Someone who has no account asks for a course for two, on six Tuesdays from 9 March. */
class NewcomerCourseTest {
    private static final int FIRST = 8 * 24 + 18;
    private static final int WEEK = 7 * 24;
    private static final MovableClock CLOCK = new MovableClock();

    @AutoClose
    private static final TestStudio STUDIO = new TestStudio("newcomer_course", CLOCK, 1_000, true);

    private final UUID course = STUDIO.resource("""
            'name': 'Pottery', 'capacity': 2, 'lengths': [60], 'everyMinutes': 60, 'hours': {'tue': '18:00-19:00'},
            'firstDay': '2027-03-09', 'lastDay': '2027-04-13', 'course': true""");
    private final String form = "/resources/" + course + "/book?minutes=60&start=" + TestStudio.at(FIRST);
    private final String email = TestStudio.newEmail();
    private final Browser browser = new Browser(STUDIO.visitor);

    @AfterEach
    void emptyTheStudio() {
        CLOCK.now = TestStudio.NOW;
        Tables.empty(STUDIO.db, "resource", "email_outbox", "staff_subscription");
    }

    private String signUp(Browser visitor, String button) {
        return visitor.send(
                form,
                "who=new",
                "name=Min-ji",
                "email=" + email,
                "newPassword=" + TestStudio.PASSWORD,
                "note=Left-handed",
                button);
    }

    private String courseButton() {
        return "course=" + Browser.valueOf("course", new Browser(STUDIO.visitor).open(form));
    }

    private String confirm() {
        return browser.send("/confirm?token=" + STUDIO.token(email));
    }

    private List<String> bookings() {
        return STUDIO.column("""
                select to_char(starts_at at time zone 'UTC', 'MM-DD ') || status || ' ' || note
                from booking join member on member.id = member_id where email = ? order by starts_at""", email);
    }

    private List<Email> emails() {
        return STUDIO.db
                .fetch(
                        "select * from email_outbox where recipient = ? and kind <> 'booking-reminder' order by seq",
                        email)
                .map(QueuedEmails::compose);
    }

    private void fill(int number) {
        int hour = FIRST + (number - 1) * WEEK;
        List.of("Ann", "Bo")
                .forEach(
                        name -> STUDIO.member(name).book(course, hour, hour + 1).expect(201));
    }

    @Test
    void she_holds_one_date_also_after_a_double_tap_and_confirming_books_those_that_are_still_free() {
        String button = courseButton();
        assertThat(List.of(signUp(new Browser(STUDIO.visitor), button), signUp(browser, button)))
                .allSatisfy(page -> assertThat(page)
                        .contains("also book the dates that are available")
                        .doesNotContain("name=\"course\""));
        assertThat(bookings()).containsExactly("03-09 PENDING Left-handed");
        assertThat(emails())
                .singleElement()
                .extracting(Email::getPlainText)
                .asString()
                .contains("You asked for the whole course")
                .doesNotContain("only one of them");
        fill(4);
        assertThat(confirm()).contains("Your dates in this course");
        assertThat(bookings()).hasSize(5).allMatch(booking -> booking.endsWith("CONFIRMED Left-handed"));
        assertThat(emails())
                .hasSize(2)
                .last()
                .extracting(Email::getPlainText)
                .asString()
                .contains("Tuesday 9 March, 18:00", "Tuesday 13 April, 18:00", "Not booked for you: Tuesday 30 March.");
    }

    @Test
    void she_can_ask_for_the_rest_while_she_holds_a_single_date() {
        String page = signUp(browser, "again=");
        browser.send(form, "course=" + Browser.valueOf("course", page));
        assertThat(bookings()).hasSize(1);
        confirm();
        assertThat(bookings()).hasSize(6).allMatch(booking -> booking.endsWith("CONFIRMED Left-handed"));
    }

    @Test
    void confirming_a_single_date_books_no_other() {
        signUp(browser, "again=");
        assertThat(confirm()).contains("Book the other 5 dates");
        assertThat(bookings()).containsExactly("03-09 CONFIRMED Left-handed");
    }

    @Test
    void a_course_that_needs_approval_is_one_request_and_one_decision() {
        Client owner = STUDIO.operator.client();
        owner.send("PATCH", "/api/resources/" + course, "{'approval': 'manual'}")
                .expect(200);
        STUDIO.useCases.subscriptions().replace(STUDIO.operator.member(), List.of("APPROVAL_REQUESTS"));
        signUp(browser, courseButton());
        confirm();
        assertThat(STUDIO.column("select recipient from email_outbox where kind = 'booking-to-approve'"))
                .containsExactlyInAnyOrder("desk@studio.example", STUDIO.operator.email());
        owner.post(browser.path().replaceFirst("(.*)\\?.*", "/api$1/approve"), "")
                .expect(200);
        assertThat(bookings()).hasSize(6).allMatch(booking -> booking.contains("CONFIRMED"));
        assertThat(emails())
                .extracting(sent -> sent.getSubject().split(":", 2)[0])
                .containsExactly("Confirm your booking", "Course booking requested", "Course booking confirmed");
    }

    @Test
    void nothing_is_booked_if_her_hold_has_expired() {
        signUp(browser, courseButton());
        String token = STUDIO.token(email);
        CLOCK.now = CLOCK.now.plus(Duration.ofHours(1));
        STUDIO.transactions.run(STUDIO.useCases.approvals()::expireHolds);
        assertThat(browser.send("/confirm?token=" + token)).contains("expired", "/book?start=");
        assertThat(bookings()).containsExactly("03-09 FAILED Left-handed");
    }

    @Test
    void no_page_or_email_calls_a_course_a_weekly_booking() {
        Client owner = STUDIO.operator.client();
        owner.send("PATCH", "/api/resources/" + course, "{'approval': 'manual'}")
                .expect(200);
        signUp(browser, courseButton());
        List<String> texts = new ArrayList<>(List.of(confirm()));
        String booking = browser.path().replaceFirst("\\?.*", "");
        texts.add(STUDIO.operator.page(booking));
        texts.add(STUDIO.operator.page("/studio/day"));
        owner.post("/api" + booking + "/reject", "{'reason': 'Full'}").expect(200);

        String member =
                STUDIO.column("select id from member where email = ?", email).getFirst();
        texts.add(STUDIO.operator.page("/studio/members/" + member));
        texts.add(browser.open(booking));
        emails().forEach(sent -> texts.add(sent.getSubject() + sent.getPlainText()));

        assertThat(texts).noneMatch(text -> text.matches("(?is).*weekly( booking| dates|:).*"));
        assertThat(emails().getLast().getSubject()).startsWith("Dates not booked");
    }

    @Test
    void no_page_or_email_takes_one_weekly_time_for_the_whole_course() {
        STUDIO.operator
                .client()
                .send("PATCH", "/api/resources/" + course, "{'hours': {'tue': '18:00-19:00', 'thu': '16:00-17:00'}}")
                .expect(200);
        String thursday = "/resources/" + course + "/book?minutes=60&start=" + TestStudio.at(FIRST + 46);
        signUp(browser, courseButton());
        String booking = browser.path();
        assertThat(emails().getLast().getPlainText())
                .contains("dates on Tuesday 18:00", "also meets on Thursday 16:00")
                .doesNotContain("whole course");
        assertThat(browser.open(thursday)).doesNotContain("also book the dates that are available");

        assertThat(confirm()).contains("book separately");
        assertThat(emails().getLast().getPlainText()).contains("also meets on Thursday 16:00");

        browser.send(thursday, "course=2027-03-11,2027-03-18,2027-03-25,2027-04-01");
        assertThat(browser.open(booking)).contains("start=2027-04-08T16:00");
        browser.send(thursday, "course=2027-04-08");
        assertThat(emails().getLast().getPlainText()).doesNotContain("also meets", "Not booked");
        assertThat(List.of(browser.open(booking), browser.open(form)))
                .allSatisfy(page -> assertThat(page).doesNotContain("book separately", "The rest of this course"));
    }

    @Test
    void her_note_goes_on_a_date_that_the_desk_books_before_she_confirms() {
        signUp(browser, courseButton());
        String link = "/confirm?token=" + STUDIO.token(email);
        String member =
                STUDIO.column("select id from member where email = ?", email).getFirst();
        STUDIO.operator.submit(
                "/studio/bookings?resource=%s&from=%s&to=%s"
                        .formatted(course, TestStudio.at(FIRST + WEEK), TestStudio.at(FIRST + WEEK + 1)),
                "action=add",
                "confirm=1",
                "minutes=60",
                "member=" + member,
                "start=2027-03-16T18:00");
        assertThat(bookings()).hasSize(2);

        browser.send(link, "password=" + TestStudio.PASSWORD);

        assertThat(bookings()).hasSize(6).allMatch(booking -> booking.endsWith("Left-handed"));
    }
}
