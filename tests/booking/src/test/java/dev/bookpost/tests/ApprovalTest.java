package dev.bookpost.tests;

import static dev.bookpost.tests.Program.booking;
import static dev.bookpost.tests.Program.slot;
import static org.assertj.core.api.Assertions.assertThat;

import dev.bookpost.bootstrap.Bookpost;
import dev.bookpost.bootstrap.Inbox;
import dev.bookpost.domain.outbox.EmailAddress;
import dev.bookpost.tests.Client.Answer;
import java.util.List;
import org.jooq.DSLContext;
import org.jooq.SQLDialect;
import org.jooq.impl.DSL;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Bookings that are not confirmed at once, and the reminders of those that are. */
@Tag("slow")
class ApprovalTest {

    private static final Client OPERATOR = Program.staff(Program.newEmail(), "OPERATOR");
    private static final String LESSON = Program.resource("박지훈 강사 개인 레슨");

    private final String email = Program.newEmail();
    private final Client member = Program.signUp(email);

    @Test
    void a_request_holds_its_time_until_an_operator_approves_it() {
        String path = "/api/bookings/" + request(8).text("id");
        assertThat(member.post(path + "/approve", "").problem()).isEqualTo("forbidden");
        assertThat(subject(2)).startsWith("Your request: ");
        Eventually.until(() -> Program.mails("desk@hangang.example", 1).stream().anyMatch(mail ->
                mail.mail().getPlainText().contains("https://hangang.example" + path.substring(4))));
        assertThat(member.get(path + "/mails").json().findValuesAsText("kind")).containsExactly("booking-received");
        assertThat(Program.signUp(Program.newEmail()).post("/api/bookings", booking(LESSON, tuesday(8))).problem())
                .isEqualTo("slot-taken");

        assertThat(OPERATOR.post(path + "/approve", "").text("status")).isEqualTo("CONFIRMED");
        assertThat(OPERATOR.post(path + "/approve", "").status()).isEqualTo(200);
        assertThat(OPERATOR.post(path + "/reject", "").problem()).isEqualTo("wrong-state");
        assertThat(subject(3)).startsWith("See you ");
    }

    @Test
    void a_rejected_request_frees_its_time_and_says_why() {
        String path = "/api/bookings/" + request(9).text("id");
        Answer rejected = OPERATOR.post(path + "/reject", "{'reason': 'The teacher is ill.'}");
        assertThat(rejected.text("status")).isEqualTo("FAILED");
        assertThat(rejected.text("failure")).isEqualTo("REJECTED");
        assertThat(Program.mails(email, 3).getLast().mail().getPlainText()).contains("The teacher is ill.");
        assertThat(request(9).text("status")).isEqualTo("PENDING");
    }

    @Test
    void a_request_that_nobody_answers_ends_and_is_in_nobodys_way() {
        String id = request(10).text("id");
        Program.DB.execute("update booking set hold_until = now() where id = ?::uuid", id);
        assertThat(OPERATOR.post("/api/bookings/" + id + "/approve", "").problem()).isEqualTo("wrong-state");
        assertThat(request(10).status()).isEqualTo(201);
        assertThat(member.get("/api/bookings/" + id).text("failure")).isEqualTo("HOLD_EXPIRED");
    }

    @Test
    void what_a_member_moves_is_approved_anew() {
        String id = request(11).text("id");
        String path = "/api/bookings/" + id;
        String page = "/bookings/" + id;
        assertThat(OPERATOR.get(page).response().body()).contains("Approve");
        assertThat(member.get(page).response().body()).doesNotContain("Approve");
        OPERATOR.sendForm(page + "/decide", "approve=1").expect(303);
        assertThat(member.post(path + "/reschedule", slot(72 + 8)).expect(200).text("status")).isEqualTo("PENDING");
        assertThat(subject(4)).startsWith("Your request: ");
        assertThat(Program.mails(email, 4).getLast().mail().getCalendarText()) // the old time is given up
                .contains("METHOD:CANCEL", "STATUS:CANCELLED");
        member.post(path + "/reschedule", slot(72 + 10)).expect(200);
        assertThat(Program.mails(email, 5).getLast().mail().getCalendarText()).isNull(); // none was taken since
        OPERATOR.post(path + "/approve", "").expect(200);
        assertThat(OPERATOR.post(path + "/reschedule", slot(72 + 9)).expect(200).text("status")).isEqualTo("CONFIRMED");
    }

