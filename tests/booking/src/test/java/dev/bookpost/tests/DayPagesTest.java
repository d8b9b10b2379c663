package dev.bookpost.tests;

import static dev.bookpost.tests.Program.at;
import static dev.bookpost.tests.Program.booking;
import static dev.bookpost.tests.Program.slot;
import static org.assertj.core.api.Assertions.assertThat;

import dev.bookpost.bootstrap.Inbox.CaughtMail;
import dev.bookpost.tests.Client.Answer;
import java.time.ZoneId;
import java.util.List;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.stream.Stream;
import org.jooq.impl.DSL;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** What the studio does on its day. */
@Tag("slow")
class DayPagesTest {

    private static final String OPERATOR_EMAIL = Program.newEmail();
    private static final Client OPERATOR = Program.staff(OPERATOR_EMAIL, "OPERATOR");
    private static final Client VIEWER = Program.staff(Program.newEmail(), "VIEWER");
    private static final String MONDAY = at(0).atZone(ZoneId.of("Asia/Seoul")).toLocalDate().toString();
    private static final String DAY = "/studio/day?day=" + MONDAY;

    private final String email = Program.newEmail();
    private final Client member = Program.signUp(email);
    private final Browser browser = new Browser();

    DayPagesTest() {
        browser.send("/sign-in", "who=known", "email=" + OPERATOR_EMAIL, "password=long enough");
    }

    @Test
    void the_day_shows_what_is_booked_closed_and_free() {
        String away = "'closures': [{'from': '%1$sT11:00', 'to': '%1$sT12:00', 'reason': 'Away'}]";
        String room = add(away.formatted(MONDAY));
        String hall = add("'capacity': 12");
        String alone = book(member, room, 9);
        book(member, hall, 9);
        book(member, hall, 9);
        assertThat(browser.open(DAY))
                .contains("/bookings/" + alone, "<b>Min-ji</b>", "2 of 12", "<b>Away</b><small>Until 12:00")
                .contains("resource=" + room + "&amp;start=" + MONDAY + "T10:00")
                .contains("Free 10:00 – 11:00", "Free 12:00 – 13:00");
    }

    @Test
    void a_request_is_answered_from_the_day_and_the_member_reads_why() {
        String room = add("'approval': 'manual'");
        String approved = "/bookings/" + book(member, room, 9);
        String rejected = "/bookings/" + book(member, room, 10);
        assertThat(browser.open(DAY)).contains("awaiting approval", approved + "/decide", rejected + "/decide");
        assertThat(Browser.losingFocus(browser.open(DAY), "id=\"requests\"")).isEmpty();

        assertThat(browser.send(approved + "/decide?day=" + MONDAY, "approve=1")).doesNotContain(approved + "/decide");
        assertThat(browser.path()).isEqualTo(DAY + "&done=approved");
        assertThat(browser.send(rejected + "/decide", "reason=" + "<b>".repeat(200)))
                .contains("Enter at most 500 characters.", "value=\"&lt;b>&lt;b>");
        assertThat(browser.send(rejected + "/decide", "reason=The teacher is ill."))
                .contains("The teacher is ill.", email);
        assertThat(Program.mails(email, 5).getLast().mail().getPlainText()).contains("The teacher is ill.");
    }

    @Test
    void who_moves_a_confirmed_booking_is_told_before_that_it_needs_approval_again() {
        String room = add("'approval': 'manual'");
        String id = book(member, room, 9);
        OPERATOR.post("/api/bookings/" + id + "/approve", "").expect(200);
        String move = "/resources/%s/book?start=%s&minutes=60&move=%s".formatted(room, at(10), id);
        assertThat(member.get(move).response().body()).contains("has to approve the new time", "09:00 – 10:00");
        assertThat(browser.open(move)).contains("Min-ji").doesNotContain("has to approve");
        assertThat(browser.open("/bookings/" + id + "/cancel")).contains("Cancel the booking for Min-ji?");
    }

