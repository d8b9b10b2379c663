package dev.bookpost.tests.timetable;

import static org.assertj.core.api.Assertions.assertThat;

import dev.bookpost.tests.Browser;
import dev.bookpost.tests.Client;
import dev.bookpost.tests.booking.ClockFixture;
import dev.bookpost.tests.booking.TestStudio;
import dev.bookpost.tests.booking.TestStudio.Person;
import java.net.http.HttpRequest.BodyPublishers;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A workshop on Saturday 13 March, and a course on six Tuesdays from 9 March. Both are taught by Kim, in room A. */
class FirstAndLastDayTest extends ClockFixture {

    private static final String SHARED =
            "'capacity': 2, 'lengths': [60], 'everyMinutes': 60, 'teacher': 'Kim', 'room': 'A', 'requiresPass': true, ";
    private static final int SATURDAY = 12 * 24 + 14;
    private static final int TUESDAY = 8 * 24 + 18;

    private final UUID workshop =
            STUDIO.resource(SHARED + "'name': 'Workshop', 'hours': {'sat': '14:00-15:00'}, " + days("03-13", "03-13"));
    private final UUID course =
            STUDIO.resource(SHARED + "'name': 'Course', 'hours': {'tue': '18:00-19:00'}, " + days("03-09", "04-13"));
    private final Person cleo = memberWithPass("Cleo");

    private static String days(String first, String last) {
        return "'firstDay': '2027-%s', 'lastDay': '2027-%s'".formatted(first, last);
    }

    private static List<String> offered(UUID resource) {
        return STUDIO.visitor
                .get("/api/resources/" + resource + "/slots?from=2027-03-01&to=2027-04-30")
                .expect(200)
                .json()
                .findValuesAsText("start");
    }

    private static List<String> weekly(int hour, int weeks) {
        return IntStream.range(0, weeks)
                .mapToObj(week -> TestStudio.at(hour + week * WEEK).toString())
                .toList();
    }

    private static List<String> series(Person person, UUID resource, int hour, int weeks) {
        String body = TestStudio.request(resource, hour, hour + 1).replace("}", ", 'weeks': " + weeks + "}");
        return person.client()
                .post("/api/series", body)
                .expect(201)
                .json()
                .path("bookings")
                .findValuesAsText("id");
    }

    private static List<Boolean> calledOff(List<String> bookings) {
        return bookings.stream().map(id -> read(id).json().has("calledOff")).toList();
    }

    private static long eventsOf(String name) {
        String url = OWNER.post("/api/feeds", "{'scope': 'STUDIO'}").text("url");
        return DESK.page(url.replace("https://studio.example", ""))
                .lines()
                .filter(line -> line.startsWith("SUMMARY:" + name))
                .count();
    }

    private void waitFor(UUID resource, int hour) {
        cleo.client()
                .post("/api/waitlist", TestStudio.request(resource, hour, hour + 1))
                .expect(201);
    }

    /** Sends the workshop's settings form. A field that is named here replaces the usual one. */
    private String saveWorkshop(String... fields) {
        String path = "/studio/resources/" + workshop;
        Stream<String> usual = Stream.of(
                "seen=" + Browser.valueOf("seen", DESK.page(path)),
                "names.en=Workshop",
                "capacity=2",
                "lengths=60",
                "everyMinutes=60",
                "teacher=Kim",
                "room=A",
                "requiresPass=true",
                "hours.sat=14:00-15:00");
        return DESK.submit(path, Stream.concat(Stream.of(fields), usual).toArray(String[]::new));
    }

    @Test
    void only_the_sessions_between_the_days_are_offered_listed_and_booked() {
        OWNER.send("PATCH", "/api/studio", "{'closures': [{'from': '2027-03-20', 'to': '2027-03-20'}]}")
                .expect(200);

        assertThat(offered(workshop)).isEqualTo(weekly(SATURDAY, 1));
        assertThat(offered(course)).isEqualTo(weekly(TUESDAY, 6));
        assertThat(List.of(SATURDAY - WEEK, SATURDAY + 2 * WEEK, SATURDAY + 200 * WEEK))
                .allSatisfy(hour ->
                        assertThat(ann.book(workshop, hour, hour + 1).problem()).isEqualTo("outside-hours"));
        assertThat(List.of(
                        "/studio/week?week=2027-03-08",
                        "/studio/day?day=2027-03-13",
                        "/timetable?week=2027-03-08",
                        "/studio/month"))
                .allSatisfy(path -> assertThat(DESK.page(path)).contains(">Workshop<"));
        assertThat(List.of(
                        "/studio/week",
                        "/studio/week?week=2027-03-15",
                        "/timetable?week=2027-03-15",
                        "/studio/month?month=2027-04"))
                .allSatisfy(path -> assertThat(DESK.page(path)).doesNotContain("Workshop"));
        assertThat(List.of(eventsOf("Workshop"), eventsOf("Course"))).containsExactly(1L, 6L);
        assertThat(ann.page("/")).contains("Saturday 13 March", "9 March to 13 April");
        assertThat(ann.page("/resources/" + workshop))
                .as("it opens at the first day")
                .contains("start=" + TestStudio.at(SATURDAY));
        assertThat(ann.page(choice(workshop, SATURDAY))).doesNotContain("Repeat weekly");
    }

