package dev.bookpost.tests.series;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;

import dev.bookpost.domain.studio.text.Texts;
import dev.bookpost.domain.studio.text.Times;
import dev.bookpost.tests.Browser;
import dev.bookpost.tests.Client;
import dev.bookpost.tests.booking.ClockFixture;
import dev.bookpost.tests.booking.QueuedEmails;
import dev.bookpost.tests.booking.TestStudio;
import dev.bookpost.tests.booking.TestStudio.Person;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Locale;
import java.util.UUID;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A course for two, on six Tuesdays from 9 March to 13 April. */
class CourseTest extends ClockFixture {
    private static final int FIRST = 8 * 24 + 18;
    private static final String ONLY_ONE = "this booking is for only one of them";

    private final UUID course = STUDIO.resource("""
            'name': 'Pottery', 'capacity': 2, 'lengths': [60], 'everyMinutes': 60, 'hours': {'tue': '18:00-19:00'},
            'firstDay': '2027-03-09', 'lastDay': '2027-04-13', 'course': true""");

    private static int date(int number) {
        return FIRST + (number - 1) * WEEK;
    }

    private static List<Instant> dates(int... numbers) {
        return IntStream.of(numbers)
                .mapToObj(number -> TestStudio.at(date(number)))
                .toList();
    }

    private static List<Instant> booked(Person person) {
        return STUDIO.useCases.bookings().upcoming(person.member()).stream()
                .map(visit -> visit.booking().slot().start())
                .toList();
    }

    private static String text(String page) {
        return page.replaceAll("<[^>]+>", " ").replaceAll("\\s+", " ");
    }

    private String form(int number) {
        return choice(course, date(number));
    }

    /** Presses the course's button on a booking form. */
    private String press(Person person, int number, String page) {
        return person.submit(form(number), "course=" + Browser.valueOf("course", page), "note=Left-handed");
    }

    private void fill(int number) {
        book(bo, course, date(number));
        book(STUDIO.member("Cleo"), course, date(number));
    }