    @Test
    void nobody_approves_a_time_that_they_have_not_seen() {
        String id = request(72 + 12).text("id");
        String seen = OPERATOR.get("/bookings/" + id).response().body()
                .replaceFirst("(?s).*name=\"revision\" value=\"", "").replaceFirst("(?s)\".*", "");
        member.post("/api/bookings/" + id + "/reschedule", slot(72 + 11)).expect(200);
        OPERATOR.sendForm("/bookings/" + id + "/decide", "approve=1&revision=" + seen).expect(409);
        assertThat(member.get("/api/bookings/" + id).text("status")).isEqualTo("PENDING");
    }

    @Test
    void moving_a_request_does_not_hold_a_time_for_longer() {
        String id = request(72 + 8).text("id"); // on Friday
        Program.DB.execute("update booking set hold_until = now() + interval '1 minute' where id = ?::uuid", id);
        member.post("/api/bookings/" + id + "/reschedule", slot(96 + 9)).expect(200);
        assertThat(Program.DB.fetchValue(
                "select hold_until < now() + interval '2 minutes' from booking where id = ?::uuid", id)).isEqualTo(true);
    }

    @Test
    void a_request_that_has_just_ended_cannot_be_moved() {
        String id = request(12).text("id");
        Program.DB.execute("update booking set hold_until = now() where id = ?::uuid", id);
        assertThat(member.post("/api/bookings/" + id + "/reschedule", slot(96 + 11)).problem()).isEqualTo("wrong-state");
        assertThat(subject(3)).startsWith("Not booked: ");
    }

    @Test
    void a_refusal_waits_for_its_reader_as_long_as_the_booking_lies_ahead() {
        String id = request(48 + 12).text("id");
        OPERATOR.post("/api/outbox/pause", "").expect(200);
        OPERATOR.post("/api/bookings/" + id + "/reject", "").expect(200);
        Object inTime = Program.DB.fetchValue("""
                select expires_at >= ends_at from email_outbox join booking on booking.id = reference
                where reference = ?::uuid and kind = 'booking-failed'""", id);
        OPERATOR.post("/api/outbox/resume", "").expect(200);
        assertThat(inTime).isEqualTo(true);
    }

    @Test
    void a_booking_that_has_begun_is_the_studios_to_change() {
        String id = request(72 + 10).text("id");
        String path = "/api/bookings/" + id;
        Program.DB.execute("""
                update booking set starts_at = now() - interval '1 minute', ends_at = now() + interval '1 minute',
                    free_again_at = now() + interval '1 minute', hold_until = now() + interval '1 minute'
                where id = ?::uuid""", id);
        assertThat(member.post(path + "/reschedule", slot(72 + 11)).problem()).isEqualTo("wrong-state");
        assertThat(member.post(path + "/cancel", "").problem()).isEqualTo("wrong-state");
        assertThat(OPERATOR.post(path + "/cancel", "").text("status")).isEqualTo("CANCELLED");
    }

    /** The time of a resource whose bookings wait for approval. */
    private Answer request(int hour) {
        Program.DB.execute("update resource set approval = 'MANUAL' where id = ?::uuid", LESSON);
        return member.post("/api/bookings", booking(LESSON, tuesday(hour))).expect(201);
    }

    /** That teacher does not work on Mondays. */
    private static String tuesday(int hour) {
        return slot(24 + hour);
    }

    private String subject(int mails) {
        return Program.mails(email, mails).getLast().mail().getSubject();
    }

    @Test
    void without_a_confirmed_address_one_time_is_held_until_the_address_is_confirmed() {
        String database = TestDatabase.create("strict");
        String room = DSL.using(TestDatabase.pool(database), SQLDialect.POSTGRES)
                .fetchValue("select id from resource where names->>'ko' = '연습실'").toString();
        try (Inbox inbox = new Inbox();
                Bookpost strict = Program.start(database, inbox, settings -> settings.requireConfirmedEmail = true)) {
            Client nobody = new Client("http://127.0.0.1:" + strict.httpPort(), null);
            nobody.post("/api/members", Program.signUpAs(email)).expect(201);
            Client stranger = new Client(nobody.url(), nobody.post(
                    "/api/sessions", "{'email': '%s', 'password': 'long enough'}".formatted(email)).text("token"));
            Answer held = stranger.post("/api/bookings", booking(room, slot(10, 60))).expect(201);
            assertThat(held.text("status")).isEqualTo("PENDING");
            assertThat(stranger.post("/api/bookings", booking(room, slot(11, 60))).problem())
                    .isEqualTo("email-unconfirmed");
            assertThat(stranger.post("/api/bookings/" + held.text("id") + "/reschedule", slot(12, 60)).problem())
                    .isEqualTo("email-unconfirmed"); // else one could mail a stranger all day

            assertThat(stranger.get("/bookings/" + held.text("id")).response().body())
                    .contains("Email not confirmed yet", "use the link we emailed you by");

            Eventually.until(() -> inbox.mails().size() == 2);
            String text = inbox.mails().getLast().mail().getPlainText();
            assertThat(text).contains("Confirm my booking");
            String token = text.replaceAll("(?s).*token=([\\w-]+).*", "$1");
            stranger.post("/api/members/confirm", "{'token': '%s'}".formatted(token)).expect(204);
            assertThat(stranger.get("/api/bookings/" + held.text("id")).text("status")).isEqualTo("CONFIRMED");
        }
    }