    @Test
    void the_home_page_finds_a_workshop_that_is_months_away() {
        edit(workshop, days("06-12", "06-12"));

        assertThat(ann.page("/")).contains("start=2027-06-12T14:00:00Z");
    }

    @Test
    void other_classes_and_lessons_have_the_teacher_and_room_in_the_other_weeks() {
        UUID other = STUDIO.resource(SHARED + "'hours': {'sat': '14:00-15:00'}, 'firstDay': '2027-03-20'");
        UUID lesson = STUDIO.resource("'teacher': 'Kim'");

        assertThat(ann.book(lesson, SATURDAY, SATURDAY + 1).problem()).isEqualTo("slot-taken");
        book(ann, lesson, SATURDAY - WEEK);
        book(ann, lesson, TUESDAY + 6 * WEEK);
        book(ann, other, SATURDAY + WEEK);
        book(ann, workshop, SATURDAY);
        assertThat(List.of("2027-03-08", "2027-03-15"))
                .allSatisfy(week ->
                        assertThat(DESK.page("/studio/week?week=" + week)).doesNotContain("conflict"));
    }

    @Test
    void a_series_ends_at_the_last_day() {
        assertThat(series(ann, course, TUESDAY + WEEK, 52)).hasSize(5);
        assertThat(series(ann, workshop, SATURDAY, 4)).hasSize(1);
        String page = choice(course, TUESDAY).replace("/book", "/weekly");
        series(cleo, course, TUESDAY + 5 * WEEK, 1);

        assertThat(bo.page(page)).contains("value=\"6\"", "The last day is Tuesday 13 April");
        assertThat(bo.submit(page, "weeks=10")).contains("book the other 5");
        assertThat(bo.submit(choice(course, TUESDAY + 6 * WEEK).replace("/book", "/weekly"), "weeks=2"))
                .contains("Nothing was booked");
    }

    @Test
    void a_course_that_moves_by_an_hour_takes_its_bookings_and_waitlist_along() {
        List<String> dates = series(ann, course, TUESDAY, 6);
        book(bo, course, TUESDAY);
        waitFor(course, TUESDAY);

        edit(course, "'hours': {'tue': '19:00-20:00'}");
        assertThat(offered(course)).as("the first session holds both seats").isEqualTo(weekly(TUESDAY + WEEK + 1, 5));
        assertThat(DESK.page("/studio/resources/" + course)).containsPattern("value=\"TUESDAY 19:00\" selected");
        DESK.submit("/studio/resources/" + course + "/moves", "move.TUESDAY+18:00=TUESDAY 19:00");

        assertThat(dates).map(id -> read(id).text("start")).isEqualTo(weekly(TUESDAY + 1, 6));
        assertThat(cleo.client().get("/api/waitlist").json().findValuesAsText("start"))
                .isEqualTo(weekly(TUESDAY + 1, 1));
    }

    @Test
    void a_workshop_that_moves_by_an_hour_takes_its_bookings_along() {
        String booking = book(ann, workshop, SATURDAY);

        assertThat(saveWorkshop("hours.sat=15:00-16:00")).containsPattern("value=\"SATURDAY 15:00\" selected");
        DESK.submit("/studio/resources/" + workshop + "/moves", "move.SATURDAY+14:00=SATURDAY 15:00");

        assertThat(offered(workshop))
                .containsExactly(read(booking).text("start"))
                .isEqualTo(weekly(SATURDAY + 1, 1));
    }

