package dev.bookpost.tests.timetable;

import static org.assertj.core.api.Assertions.assertThat;

import dev.bookpost.tests.Browser;
import dev.bookpost.tests.booking.ClockFixture;
import dev.bookpost.tests.booking.QueuedEmails;
import dev.bookpost.tests.booking.TestStudio;
import dev.bookpost.tests.booking.TestStudio.Person;
import java.time.LocalDate;
import java.time.format.DateTimeFormatter;
import java.util.List;
import java.util.Locale;
import java.util.UUID;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A sold-out workshop on Saturday 13 March. Ann and Bo are booked, and Cleo waits ahead of Dan. Members book up to 30 days ahead. */
class PostponedWorkshopTest extends ClockFixture {

    private static final int SATURDAY = 12 * 24 + 14;

    private final UUID workshop = STUDIO.resource("""
            'name': 'Workshop', 'capacity': 2, 'lengths': [60], 'everyMinutes': 60, 'teacher': 'Kim', 'requiresPass': true,
            'horizonDays': 30, 'hours': {'sat': '14:00-15:00'}, 'firstDay': '2027-03-13', 'lastDay': '2027-03-13'""");
    private final String settings = "/studio/resources/" + workshop;
    private final Person cleo = memberWithPass("Cleo");
    private final Person dan = memberWithPass("Dan");
    private final List<String> bookings = List.of(book(ann, workshop, SATURDAY), book(bo, workshop, SATURDAY));

    @BeforeEach
    void joinTheWaitlist() {
        Stream.of(cleo, dan)
                .forEach(person -> person.client()
                        .post("/api/waitlist", TestStudio.request(workshop, SATURDAY, SATURDAY + 1))
                        .expect(201));
        forgetEmails();
    }

    private static void forgetEmails() {
        STUDIO.db.execute("delete from email_outbox");
    }

    private static String format(String pattern, String day) {
        return DateTimeFormatter.ofPattern(pattern, Locale.ENGLISH).format(LocalDate.parse(day));
    }

    /** Saves the settings form with another day, and returns the next page. */
    private String postponeTo(String day) {
        return postponeTo(day, "");
    }

    private String postponeTo(String day, String acceptedWarnings) {
        return DESK.submit(
                settings,
                "seen=" + Browser.valueOf("seen", DESK.page(settings)),
                "accepted=" + acceptedWarnings,
                "names.en=Workshop",
                "capacity=2",
                "lengths=60",
                "everyMinutes=60",
                "teacher=Kim",
                "requiresPass=true",
                "horizonDays=30",
                "firstDay=" + day,
                "lastDay=" + day,
                "hours." + format("EEE", day).toLowerCase(Locale.ROOT) + "=14:00-15:00");
    }

    /** Presses the button that moves the bookings, with the times that the page has selected. */
    private String move(String page) {
        String[] fields = Pattern.compile("(?s)name=\"(move\\.[^\"]+)\".*?value=\"([^\"]+)\" selected")
                .matcher(page)
                .results()
                .map(match -> match.group(1).replace(' ', '+') + "=" + match.group(2))
                .toArray(String[]::new);
        return DESK.submit(settings + "/moves", fields);
    }

    private void assertEveryoneIsOn(String day) {
        String start = day + "T14:00:00Z";
        assertThat(bookings).map(id -> read(id).text("start")).containsOnly(start);
        assertThat(bookings).noneMatch(id -> read(id).json().has("calledOff"));
        assertThat(Stream.of(cleo, dan)
                        .map(person ->
                                person.client().get("/api/waitlist").json().at("/items/0"))
                        .map(entry -> entry.path("position").asInt() + " "
                                + entry.path("start").asText()))
                .containsExactly("1 " + start, "2 " + start);
        assertThat(List.of(visitsUsed(ann), visitsUsed(bo))).containsOnly(1);
    }

    private static List<String> news(Person person) {
        return emails(person).stream()
                .filter(kind -> !kind.equals("booking-reminder"))
                .toList();
    }

    @ParameterizedTest
    @ValueSource(strings = {"2028-03-11", "2027-03-04"})
    void everyone_moves_to_the_new_day_and_back_with_one_email_each_time(String newDay) {
        String oldDay = "2027-03-13";
        for (String day : List.of(newDay, oldDay)) {
            String from = format("EEEE d MMMM", day.equals(oldDay) ? newDay : oldDay);
            String page = postponeTo(day);
            STUDIO.useCases.waitlists().review();

            assertThat(page).contains("held only until", from, "Move to " + format("EEE d MMM", day));
            assertThat(move(page)).contains("2 bookings were moved");
            STUDIO.useCases.waitlists().review();

            assertEveryoneIsOn(day);
            for (Person person : List.of(ann, bo, cleo, dan)) {
                assertThat(news(person)).hasSize(1);
                assertThat(email(person, news(person).getFirst())).contains(format("EEEE d MMMM", day), from);
            }
            assertThat(QueuedEmails.of(STUDIO, ann, "booking-reminder")).hasSize(1);
            forgetEmails();
        }
    }

