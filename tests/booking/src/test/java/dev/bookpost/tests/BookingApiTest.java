package dev.bookpost.tests;

import static dev.bookpost.tests.Program.NOBODY;
import static dev.bookpost.tests.Program.at;
import static dev.bookpost.tests.Program.booking;
import static dev.bookpost.tests.Program.slot;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.bookpost.bootstrap.Inbox.CaughtMail;
import dev.bookpost.tests.Client.Answer;
import java.net.http.HttpRequest.BodyPublishers;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Bookings from outside: requests in, mails out. */
class BookingApiTest {

    private static final String PRIVATE_LESSON = Program.resource("김서연 강사 개인 레슨");
    private static final String GROUP_CLASS = Program.resource("리포머 그룹 수업");

    private final String email = Program.newEmail();

    @Test
    void a_booking_is_confirmed_moved_and_cancelled_by_mail_and_in_the_calendar() {
        Client member = signUp();
        Answer booked = member.post("/api/bookings", booking(PRIVATE_LESSON, slot(7)));
        assertThat(booked.status()).isEqualTo(201);
        assertThat(booked.text("status")).isEqualTo("CONFIRMED");
        String path = "/api/bookings/" + booked.text("id");

        Answer moved = member.post(path + "/reschedule", slot(8));
        assertThat(moved.status()).isEqualTo(200);
        assertThat(moved.text("start")).isEqualTo(at(8).toString());
        assertThat(member.post(path + "/reschedule", slot(8)).json()).isEqualTo(moved.json());

        Answer cancelled = member.post(path + "/cancel", "{'reason': 'My knee'}");
        assertThat(cancelled.text("status")).isEqualTo("CANCELLED");
        assertThat(cancelled.text("cancelledBy")).isEqualTo("MEMBER");
        assertThat(member.post(path + "/cancel", "").json()).isEqualTo(cancelled.json());
        assertThat(member.post(path + "/reschedule", slot(9)).problem()).isEqualTo("wrong-state");

        List<CaughtMail> mails = mails(4); // the first one is the welcome
        assertThat(calendar(mails.get(1))).contains("METHOD:REQUEST", "SEQUENCE:0", "STATUS:CONFIRMED");
        assertThat(calendar(mails.get(2))).contains("METHOD:REQUEST", "SEQUENCE:1");
        assertThat(calendar(mails.get(3))).contains("METHOD:CANCEL", "SEQUENCE:2", "STATUS:CANCELLED");
        assertThat(mails.subList(1, 4)).allSatisfy(mail -> {
            assertThat(calendar(mail)).contains("UID:" + booked.text("id") + "\r\n");
            assertThat(calendar(mail).lines()).allMatch(line -> line.getBytes(UTF_8).length <= 75);
            assertThat(mail.mail().getPlainText()).doesNotContain("knee");
        });

        // confirmed, reminder, changed, reminder, cancelled
        Eventually.until(() -> states(member, path).equals(List.of("SENT", "WITHDRAWN", "SENT", "WITHDRAWN", "SENT")));
        assertThat(member.post("/api/bookings", booking(PRIVATE_LESSON, slot(8))).status()).isEqualTo(201);
    }

    @Test
    void one_of_twenty_gets_the_last_place_and_the_others_are_offered_other_times() throws Exception {
        Client member = signUp();
        for (int place = 1; place < 12; place++) {
            assertThat(member.post("/api/bookings", booking(GROUP_CLASS, slot(10))).status()).isEqualTo(201);
        }
        List<Answer> answers = Eventually.atOnce(20, i -> member.post("/api/bookings", booking(GROUP_CLASS, slot(10))));
        assertThat(answers).filteredOn(answer -> answer.status() == 201).hasSize(1);
        assertThat(answers).filteredOn(answer -> answer.status() == 409).hasSize(19).allSatisfy(answer -> {
            assertThat(answer.problem()).isEqualTo("slot-taken");
            assertThat(answer.json().path("alternatives")).hasSize(5);
            assertThat(answer.json().at("/alternatives/0/start").asText()).isEqualTo(at(7).toString());
        });
        assertThat(mails(13)).hasSize(13);
    }