    @Test
    void days_that_leave_bookings_out_warn_first_call_them_off_and_move_nobody() {
        List<String> bookings = List.of(book(ann, workshop, SATURDAY), book(bo, workshop, SATURDAY));
        waitFor(workshop, SATURDAY);
        List<String> fields = new ArrayList<>(List.of("firstDay=2027-03-20", "lastDay=2027-03-27"));

        String warning = saveWorkshop(fields.toArray(String[]::new));
        assertThat(warning).contains("outside these days: 2", "Nobody is moved", "(1 waiting)", "value=\"2027-03-20\"");
        assertThat(calledOff(bookings)).containsOnly(false);

        fields.add("accepted=" + Browser.valueOf("accepted", warning));
        assertThat(saveWorkshop(fields.toArray(String[]::new)))
                .contains("no longer fit this schedule: 2")
                .doesNotContain("Move bookings");
        assertThat(calledOff(bookings)).containsOnly(true);
        assertThat(emails(cleo)).containsExactly("waitlist-ended");
        assertThat(STUDIO.column("select kind from email_outbox where kind = 'booking-reminder'"))
                .isEmpty();
        assertThat(STUDIO.visitor
                        .get("/api/resources/" + workshop + "/slots?from=2027-03-20")
                        .json()
                        .findValuesAsText("free"))
                .containsOnly("2");

        int later = SATURDAY + WEEK;
        assertThat(DESK.page("/resources/" + workshop + "?day=2027-03-13&move=" + bookings.getFirst()))
                .contains("start=" + TestStudio.at(later));
        DESK.submit(choice(workshop, later) + "&move=" + bookings.getFirst(), "memberAsked=");
        passTo(TestStudio.at(later + 2));
        assertThat(List.of(visitsUsed(ann), visitsUsed(bo))).containsExactly(1, 0);
    }

    @ParameterizedTest
    @CsvSource({
        "wed, WEDNESDAY, 'last day leaves out Wednesday 14 April', 03-09, 04-14",
        "mon, MONDAY, 'first day leaves out Monday 8 March', 03-08, 04-13"
    })
    void a_course_that_moves_to_another_weekday_says_which_session_its_days_leave_out(
            String day, String weekday, String notice, String first, String last) {
        List<String> dates = series(ann, course, TUESDAY, 6);
        String settings = "/studio/resources/" + course;
        String move = "move.TUESDAY+18:00=" + weekday + " 18:00";

        edit(course, "'hours': {'" + day + "': '18:00-19:00'}");
        assertThat(DESK.page(settings)).contains(notice);
        assertThat(DESK.submit(settings + "/moves", move))
                .contains("5 bookings were moved", "outside the class’s first and last day", notice);
        assertThat(email(ann, "class-moved")).contains("first and last day").doesNotContain("closed");

        edit(course, days(first, last));
        assertThat(DESK.page(settings)).contains("held").doesNotContain(notice);
        DESK.submit(settings + "/moves", move);
        assertThat(calledOff(dates)).containsOnly(false);
    }

    @Test
    void a_course_whose_days_move_with_its_weekday_keeps_its_first_date() {
        List<String> dates = series(ann, course, TUESDAY, 6);
        book(bo, course, TUESDAY);
        waitFor(course, TUESDAY);

        edit(course, "'hours': {'wed': '18:00-19:00'}, " + days("03-10", "04-14"));
        DESK.submit("/studio/resources/" + course + "/moves", "move.TUESDAY+18:00=WEDNESDAY 18:00");

        assertThat(dates).map(id -> read(id).text("start")).isEqualTo(weekly(TUESDAY + 24, 6));
        assertThat(cleo.client().get("/api/waitlist").json().findValuesAsText("start"))
                .isEqualTo(weekly(TUESDAY + 24, 1));
    }

    @Test
    void shortening_calls_off_the_last_dates_and_extending_restores_them() {
        List<String> dates = series(ann, course, TUESDAY, 6);

        edit(course, "'lastDay': '2027-03-30'");
        assertThat(calledOff(dates)).containsExactly(false, false, false, false, true, true);
        assertThat(eventsOf("Course")).isEqualTo(4);

        edit(course, "'lastDay': '2027-04-20'");
        assertThat(calledOff(dates)).containsOnly(false);
        assertThat(offered(course)).isEqualTo(weekly(TUESDAY, 7));
        assertThat(emails(ann)).filteredOn("booking-reminder"::equals).hasSize(6);
    }