    @Test
    void who_telephones_is_invited_and_booked_once_and_later_than_members_can() throws Exception {
        String room = add("'noticeHours': 2000");
        assertThat(member.post("/api/bookings", booking(room, slot(9, 60))).problem()).isEqualTo("too-soon");
        String newEmail = Program.newEmail();
        String start = "start=" + MONDAY + "T09:00";
        assertThat(browser.send(DAY, "who=Han Ji-woo", "resource=" + room, start, "minutes=x"))
                .contains("Choose a length", "value=\"Han Ji-woo\"");
        assertThat(browser.send(DAY, "who=Han Ji-woo", "resource=" + room, start))
                .contains("No members match.", "id=\"name\" name=\"name\" type=\"text\" value=\"Han Ji-woo\"");
        assertThat(browser.send(DAY, "who=Han Ji-woo", "name=Han Ji-woo", "email=", "resource=" + room, start))
                .contains("to invite a new member").doesNotContain("No members match.");
        String form = "key=one&who=Han+Ji-woo&name=Ms+Han&phone=010-7777&email=%s&resource=%s&%s"
                .formatted(newEmail, room, start);
        Eventually.atOnce(2, click -> OPERATOR.sendForm(DAY, form).expect(303));
        assertThat(Program.DB.fetchValues("select id from booking where resource_id = ?::uuid", room)).hasSize(1);
        assertThat(kinds(newEmail)).containsExactly("booking-reminder", "member-welcome"); // nobody ticked the box

        assertThat(browser.send(DAY, "who=0107777", "resource=" + room, start, "confirm=1", "again=1"))
                .contains("This time is taken.", "value=\"" + MONDAY + "T10:00\"", "value=\"0107777\"");
        String instead = "start=" + MONDAY + "T10:00";
        assertThat(browser.send(DAY, instead, "who=0107777", "resource=" + room, start, "confirm=1"))
                .contains("Ms Han", newEmail, "10:00 – 11:00");
        assertThat(kinds(newEmail)).contains("booking-confirmed");
    }

    @Test
    void somebody_new_is_not_taken_for_the_only_member_with_a_similar_name() {
        String room = add("'capacity': 1");
        String newEmail = Program.newEmail();
        String similar = email.substring(0, email.indexOf('@') + 1);
        assertThat(browser.send(
                DAY, "who=" + similar, "name=Anna", "email=" + newEmail, "resource=" + room, "start=" + MONDAY + "T09:00"))
                .contains(newEmail).doesNotContain(email);
    }

    @Test
    void the_form_of_one_caller_books_another_one_at_the_second_press() {
        String[] next = {"key=used", "who=" + email, "resource=" + add("'capacity': 1"), "start=" + MONDAY + "T09:00"};
        assertThat(browser.send(DAY, next)).contains("Confirmed");
        next[3] = "start=" + MONDAY + "T10:00";
        String asked = browser.send(DAY, next);
        assertThat(asked).contains("Submit it again");
        next[0] = "key=" + Browser.valueOf("key", asked);
        assertThat(browser.send(DAY, next)).contains("Confirmed", "10:00 – 11:00");
    }

    @Test
    void several_who_fit_are_a_choice() {
        String room = add("'capacity': 1");
        String start = "start=" + MONDAY + "T09:00";
        assertThat(browser.send(DAY, "who=Min-ji", "resource=" + room, start)).contains("Several members match.");
        assertThat(browser.send(DAY, "who= ", "resource=" + room, start))
                .contains("No members match.").doesNotContain("@mail.example");
        assertThat(browser.send(DAY, "who=" + email, "who=Min-ji", "resource=" + room, start))
                .contains(email, "Confirmed");
    }

    @Test
    void a_class_is_cancelled_with_a_reason_that_everybody_reads_once() throws Exception {
        String hall = add("'capacity': 12");
        String other = Program.newEmail();
        book(member, hall, 9);
        book(Program.signUp(other), hall, 9);
        String group = "/studio/bookings?resource=%s&from=%s&to=%s".formatted(hall, at(9), at(10));
        assertThat(browser.open(DAY)).contains(group.replace("&", "&amp;"));
        assertThat(Browser.withoutLanguageForm(VIEWER.get(group).response().body())).contains("Min-ji").doesNotContain("<form");
        VIEWER.sendForm(group, "reason=").expect(403);
        assertThat(browser.open(group)).contains("Cancel 2 bookings");
        assertThat(browser.open(group.replaceFirst("resource=[^&]*&", ""))).contains("All bookings", "Room", "Min-ji");

        assertThat(browser.send(group, "reason= ")).contains("This field is required.", "Cancel 2 bookings");
        Eventually.atOnce(2, click -> OPERATOR.sendForm(group, "reason=The+teacher+is+ill.").expect(303));
        assertThat(Browser.withoutLanguageForm(browser.open(group))).contains("Cancelled").doesNotContain("<form");
        for (String address : List.of(email, other)) {
            CaughtMail last = Program.mails(address, 3).getLast();
            assertThat(last.mail().getPlainText()).contains("we had to cancel", "The teacher is ill.");
            assertThat(kinds(address)).containsOnlyOnce("booking-cancelled");
        }
    }