    @Test
    void a_repeated_request_gives_the_same_booking() throws Exception {
        Client member = signUp();
        String booking = booking(GROUP_CLASS, slot(7));
        List<Answer> answers = Eventually.atOnce(5, i -> withKey(member, booking));
        assertThat(answers).extracting(Answer::json).containsOnly(answers.getFirst().json());
        assertThat(answers.getFirst().status()).isEqualTo(201);
        assertThat(withKey(member, booking(GROUP_CLASS, slot(18))).problem()).isEqualTo("idempotency-conflict");
        assertThat(mails(2)).hasSize(2);
        member.post("/api/bookings/" + answers.getFirst().text("id") + "/cancel", "").expect(200);
        assertThat(withKey(member, booking).text("status")).isEqualTo("CANCELLED");
        assertThat(withKey(member, booking(GROUP_CLASS, slot(18))).problem()).isEqualTo("idempotency-conflict");
    }

    private static Answer withKey(Client member, String booking) {
        return Client.send(member.request("/api/bookings")
                .header("Idempotency-Key", "\"" + "a".repeat(7_500) + "\"")
                .POST(BodyPublishers.ofString(booking.replace('\'', '"'))));
    }

    @Test
    void bookings_of_others_do_not_exist() {
        String path = "/api/bookings/" + signUp().post("/api/bookings", booking(PRIVATE_LESSON, slot(14))).text("id");
        Client stranger = Program.signUp("stranger-of-" + email);
        assertThat(List.of(
                        stranger.get(path), stranger.get(path + "/mails"), stranger.post(path + "/cancel", ""),
                        stranger.post(path + "/reschedule", slot(15)), stranger.get("/api/bookings/nonsense")))
                .allSatisfy(answer -> assertThat(answer.problem()).isEqualTo("not-found"));
        assertThat(NOBODY.get(path).problem()).isEqualTo("unauthenticated");
    }

    @Test
    void viewers_see_every_booking_and_make_or_change_none() {
        String path = "/api/bookings/" + signUp().post("/api/bookings", booking(PRIVATE_LESSON, slot(12))).text("id");
        Client viewer = Program.staff("viewer-of-" + email, "VIEWER");
        viewer.get(path).expect(200);
        assertThat(viewer.post("/api/bookings", booking(GROUP_CLASS, slot(7))).problem()).isEqualTo("forbidden");
        assertThat(viewer.post(path + "/cancel", "").problem()).isEqualTo("forbidden");
        assertThat(viewer.post(path + "/approve", "").problem()).isEqualTo("forbidden");
    }

    @ParameterizedTest
    @CsvSource({
        "1970-01-01T00:00:00Z, 1970-01-01T00:50:00Z, too-soon",
        "+1000000000-12-31T00:00:00Z, +1000000000-12-31T00:50:00Z, too-far-ahead",
        "2027-01-01T00:00:00Z, 2027-01-01T00:00:00Z, invalid-request"
    })
    void impossible_times_are_refused_with_their_reason(String start, String end, String problem) {
        String times = "{'start': '%s', 'end': '%s'}".formatted(start, end);
        assertThat(signUp().post("/api/bookings", booking(PRIVATE_LESSON, times)).problem()).isEqualTo(problem);
    }

    @Test
    void a_member_takes_two_hundred_times_at_most() {
        Client member = signUp();
        Program.DB.execute("""
                insert into booking (id, resource_id, unit, member_id, note, starts_at, ends_at, free_again_at, status,
                                     request, revision, status_fixed_at, created_at)
                select gen_random_uuid(), ?::uuid, 100 + hour, member.id, '', day, day + interval '1 h', day + interval '1 h',
                       'CONFIRMED', 0, 0, day, day
                from member, generate_series(1, 200) hour, cast('2100-01-01' as timestamptz) day where email = ?""",
                GROUP_CLASS, email);
        assertThat(member.post("/api/bookings", booking(PRIVATE_LESSON, slot(11))).problem()).isEqualTo("too-many-bookings");
    }

    private Client signUp() {
        return Program.signUp(email);
    }

    private List<CaughtMail> mails(int expected) {
        return Program.mails(email, expected);
    }

    private static String calendar(CaughtMail mail) {
        return mail.mail().getCalendarText();
    }

    private static List<String> states(Client member, String path) {
        return member.get(path + "/mails").json().path("items").findValuesAsText("state");
    }
}