    @Test
    void the_seats_follow_several_edits_before_anyone_is_moved() {
        postponeTo("2027-03-14");
        postponeTo("2027-04-13");
        assertThat(postponeTo("2027-03-13")).doesNotContain("Move bookings");
        assertEveryoneIsOn("2027-03-13");
        assertThat(List.of(ann, bo, cleo, dan)).allMatch(person -> news(person).isEmpty());

        postponeTo("2027-04-13");
        move(postponeTo("2027-03-27"));
        assertEveryoneIsOn("2027-03-27");
    }

    @Test
    void one_button_moves_everyone_if_a_member_took_her_seat_between_two_edits() {
        postponeTo("2027-03-14");
        ann.submit(choice(workshop, SATURDAY + 24) + "&move=" + bookings.getFirst(), "lateDates=0");
        String page = postponeTo("2027-04-13");

        assertThat(page).doesNotContain("no guaranteed seat");
        move(page);
        assertEveryoneIsOn("2027-04-13");
    }

    @Test
    void nobody_else_gets_a_seat_and_one_that_is_given_up_goes_to_the_first_in_line() {
        edit(workshop, "'firstDay': '2027-03-20', 'lastDay': '2027-03-20'");
        bo.client().post("/api/bookings/" + bookings.getLast() + "/cancel", "").expect(200);
        Person stranger = memberWithPass("Eve");

        assertThat(stranger.book(workshop, SATURDAY + WEEK, SATURDAY + WEEK + 1).problem())
                .isEqualTo("slot-taken");
        stranger.client()
                .post("/api/waitlist", TestStudio.request(workshop, SATURDAY + WEEK, SATURDAY + WEEK + 1))
                .expect(201);
        move(DESK.page(settings));

        assertThat(List.of(ann, cleo, dan, stranger))
                .map(person ->
                        STUDIO.useCases.bookings().upcoming(person.member()).size())
                .containsExactly(1, 1, 0, 0);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void members_can_be_moved_one_at_a_time_and_the_waitlist_follows_the_last(boolean byStaff) {
        postponeTo("2027-03-20");

        takeHeldSeat(byStaff ? DESK : ann, bookings.getFirst());
        takeHeldSeat(byStaff ? DESK : bo, bookings.getLast());

        assertEveryoneIsOn("2027-03-20");
        assertThat(news(dan)).containsExactly("class-moved");
        assertThat(email(dan, "class-moved"))
                .contains("Saturday 13 March", "still on the waitlist for Saturday 20 March");
    }

    private static void takeHeldSeat(Person actor, String booking) {
        actor.client()
                .post(
                        "/api/bookings/" + booking + "/reschedule",
                        TestStudio.times(SATURDAY + WEEK, SATURDAY + WEEK + 1))
                .expect(200);
    }

    @Test
    void the_first_in_line_gets_the_seat_if_the_last_booking_at_the_old_time_is_cancelled() {
        postponeTo("2027-03-20");
        Person eve = memberWithPass("Eve");
        for (Person person : List.of(eve, dan)) {
            person.client()
                    .post("/api/waitlist", TestStudio.request(workshop, SATURDAY + WEEK, SATURDAY + WEEK + 1))
                    .expect(201);
        }
        takeHeldSeat(ann, bookings.getFirst());

        bo.client().post("/api/bookings/" + bookings.getLast() + "/cancel", "").expect(200);

        assertThat(STUDIO.useCases.bookings().upcoming(cleo.member()))
                .map(visit -> visit.booking().slot().start())
                .containsExactly(TestStudio.at(SATURDAY + WEEK));
        assertThat(STUDIO.column("select name from waitlist_entry join member on member.id = member_id order by seq"))
                .containsExactly("Dan", "Eve");
        assertThat(news(dan)).contains("class-moved").doesNotContain("waitlist-ended");
    }

    @ParameterizedTest
    @CsvSource({"2027-03-04, Thursday 4 March", "2027-03-20, Saturday 13 March"})
    void the_deadline_is_the_earlier_of_the_two_starts(String newDay, String deadline) {
        assertThat(postponeTo(newDay)).contains("held only until " + deadline);
        assertThat(ann.page("/bookings/" + bookings.getFirst())).contains("until 14:00 on " + deadline);
    }

    @Test
    void held_seats_keep_the_teacher_until_their_bookings_are_gone() {
        UUID other = otherClassWithKim();
        postponeTo("2027-03-20", Browser.valueOf("accepted", postponeTo("2027-03-20")));
        Person eve = memberWithPass("Eve");

        assertThat(eve.book(other, SATURDAY + WEEK, SATURDAY + WEEK + 1).problem())
                .isEqualTo("slot-taken");
        assertThat(eve.page("/timetable?week=2027-03-15")).doesNotContain(other + "/book");

        STUDIO.db.execute("delete from waitlist_entry");
        bookings.forEach(id -> OWNER.post("/api/bookings/" + id + "/cancel", "").expect(200));
        book(eve, other, SATURDAY + WEEK);
    }

    @Test
    void postponing_onto_a_booked_teacher_warns_first_and_promises_nothing() {
        UUID other = otherClassWithKim();
        book(STUDIO.member("Eve"), other, SATURDAY + WEEK);

        assertThat(postponeTo("2027-03-20")).contains("teacher or room is taken at the new time: 2");
        edit(workshop, "'firstDay': '2027-03-20', 'lastDay': '2027-03-20'");

        assertThat(postponeTo("2027-03-20")).contains("Saved", "no guaranteed seat");
        assertThat(ann.page("/bookings/" + bookings.getFirst())).doesNotContain("holding a seat");
        book(STUDIO.member("Fay"), other, SATURDAY + WEEK);
    }

    private static UUID otherClassWithKim() {
        return STUDIO.resource(
                "'capacity': 2, 'lengths': [60], 'everyMinutes': 60, 'teacher': 'Kim', 'hours': {'sat': '14:00-15:00'}");
    }

    @Test
    void a_freed_seat_goes_to_the_waitlist_before_booking_opens() {
        move(postponeTo("2027-04-17"));

        bo.client().post("/api/bookings/" + bookings.getLast() + "/cancel", "").expect(200);

        assertThat(STUDIO.useCases.bookings().upcoming(cleo.member())).hasSize(1);
    }

    @Test
    void joining_the_waitlist_is_confirmed() {
        assertThat(memberWithPass("Eve").submit(choice(workshop, SATURDAY), "waitlist=1"))
                .contains("Added to the waitlist");
    }

    @Test
    void the_seats_are_released_when_the_old_time_starts() {
        postponeTo("2027-03-20");
        passTo(TestStudio.at(SATURDAY));

        assertThat(visitsUsed(ann)).isZero();
        assertThat(ann.page("/bookings/" + bookings.getFirst())).doesNotContain("holding a seat");
        book(dan, workshop, SATURDAY + WEEK);
    }

    @ParameterizedTest
    @ValueSource(strings = {"2027-03-13T15:00:00Z", "2027-04-17T15:00:00Z"})
    void her_booking_links_to_the_held_seat_which_she_can_take_before_booking_opens(String start) {
        String day = start.substring(0, 10);
        edit(workshop, "'hours': {'sat': '15:00-16:00'}, 'firstDay': '%1$s', 'lastDay': '%1$s'".formatted(day));
        String page = ann.page("/bookings/" + bookings.getFirst());

        assertThat(page).contains("holding a seat", format("EEEE d MMMM", day) + ", 15:00");
        String link = page.replaceFirst("(?s).*href=\"([^\"]*/book\\?[^\"]*)\".*", "$1");
        ann.submit(link.replace("&amp;", "&"), "lateDates=0");

        assertThat(read(bookings.getFirst()).text("start")).isEqualTo(start);
        assertThat(ann.page("/bookings/" + bookings.getFirst())).doesNotContain("holding a seat");
    }

    @Test
    void another_edit_does_not_warn_that_the_waitlist_would_close() {
        postponeTo("2027-03-20");

        assertThat(postponeTo("2027-03-20")).contains("Saved").doesNotContain("closes the waitlist");
    }

    @Test
    void two_new_dates_replace_nothing() {
        edit(workshop, "'firstDay': '2027-03-20', 'lastDay': '2027-03-27'");

        assertThat(DESK.page(settings)).contains("no longer fit").doesNotContain("Move bookings");
        assertThat(news(cleo)).containsExactly("waitlist-ended");
        book(dan, workshop, SATURDAY + WEEK);
    }
}