    @Test
    void a_session_that_has_begun_never_changes() {
        List<String> dates = series(ann, course, TUESDAY, 2);
        passTo(TestStudio.at(TUESDAY).plusSeconds(60));

        edit(course, "'firstDay': '2027-03-23'");
        passTo(TestStudio.at(TUESDAY + WEEK + 2));

        assertThat(calledOff(dates)).containsExactly(false, true);
        assertThat(visitsUsed(ann)).isOne();
        assertThat(DESK.page("/studio/week?week=2027-03-08")).contains(">Course<");
        assertThat(DESK.page("/studio/week?week=2027-03-15")).doesNotContain(">Course<");
    }

    @Test
    void after_its_last_day_a_class_leaves_the_lists_and_can_come_back() {
        String booking = book(ann, workshop, SATURDAY);
        passTo(TestStudio.at(13 * 24).minusSeconds(1));
        assertThat(bo.page("/")).contains("Workshop");
        passTo(TestStudio.at(13 * 24));

        assertThat(List.of(bo.page("/"), bo.page("/api/resources"), DESK.page("/studio/day")))
                .allSatisfy(page -> assertThat(page).contains("Course").doesNotContain("Workshop"));
        assertThat(bo.page("/resources/" + workshop)).contains("can no longer be booked");
        assertThat(DESK.page("/api/resources")).contains("Workshop");
        assertThat(DESK.page("/studio/resources")).contains("Ended on 13 March");

        saveWorkshop("firstDay=2027-04-10", "lastDay=2027-04-10");
        assertThat(bo.page("/")).contains("Workshop", "Saturday 10 April");
        assertThat(ann.page("/bookings/" + booking)).contains("We hope you enjoyed it", "This uses 1 visit");
        assertThat(List.of(DESK.page("/studio/week?week=2027-03-08"), DESK.page("/studio/month")))
                .allSatisfy(page -> assertThat(page).contains(">Workshop<"));
    }

    @Test
    void a_course_keeps_its_local_time_and_its_last_day_when_the_clocks_change() {
        edit(course, "'timeZone': 'America/Los_Angeles'");

        assertThat(series(ann, course, TUESDAY + 8, 10))
                .map(id -> read(id).text("start"))
                .hasSize(6)
                .startsWith("2027-03-10T02:00:00Z", "2027-03-17T01:00:00Z")
                .endsWith("2027-04-14T01:00:00Z");
    }

    @Test
    void a_private_lesson_outside_the_days_still_takes_place() {
        edit(workshop, "'capacity': 1");
        String booking = book(ann, workshop, SATURDAY);
        assertThat(saveWorkshop("capacity=1", "firstDay=2027-03-20", "lastDay="))
                .contains("They still take place unless");

        edit(workshop, days("03-20", "03-20"));

        assertThat(calledOff(List.of(booking))).containsOnly(false);
        assertThat(DESK.page("/studio/day?day=2027-03-06")).doesNotContain("id=\"columns\"");
    }

    @Test
    void the_api_keeps_a_day_that_is_not_sent_and_removes_one_that_is_null() {
        String path = "/api/resources/" + course;
        edit(course, "'capacity': 3");
        STUDIO.useCases.resources().change(DESK.member(), course, form -> form);
        assertThat(OWNER.send("PATCH", path, OWNER.get(path).json().toString()).text("lastDay"))
                .isEqualTo("2027-04-13");

        Client.Answer answer = OWNER.send("PATCH", path, "{'lastDay': null}").expect(200);

        assertThat(answer.text("firstDay")).isEqualTo("2027-03-09");
        assertThat(answer.json().has("lastDay")).isFalse();
        assertThat(answer.json().path("closures")).isEmpty();
    }

    @Test
    void the_days_are_part_of_a_repeated_request() {
        Function<String, Client.Answer> add = day -> Client.send(OWNER.request("/api/resources")
                .header("Idempotency-Key", "one")
                .POST(BodyPublishers.ofString("{\"name\": \"Talk\", \"lastDay\": \"" + day + "\"}")));

        assertThat(Stream.of("2027-05-01", "2027-05-01", "2027-05-02").map(add).map(Client.Answer::status))
                .containsExactly(201, 201, 409);
    }

    @ParameterizedTest
    @CsvSource({
        "2027-02-30, Enter a date",
        "next week, Enter a date",
        "0000-03-13, Enter a date",
        "2027-03-12, can’t be before the first day"
    })
    void a_bad_last_day_gets_a_message_and_the_form_keeps_its_input(String day, String message) {
        Client.Answer answer = Client.send(OWNER.request("/api/resources/" + workshop)
                .method("PATCH", BodyPublishers.ofString("{\"lastDay\": \"" + day + "\"}")));

        assertThat(answer.problem()).isEqualTo("invalid-request");
        assertThat(answer.json().path("errors").toString()).contains("lastDay", message);
        assertThat(saveWorkshop("firstDay=2027-03-13", "lastDay=" + day, "room=B"))
                .contains(message, "value=\"" + day + "\"", "value=\"B\"");
        assertThat(offered(workshop)).isEqualTo(weekly(SATURDAY, 1));
    }