    @Test
    void everything_on_one_day_of_a_resource_is_cancelled_from_its_heading() {
        String room = add("'capacity': 1");
        book(member, room, 9);
        String day = "/studio/bookings?resource=%s&from=%s&to=%s".formatted(room, at(0), at(24));
        assertThat(browser.open(DAY)).contains(day);
        assertThat(browser.open(day)).contains("will be closed to new bookings").doesNotContain("00:00 –");
        OPERATOR.send("PATCH", "/api/resources/" + room, "{'closures': [{'from': '%1$s', 'to': '%1$s'}]}".formatted(MONDAY))
                .expect(200);
        assertThat(browser.open(day)).contains("Cancel 1 booking");
        assertThat(browser.send(day, "reason=The teacher is ill.")).contains("1 booking was cancelled.");
        OPERATOR.send("PATCH", "/api/resources/" + room, "{'archived': true}").expect(200);
        String old = "/resources/" + room;
        assertThat(browser.open(old)).contains("can no longer be booked");
        assertThat(browser.open(old + "/book?minutes=60&start=" + at(9))).contains("can no longer be booked");
    }

    @Test
    void a_booking_that_moves_away_while_a_day_is_cancelled_stays() throws Exception {
        int day = 14 * 24; // on which no other test books
        List<String> rooms = Stream.of(add("'capacity': 1"), add("'capacity': 1"))
                .sorted() // the order in which PostgreSQL locks them
                .toList();
        String first = book(member, rooms.getFirst(), day + 9);
        String moving = book(member, rooms.getLast(), day + 10);
        String span = "/studio/bookings?from=%s&to=%s".formatted(at(day), at(day + 24));
        try (ExecutorService studio = Executors.newSingleThreadExecutor()) {
            Future<Answer> cancelled = Program.DB.transactionResult(tx -> {
                tx.dsl().execute("select from resource where id = ?::uuid for update", rooms.getFirst());
                Future<Answer> waiting = studio.submit(() -> OPERATOR.sendForm(span, "reason=The+teacher+is+ill."));
                Eventually.until(() -> Program.DB.fetchExists(
                        DSL.table("pg_stat_activity"), DSL.condition("wait_event_type = 'Lock' and query like '%resource%'")));
                member.post("/api/bookings/" + moving + "/reschedule", slot(day + 7 * 24 + 10, 60)).expect(200);
                return waiting;
            });
            cancelled.get().expect(303);
        }
        assertThat(member.get("/api/bookings/" + first).text("status")).isEqualTo("CANCELLED");
        assertThat(member.get("/api/bookings/" + moving).text("status")).isEqualTo("CONFIRMED");
    }

    @Test
    void viewers_see_the_day_and_change_nothing_and_members_do_not_see_it() {
        String room = add("'approval': 'manual'");
        String request = "/bookings/" + book(member, room, 9);
        assertThat(Browser.withoutLanguageForm(VIEWER.get(DAY).expect(200).response().body())).contains(request).doesNotContain("method=\"post\"", "#new");
        assertThat(Browser.withoutLanguageForm(VIEWER.get(request).response().body())).contains(email).doesNotContain("<form", "/cancel");
        VIEWER.sendForm(request + "/decide", "approve=1").expect(403);
        VIEWER.sendForm(DAY, "who=" + email + "&start=" + MONDAY + "T10:00&resource=" + room).expect(403);
        member.get(DAY).expect(403);
        member.get("/studio/bookings?resource=" + room + "&from=" + at(9) + "&to=" + at(10)).expect(403);
    }

    /** @return its id; it can be booked by the hour */
    private static String add(String more) {
        return OPERATOR.post("/api/resources", """
                {'name': 'Room', 'hours': {'mon': '09:00-13:00'}, 'lengths': [60], 'everyMinutes': 60, %s}
                """.formatted(more)).expect(201).text("id");
    }

    private static String book(Client member, String resource, int hour) {
        return member.post("/api/bookings", booking(resource, slot(hour, 60))).expect(201).text("id");
    }

    private static List<String> kinds(String address) {
        return Program.DB.fetch("select kind from email where recipient = ? order by kind", address)
                .map(row -> row.get(0, String.class));
    }
}