    @Test
    void who_corrects_a_wrong_address_hears_once_that_the_held_time_is_theirs() {
        String database = TestDatabase.create("typo");
        DSLContext db = DSL.using(TestDatabase.pool(database), SQLDialect.POSTGRES);
        String room = db.fetchValue("select id from resource where names->>'ko' = '연습실'").toString();
        db.execute("insert into email_suppression (recipient, reply) values (?, '550 5.1.1 no such user')", email);
        try (Inbox inbox = new Inbox();
                Bookpost strict = Program.start(database, inbox, settings -> settings.requireConfirmedEmail = true)) {
            Client nobody = new Client("http://127.0.0.1:" + strict.httpPort(), null);
            nobody.post("/api/members", Program.signUpAs(email)).expect(201);
            Client typist = new Client(nobody.url(), nobody.post(
                    "/api/sessions", "{'email': '%s', 'password': 'long enough'}".formatted(email)).text("token"));
            String path = "/api/bookings/" + typist.post("/api/bookings", booking(room, slot(10, 60))).text("id") + "/mails";
            Eventually.until(() -> typist.get(path).json().findValuesAsText("state").equals(List.of("DISCARDED")));

            typist.send("PUT", "/api/members/me/email", "{'email': 'right-%s', 'password': 'long enough'}".formatted(email))
                    .expect(202);
            Eventually.until(() -> inbox.mails().size() == 1);
            String token = inbox.mails().getFirst().mail().getPlainText().replaceAll("(?s).*token=([\\w-]+).*", "$1");
            typist.post("/api/members/confirm", "{'token': '%s'}".formatted(token)).expect(204);
            assertThat(typist.get(path).json().findValuesAsText("kind")).containsOnlyOnce("booking-confirmed");
        }
    }

    @Test
    void the_studio_moves_bookings_of_people_who_never_confirmed_their_address() {
        String database = TestDatabase.create("telephone");
        String room = DSL.using(TestDatabase.pool(database), SQLDialect.POSTGRES)
                .fetchValue("select id from resource where names->>'ko' = '연습실'").toString();
        try (Inbox inbox = new Inbox(); Bookpost strict = Program.start(database, inbox, settings -> {
            settings.requireConfirmedEmail = true;
            settings.adminEmail = new EmailAddress("owner@studio.example");
            settings.adminPassword = "long enough";
        })) {
            Client nobody = new Client("http://127.0.0.1:" + strict.httpPort(), null);
            Client owner = new Client(nobody.url(), nobody.post(
                    "/api/sessions", "{'email': 'owner@studio.example', 'password': 'long enough'}").text("token"));
            String caller = nobody.post("/api/members", Program.signUpAs(email)).expect(201).text("id");
            String wish = booking(room, slot(10, 60)).replace("{", "{'memberId': '" + caller + "', ");
            String id = owner.post("/api/bookings", wish).expect(201).text("id");
            assertThat(owner.post("/api/bookings/" + id + "/reschedule", slot(12, 60)).expect(200).text("status"))
                    .isEqualTo("CONFIRMED");
        }
    }

    @Test
    void a_reminder_waits_as_long_as_it_is_wanted() {
        String room = Program.resource("연습실");
        member.post("/api/bookings", booking(room, slot(12, 60))).expect(201);
        assertThat(reminders()).containsExactly("PENDING");
        member.send("PATCH", "/api/members/me", "{'reminders': false}").expect(200);
        assertThat(reminders()).containsExactly("WITHDRAWN");
        member.send("PATCH", "/api/members/me", "{'reminders': true}").expect(200);
        assertThat(reminders()).containsExactly("WITHDRAWN", "PENDING");
    }

    private List<String> reminders() {
        return Program.DB.fetchValues(
                        "select state from email where recipient = ? and kind = 'booking-reminder' order by seq", email)
                .stream().map(Object::toString).toList();
    }
}