    @Test
    void the_form_says_which_date_it_is_also_to_a_visitor() {
        Browser visitor = new Browser(STUDIO.visitor);

        assertThat(visitor.open(form(1)))
                .contains("Date 1 of 6, until 13 April", "Book all 6 dates", "Book only 18:00 on Tuesday 9 March");
        assertThat(visitor.open(form(3) + "&language=ko")).contains("전체 6회 중 3회차");
        assertThat(ann.page(form(3))).contains("Date 3 of 6", "Book all 6 dates");
        passTo(TestStudio.at(date(2) + 2));
        assertThat(ann.page(form(4))).contains("Book the remaining 4 dates");
        passTo(TestStudio.at(date(5) + 2));
        assertThat(ann.page(form(6))).contains("Date 6 of 6").doesNotContain("name=\"course\"");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
            'lastDay': '2027-05-25' |
            'lastDay': '2027-06-01', 'closures': [{'from': '2027-03-16', 'to': '2027-03-16'}] |
            'lastDay': '2027-06-01' | at most 12 open dates
            'lastDay': '9999-12-31' | at most 12 open dates
            'lastDay': null         | a first and a last day
            'firstDay': null        | a first and a last day
            'capacity': 1           | a capacity of at least 2
            """)
    void a_course_is_a_class_with_both_days_and_at_most_twelve_open_dates(String fields, String error) {
        Client.Answer answer = OWNER.send("PATCH", "/api/resources/" + course, "{" + fields + "}");
        assertThat(answer.expect(error == null ? 200 : 400).response().body())
                .contains(error == null ? "\"course\":true" : error);
        edit(course, fields + ", 'course': false");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "'hours': {'tue': '10:00-11:00, 18:00-19:00'}, 'lastDay': '2027-03-09'",
                "'hours': {'tue': '18:00-19:00'}, 'lastDay': '2027-05-11'"
            })
    void a_workshop_with_two_sittings_and_a_drop_in_class_for_one_term_never_mention_a_course(String fields) {
        UUID other = STUDIO.resource(
                "'capacity': 2, 'lengths': [60], 'everyMinutes': 60, 'firstDay': '2027-03-09', " + fields);
        String form = ann.page(choice(other, FIRST));
        String booking = "/bookings/" + book(ann, other, FIRST);
        assertThat(List.of(
                        form,
                        ann.page(booking),
                        ann.page(booking + "/cancel"),
                        ann.page("/resources/" + other),
                        email(ann, "booking-confirmed")))
                .allSatisfy(shown ->
                        assertThat(shown).doesNotContainIgnoringCase("course").doesNotContain("Date 1 of"));
        assertThat(OWNER.get("/api/resources/" + other).text("course")).isEqualTo("false");
    }

    @Test
    void staff_choose_it_on_the_form_which_keeps_what_they_typed_if_it_is_refused() {
        String[] fields = {
            "names.en=Glazing",
            "capacity=4",
            "lengths=60",
            "hours.tue=10:00-11:00",
            "course=true",
            "firstDay=2027-03-09",
            "lastDay="
        };
        assertThat(DESK.submit("/studio/resources/new", fields))
                .contains("A course needs a first and a last day", "Glazing")
                .containsPattern("id=\"course\"[^>]* checked");
        fields[6] = "lastDay=2027-03-23";
        assertThat(DESK.submit("/studio/resources/new", fields))
                .contains("Saved")
                .containsPattern("id=\"course\"[^>]* checked");
    }

    @Test
    void every_date_opens_for_booking_with_the_first() {
        edit(course, "'horizonDays': 7");
        assertThat(text(ann.page(form(1)))).contains("Tue 13 Apr Not open yet. Opens at 18:00 tomorrow");
        ann.book(course, date(6), date(6) + 1).expect(409);
        passTo(TestStudio.at(FIRST - WEEK));
        book(bo, course, date(6));
        assertThat(OWNER.get("/api/resources/" + course + "/slots?to=2027-04-30")
                        .json()
                        .path("items"))
                .hasSize(6);
        press(ann, 1, ann.page(form(1)));
        assertThat(booked(ann)).isEqualTo(dates(1, 2, 3, 4, 5, 6));
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 3, 6})
    void the_page_of_a_full_date_books_the_others_and_the_email_names_it(int full) {
        fill(full);
        String page = ann.page(form(full));
        assertThat(page).contains("Book the 5 available dates", "Join the waitlist");
        press(ann, full, page);
        assertThat(booked(ann)).hasSize(5).doesNotContainAnyElementsOf(dates(full));
        String day = new Times(new Texts(Locale.ENGLISH), ZoneOffset.UTC).day(TestStudio.at(date(full)));
        assertThat(email(ann, "series-booked"))
                .contains("Course booking confirmed", "Not booked for you: " + day + ".")
                .doesNotContain(day + ", 18:00");
    }

    /** She has the second date from the desk, the third from its waitlist, and the others from the button. */
    private String bookInEveryWay() {
        addToClass(course, date(2), ann);
        String seat = book(bo, course, date(3));
        book(STUDIO.member("Cleo"), course, date(3));
        ann.submit(form(3), "waitlist=1");
        bo.submit("/bookings/" + seat + "/cancel");
        press(ann, 1, ann.page(form(1)));
        assertThat(booked(ann)).isEqualTo(dates(1, 2, 3, 4, 5, 6));
        return "/bookings/"
                + STUDIO.useCases
                        .bookings()
                        .upcoming(ann.member())
                        .get(1)
                        .booking()
                        .id();
    }

    private String calendar(String kind) {
        return QueuedEmails.of(STUDIO, ann, kind).getLast().getAttachments().stream()
                .filter(file -> file.getName().equals("bookings.ics"))
                .map(file -> assertDoesNotThrow(() -> file.readAllData()))
                .findFirst()
                .orElseThrow();
    }

    @Test
    void her_pages_emails_and_calendar_files_have_all_her_dates_however_they_were_booked() {
        String path = bookInEveryWay();
        assertThat(text(ann.page(path)))
                .contains("Your dates in this course", "Tue 9 Mar, 18:00 Confirmed", "Tue 23 Mar, 18:00 Confirmed");
        assertThat(DESK.page(path)).contains("dates in the course");
        assertThat(email(ann, "series-booked"))
                .contains("16 March, 18:00", "23 March, 18:00")
                .doesNotContain("Not booked");
        assertThat(List.of(calendar("series-booked"), ann.page(path + "/calendar.ics")))
                .allSatisfy(file -> assertThat(file.lines().filter("STATUS:CONFIRMED"::equals))
                        .hasSize(6));
    }

    @Test
    void she_cancels_one_date_or_it_and_all_later_ones() {
        String path = bookInEveryWay() + "/cancel";
        assertThat(ann.page(path))
                .contains("later dates of this course: Tue 23 Mar, Tue 30 Mar, Tue 6 Apr, Tue 13 Apr");
        ann.submit("/bookings/"
                + STUDIO.useCases
                        .bookings()
                        .upcoming(ann.member())
                        .get(3)
                        .booking()
                        .id() + "/cancel");
        assertThat(booked(ann)).isEqualTo(dates(1, 2, 3, 5, 6));
        assertThat(ann.submit(path, "following=1"))
                .contains("4 dates were cancelled")
                .doesNotContain("role=\"alert\"");
        assertThat(ann.submit(path, "following=1"))
                .contains("You cancelled this booking")
                .doesNotContain("role=\"alert\"");
        assertThat(booked(ann)).isEqualTo(dates(1));
        // The desk's date and the waitlist's came with invitations of their own, which only an email of their own
        // removes.
        assertThat(emails(ann))
                .containsOnlyOnce("series-cancelled")
                .filteredOn("booking-cancelled"::equals)
                .hasSize(3);
        assertThat(STUDIO.column(
                        "select distinct group_key from email_outbox where recipient = ? and kind like 'series-%'",
                        ann.email()))
                .hasSize(1);
        assertThat(calendar("series-cancelled").lines().filter("STATUS:CANCELLED"::equals))
                .hasSize(4);
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 3})
    void no_waitlist_books_her_again_after_she_has_left(int full) {
        String seat = book(bo, course, date(full));
        book(STUDIO.member("Cleo"), course, date(full));
        ann.submit(form(full), "waitlist=1");
        ann.client()
                .post("/api/bookings/" + book(ann, course, date(2)) + "/cancel-following", "")
                .expect(200);
        bo.submit("/bookings/" + seat + "/cancel");
        assertThat(booked(ann)).isEmpty();
    }

    @Test
    void reschedule_offers_no_date_that_she_has() {
        String first = book(ann, course, date(1));
        addToClass(course, date(2), ann);
        String week = "/resources/" + course + "?move=" + first + "&week=";
        assertThat(List.of(ann.page(week + "2027-03-08"), ann.page(week + "2027-03-15")))
                .allSatisfy(page -> assertThat(page)
                        .containsPattern("small\">Your booking<")
                        .doesNotContain("/book?start="));
        assertThat(ann.page(week + "2027-03-22")).contains("/book?start=2027-03-23");
        assertThat(ann.client()
                        .get("/api/resources/" + course + "/slots?to=2027-04-30&forBooking=" + first)
                        .json()
                        .findValuesAsText("start"))
                .isEqualTo(dates(3, 4, 5, 6).stream().map(Instant::toString).toList());
    }

    @Test
    void moving_the_course_updates_the_calendar_entries_of_its_email() {
        press(ann, 1, ann.page(form(1)));
        edit(course, "'hours': {'tue': '19:00-20:00'}");
        DESK.submit("/studio/resources/" + course + "/moves", "move.TUESDAY+18:00=TUESDAY 19:00");
        assertThat(calendar("class-moved").lines().filter(line -> line.matches("DTSTART:.*T190000Z")))
                .hasSize(6);
    }

    @Test
    void one_button_books_every_date_with_her_note_and_pressing_it_twice_changes_nothing() {
        String page = ann.page(form(1));
        assertThat(page).contains("Book all 6 dates");

        assertThat(List.of(press(ann, 1, page), press(ann, 1, page)))
                .allSatisfy(answer -> assertThat(answer).contains("Your course dates are booked"));

        assertThat(booked(ann)).isEqualTo(dates(1, 2, 3, 4, 5, 6));
        assertThat(STUDIO.column("select distinct series_id || note from booking"))
                .singleElement()
                .asString()
                .endsWith("Left-handed");
        assertThat(emails(ann))
                .filteredOn(kind -> !kind.equals("booking-reminder"))
                .containsExactly("series-booked");
    }

    @Test
    void the_form_names_the_dates_that_are_full_and_books_the_rest() {
        fill(2);
        edit(course, "'horizonDays': 30");
        String page = ann.page(form(1));

        assertThat(List.of(page, new Browser(STUDIO.visitor).open(form(1))))
                .allSatisfy(
                        form -> assertThat(text(form)).contains("Tue 16 Mar Full · Waitlist", "Tue 13 Apr Available"));
        assertThat(page).contains("Book the 5 available dates");
        press(ann, 1, page);

        assertThat(booked(ann)).isEqualTo(dates(1, 3, 4, 5, 6));
    }

    @Test
    void a_date_that_fills_meanwhile_books_nothing_and_the_form_keeps_her_note() {
        String page = ann.page(form(1));
        fill(4);

        String again = press(ann, 1, page);

        assertThat(again).contains("Nothing was booked", "Left-handed", "Book the 5 available dates");
        assertThat(booked(ann)).isEmpty();
        press(ann, 1, again);
        assertThat(booked(ann)).isEqualTo(dates(1, 2, 3, 5, 6));
    }

    @ParameterizedTest
    @CsvSource({"next week, 400", "'2027-03-09,2027-03-17', 409", "'2027-03-09,2027-04-20', 409", "2027-03-02, 409"})
    void dates_that_are_not_the_courses_book_nothing(String dates, int status) {
        Browser browser = new Browser(ann.client());

        assertThat(browser.send(form(1), "course=" + dates)).contains("role=\"alert\"", "Book all 6 dates");
        assertThat(browser.status()).isEqualTo(status);
        assertThat(booked(ann)).isEmpty();
    }

    @Test
    void her_pass_her_other_bookings_and_the_limit_apply() {
        Person dan = STUDIO.member("Dan");
        OWNER.post(passesOf(dan), "{'visits': 3}").expect(201);
        book(dan, STUDIO.resource("'name': 'Massage'"), date(2));
        edit(course, "'requiresPass': true, 'maxPerMember': 5");

        String page = dan.page(form(1));
        assertThat(text(page)).contains("16 Mar You have another booking", "6 Apr No visit left", "uses 3 visits");
        press(dan, 1, page);
        assertThat(booked(dan)).isEqualTo(dates(1, 2, 3, 4));

        page = ann.page(form(1));
        assertThat(text(page)).contains("13 Apr Over your booking limit");
        press(ann, 1, page);
        assertThat(booked(ann)).isEqualTo(dates(1, 2, 3, 4, 5));
    }

    @Test
    void a_closed_week_is_not_one_of_the_dates() {
        OWNER.send("PATCH", "/api/studio", "{'closures': [{'from': '2027-03-16', 'to': '2027-03-16'}]}")
                .expect(200);

        assertThat(ann.page(form(3))).contains("Date 2 of 5");
        press(ann, 1, ann.page(form(1)));

        assertThat(booked(ann)).isEqualTo(dates(1, 3, 4, 5, 6));
    }

    @Test
    void the_other_weekly_times_are_named_with_a_link_to_their_next_date() {
        edit(course, "'hours': {'tue': '18:00-19:00', 'thu': '10:00-11:00'}");
        passTo(Instant.parse("2027-03-12T00:00:00Z"));

        assertThat(List.of(ann.page(form(2)), ann.page("/bookings/" + book(ann, course, date(2)))))
                .allSatisfy(page -> assertThat(page)
                        .contains("Tuesday 18:00: date 2 of 6")
                        .containsPattern("start=2027-03-18T10:00:00Z[^>]*>Thursday 10:00<"));
    }

    @ParameterizedTest
    @CsvSource({"2027-04-15, 6, '12 dates, until 15 April'", "2027-03-11, 1, '2 dates, until 11 March'"})
    void the_form_and_the_email_agree_on_a_course_with_two_weekly_times(String lastDay, int tuesdays, String whole) {
        edit(course, "'hours': {'tue': '18:00-19:00', 'thu': '10:00-11:00'}, 'lastDay': '" + lastDay + "'");

        assertThat(ann.page(form(1))).contains("Tuesday 18:00: date 1 of " + tuesdays, whole);
        book(ann, course, FIRST);
        assertThat(email(ann, "booking-confirmed")).contains(whole);
    }

    @Test
    void its_last_two_dates_are_not_called_one_postponed_workshop() {
        book(ann, course, date(5));
        book(ann, course, date(6));
        passTo(TestStudio.at(date(4) + 3 * 24));

        edit(course, "'hours': {'wed': '18:00-19:00'}");

        assertThat(DESK.page("/studio/resources/" + course))
                .contains("Move to Wednesday 18:00", "The last day leaves out Wednesday 14 April")
                .doesNotContain("held only until");
    }

    @Test
    void after_one_date_her_booking_and_its_email_offer_the_others() {
        String path = "/bookings/" + book(ann, course, date(2));
        String page = ann.page(path);

        assertThat(page).contains("Date 2 of 6", "Book the other 5 dates");
        assertThat(DESK.page(path)).doesNotContain("name=\"course\"");
        assertThat(email(ann, "booking-confirmed")).contains("6 dates, until 13 April", ONLY_ONE);
        String action = page.replaceFirst("(?s).*action=\"([^\"]*/book\\?[^\"]*)\".*", "$1");
        ann.submit(action.replace("&amp;", "&"), "course=" + Browser.valueOf("course", page));

        assertThat(booked(ann)).isEqualTo(dates(1, 2, 3, 4, 5, 6));
        assertThat(ann.page(path)).contains("Date 2 of 6").doesNotContain("name=\"course\"", "other dates");
    }

    @Test
    void the_email_says_nothing_if_she_has_or_had_another_date_or_none_is_left() {
        book(ann, course, date(1));
        passTo(TestStudio.at(date(1) + 2));
        book(ann, course, date(2));
        assertThat(email(ann, "booking-confirmed")).contains("16 March").doesNotContain(ONLY_ONE);

        passTo(TestStudio.at(date(5) + 2));
        book(bo, course, date(6));
        assertThat(email(bo, "booking-confirmed")).doesNotContain(ONLY_ONE);
    }

    @Test
    void a_course_that_needs_approval_is_one_request() {
        edit(course, "'approval': 'manual'");
        String page = ann.page(form(1));

        assertThat(page).contains("Request all 6 dates");
        assertThat(press(ann, 1, page)).contains("Your course dates are requested");
        assertThat(emails(ann)).containsExactly("series-requested");
    }

    @Test
    void repeat_weekly_counts_the_visits_of_her_own_number_of_weeks() {
        edit(course, "'requiresPass': true");
        String path = form(1).replace("/book", "/weekly");
        book(ann, course, date(2));

        assertThat(text(ann.page(path))).contains("6 weeks use 6 visits");
        assertThat(text(ann.submit(path, "weeks=3"))).contains("3 weeks use 3 visits");
        assertThat(text(ann.submit(path, "weeks=20"))).contains("6 weeks use 6 visits");
    }

    @Test
    void leaving_the_course_asks_about_all_her_dates_and_says_how_many_were_cancelled() {
        String path = bookInEveryWay();
        String leave = ann.page(path).replaceFirst("(?s).*href=\"([^\"]*)\">Leave the course.*", "$1");

        assertThat(ann.page(leave))
                .contains("Leave the course?", "cancels 6 dates: Tue 9 Mar, Tue 16 Mar")
                .doesNotContain("Cancel this booking?", "type=\"checkbox\"");
        assertThat(DESK.page(leave)).contains("Cancel the course for Ann?");
        assertThat(DESK.submit(path + "/cancel", "following=1")).contains("5 dates were cancelled");
        press(ann, 2, ann.page(form(2)));
        assertThat(ann.submit(leave, "following=1")).contains("6 dates were cancelled");
        assertThat(booked(ann)).isEmpty();
    }

    @Test
    void her_note_goes_on_the_dates_that_she_already_has_unless_they_have_their_own() {
        addToClass(course, date(1), ann);
        ann.submit(form(2), "note=Late");

        press(ann, 3, ann.page(form(3)));

        assertThat(STUDIO.column("select note from booking order by starts_at"))
                .containsExactly("Left-handed", "Late", "Left-handed", "Left-handed", "Left-handed", "Left-handed");
    }
}