    @Test
    void a_form_that_was_opened_before_the_days_changed_does_not_undo_that() {
        String seen = Browser.valueOf("seen", DESK.page("/studio/resources/" + workshop));
        edit(workshop, days("03-20", "03-20"));

        assertThat(saveWorkshop("seen=" + seen, "firstDay=2027-03-13", "lastDay=2027-03-13"))
                .contains("have changed since");
    }

    @Test
    void a_pass_that_ends_on_the_old_date_lasts_until_the_postponed_workshop() {
        Person dan = STUDIO.member("Dan");
        OWNER.post(passesOf(dan), "{'visits': 1, 'validUntil': '2027-03-13'}").expect(201);
        String booking = book(dan, workshop, SATURDAY);
        edit(workshop, days("04-08", "04-10"));

        dan.submit(choice(workshop, SATURDAY + 4 * WEEK) + "&move=" + booking, "lateDates=0");

        assertThat(OWNER.get(passesOf(dan)).json().at("/items/0/validUntil").asText())
                .isEqualTo("2027-04-10");
        assertThat(read(booking).text("start"))
                .isEqualTo(TestStudio.at(SATURDAY + 4 * WEEK).toString());
    }

    @Test
    void the_pass_form_offers_an_ended_workshop_while_it_can_be_corrected() {
        String page = "/studio/members/" + ann.member().id();

        passTo(TestStudio.at(SATURDAY + WEEK));
        assertThat(DESK.page(page)).contains(workshop.toString());
        passTo(TestStudio.at(SATURDAY + WEEK + 24));
        assertThat(DESK.page(page)).doesNotContain(workshop.toString());
    }

    @Test
    void a_postponed_workshop_that_needs_no_pass_stays_called_off() {
        edit(workshop, "'requiresPass': false");
        String booking = book(ann, workshop, SATURDAY);
        edit(workshop, days("04-10", "04-10"));

        passTo(TestStudio.at(SATURDAY + 2));

        assertThat(calledOff(List.of(booking))).containsOnly(true);
        assertThat(DESK.page("/studio/week?week=2027-03-08")).doesNotContain(">Workshop<");
        assertThat(DESK.page(classList(workshop, SATURDAY))).doesNotContain("Add as present");
    }

    @ParameterizedTest
    @CsvSource({
        "2027-03-14, 2027-03-19, no session between",
        "2026-03-14, 2026-03-14, last day has passed",
        "2027-03-13, 2027-04-03, only 30 days ahead"
    })
    void the_settings_page_says_why_members_cannot_book_the_saved_days(String first, String last, String reason) {
        assertThat(saveWorkshop("horizonDays=30", "firstDay=" + first, "lastDay=" + last))
                .contains("Saved", reason);
        assertThat(saveWorkshop("horizonDays=30", "firstDay=2027-03-13", "lastDay=2027-04-02"))
                .contains("Saved")
                .doesNotContain(reason);
    }

    @Test
    void month_counts_only_the_sessions_of_a_course_between_its_days() {
        series(ann, course, TUESDAY, 6);

        assertThat(List.of("2027-03", "2027-04"))
                .allSatisfy(month ->
                        assertThat(DESK.page("/studio/month?month=" + month)).contains(">Course<", "50%"));
        assertThat(DESK.page("/studio/month?month=2027-05")).doesNotContain("Course");
    }

    @Test
    void a_course_that_is_postponed_by_a_week_loses_its_first_date_and_ends_a_week_later() {
        List<String> dates = series(ann, course, TUESDAY, 6);

        edit(course, days("03-16", "04-20"));

        assertThat(calledOff(dates)).containsExactly(true, false, false, false, false, false);
        assertThat(offered(course)).isEqualTo(weekly(TUESDAY + WEEK, 6));

        ann.submit(choice(course, TUESDAY + 6 * WEEK) + "&move=" + dates.getFirst(), "lateDates=0");
        passTo(TestStudio.at(TUESDAY + 6 * WEEK + 6));

        assertThat(calledOff(dates)).containsOnly(false);
        assertThat(visitsUsed(ann)).isEqualTo(6);
        assertThat(bo.page("/")).doesNotContain("Course");
    }
}
