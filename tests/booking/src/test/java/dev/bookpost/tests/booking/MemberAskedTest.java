package dev.bookpost.tests.booking;

import static dev.bookpost.tests.booking.TestStudio.times;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.bookpost.domain.studio.member.Role;
import dev.bookpost.tests.Browser;
import dev.bookpost.tests.Client;
import dev.bookpost.tests.Client.Answer;
import dev.bookpost.tests.booking.TestStudio.Person;
import java.net.http.HttpRequest.BodyPublishers;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Staff, or a site's server, acting at a member's request. */
class MemberAskedTest {
    @AutoClose
    private static final TestStudio STUDIO = new TestStudio("member_asked", new MovableClock(), 1, true);

    private static final Person DESK = STUDIO.person("Desk", Role.FRONT_DESK);
    private static final String ASKED = "'memberAsked': true";

    private final Person ann = STUDIO.member("Ann");

    @ParameterizedTest
    @ValueSource(strings = {"'approval': 'automatic'", "'approval': 'manual'", "'maxPerMember': 2", "'noticeHours': 3"})
    void it_gives_the_same_bookings_visits_and_emails_as_her_own_session(String rule) {
        Person twin = STUDIO.member("Ann");

        assertThat(story(rule, ann, DESK)).isEqualTo(story(rule, twin, twin));
    }

    /** Books, moves late, books a series, waits and accepts an offer. Returns all that came of it, without ids. */
    private static List<String> story(String rule, Person member, Person caller) {
        UUID room = STUDIO.resource("'capacity': 1, 'requiresPass': true, 'freeCancelHours': 12, " + rule);
        Person rival = STUDIO.member("Rival");
        for (Person person : List.of(member, rival)) {
            DESK.client().post(path(person) + "/passes", "{'visits': 9}").expect(201);
        }
        String flag = "'memberAsked': " + !caller.equals(member);
        String forHer = flag + ", " + id(member);
        Client client = caller.client();
        List<Answer> answers = new ArrayList<>();

        answers.add(client.post("/api/bookings", body(room, 15, forHer)).expect(201));
        String first = "/api/bookings/" + answers.getFirst().text("id");
        DESK.client().post(first + "/approve", "").expect(200);
        answers.add(
                client.post(first + "/reschedule", with(times(60, 61), flag)).expect(200));
        String taken = rival.book(room, 17, 18).expect(201).text("id");
        answers.add(client.post("/api/waitlist", body(room, 17, forHer)).expect(201));
        rival.client().post("/api/bookings/" + taken + "/cancel", "").expect(200);
        JsonNode offer = member.client().get("/api/bookings").json().at("/items/0");
        assertThat(offer.path("offered").asBoolean()).isTrue();
        answers.add(client.post("/api/bookings/" + offer.path("id").asText() + "/accept", "{" + flag + "}")
                .expect(200));
        answers.add(client.post("/api/bookings", body(room, 12, forHer)));
        answers.add(client.post("/api/series", body(room, 80, forHer + ", 'weeks': 2")));
        answers.add(member.client().get("/api/bookings"));
        answers.add(member.client().get(path(member) + "/passes"));

        List<String> emails = STUDIO.column("""
        select kind || (payload - 'token')::text from email_outbox
        where recipient = ? or reference in (select id from booking where member_id = ?) order by seq
        """, member.email(), member.member().id());
        return Stream.concat(answers.stream().map(answer -> answer.json().toString()), emails.stream())
                .map(text -> text.replaceAll("\\p{XDigit}{8}-[-\\p{XDigit}]{27}", "ID"))
                .toList();
    }

    @Test
    void a_viewer_and_another_member_cannot_use_it() {
        UUID room = STUDIO.resource("'capacity': 1");
        String booking = "/api/bookings/" + ann.book(room, 34, 35).text("id");

        for (Role role : List.of(Role.VIEWER, Role.MEMBER)) {
            Client client = STUDIO.person("Other", role).client();
            client.post("/api/bookings", asked(room, 36)).expect(403);
            client.post("/api/waitlist", asked(room, 34)).expect(403);
            client.post("/api/series", with(asked(room, 36), "'weeks': 2")).expect(403);
            int refused = role == Role.VIEWER ? 403 : 404;
            client.post(booking + "/reschedule", with(times(36, 37), ASKED)).expect(refused);
            client.post(booking + "/accept", "{" + ASKED + "}").expect(refused);
        }
        assertThat(ann.client().post("/api/bookings", asked(room, 36)).status()).isEqualTo(201);
    }

    @Test
    void it_cannot_be_combined_with_override() {
        Answer answer = DESK.client()
                .post("/api/bookings", with(asked(STUDIO.resource("'capacity': 1"), 34), "'override': true"))
                .expect(400);

        assertThat(answer.json().findValuesAsText("field")).containsExactly("override");
    }

    @Test
    void idempotency_keys_stay_the_callers() {
        UUID room = STUDIO.resource("'capacity': 3");
        String id = bookWithKey(DESK, room, asked(room, 34)).expect(201).text("id");

        assertThat(bookWithKey(DESK, room, asked(room, 34)).text("id")).isEqualTo(id);
        assertThat(bookWithKey(DESK, room, body(room, 34, ASKED + ", " + id(STUDIO.member("Bo"))))
                        .problem())
                .isEqualTo("idempotency-conflict");
        assertThat(bookWithKey(ann, room, TestStudio.request(room, 36, 37))
                        .expect(201)
                        .text("id"))
                .isNotEqualTo(id);
    }

    @Test
    void staff_vouch_for_an_unconfirmed_address_but_the_member_cannot() {
        unconfirm();
        UUID room = STUDIO.resource("'capacity': 1");

        assertThat(ann.client().post("/api/bookings", asked(room, 30)).text("status"))
                .isEqualTo("PENDING");
        assertThat(DESK.client().post("/api/bookings", asked(room, 34)).text("status"))
                .isEqualTo("CONFIRMED");
        assertThat(ann.client().get("/api/members/me").text("emailConfirmed")).isEqualTo("false");
    }

    @Test
    void a_vouched_request_goes_straight_to_the_studio() {
        unconfirm();
        String link = STUDIO.token(ann.email());
        UUID room = STUDIO.resource("'capacity': 1, 'approval': 'manual'");
        String taken = DESK.book(room, 40, 41).text("id");
        DESK.client().post("/api/bookings", asked(room, 34)).expect(201);
        String moved =
                DESK.client().post("/api/bookings", body(room, 36, id(ann))).text("id");
        DESK.client()
                .post("/api/bookings/" + moved + "/reschedule", with(times(38, 39), ASKED))
                .expect(200);
        DESK.client().post("/api/waitlist", asked(room, 40)).expect(201);
        DESK.client().post("/api/bookings/" + taken + "/cancel", "").expect(200);

        JsonNode requests = ann.client().get("/api/bookings").json();
        assertThat(requests.findValuesAsText("id")).hasSize(3).allSatisfy(id -> {
            assertThat(STUDIO.column(
                            "select kind from email_outbox where reference = ?::uuid and payload->>'token' is null",
                            id))
                    .contains("booking-received", "booking-to-approve");
            assertThat(DESK.page("/studio/day")).contains(id);
            assertThat(DESK.page("/bookings/" + id)).contains("Approve");
        });
        ann.client().post("/api/members/confirm", "{'token': '" + link + "'}").expect(204);
        assertThat(ann.client().get("/api/bookings").json()).isEqualTo(requests);
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "yes", "[]", "\0\0\0{not UTF-32"})
    void accepting_ignores_a_body_that_it_cannot_read(String body) {
        String id = ann.book(STUDIO.resource("'capacity': 1"), 34, 35).text("id");

        Answer answer = Client.send(
                ann.client().request("/api/bookings/" + id + "/accept").POST(BodyPublishers.ofString(body)));

        assertThat(answer.status()).isEqualTo(200);
    }

    @Test
    void accepting_ignores_a_body_that_is_too_large_to_read() {
        accepting_ignores_a_body_that_it_cannot_read(" ".repeat(65 * 1024));
    }

    @Test
    void her_mailbox_is_limited_to_the_emails_that_were_sent() {
        unconfirm();
        UUID room = STUDIO.resource("'capacity': 1");
        for (int repeat = 0; repeat < 6; repeat++) {
            String id = bookWithKey(DESK, room, asked(room, 30)).expect(201).text("id");
            DESK.client()
                    .post("/api/bookings/" + id + "/reschedule", with(times(30, 31), ASKED))
                    .expect(200);
            DESK.client()
                    .post("/api/series", with(asked(room, 30), "'weeks': 1"))
                    .expect(409);
        }

        assertThat(IntStream.range(31, 36)
                        .map(hour -> DESK.client()
                                .post("/api/bookings", asked(room, hour))
                                .status()))
                .containsExactly(201, 201, 201, 201, 429);
    }

    @Test
    void her_own_refused_requests_do_not_use_up_her_mailbox() {
        unconfirm();
        UUID room = STUDIO.resource("'capacity': 1");
        DESK.book(room, 34, 35).expect(201);
        Browser browser = new Browser(ann.client());

        for (int repeat = 0; repeat < 6; repeat++) {
            ann.book(room, 34, 35).expect(409);
            browser.send("/resources/" + room + "/book?minutes=60&start=" + TestStudio.at(34));
            assertThat(browser.status()).isEqualTo(409);
        }
        ann.book(room, 36, 37).expect(201);
    }

    @ParameterizedTest
    @ValueSource(strings = {"/api/bookings", "/api/series", "/api/waitlist"})
    void staff_must_name_a_member_who_exists(String path) {
        String slotAsListed = body(STUDIO.resource("'capacity': 1"), 34, "'free': 1, " + ASKED);

        assertThat(DESK.client().post(path, slotAsListed).expect(400).json().findValuesAsText("field"))
                .containsExactly("memberId");
        assertThat(DESK.client()
                        .post(path, with(slotAsListed, "'memberId': '" + UUID.randomUUID() + "'"))
                        .expect(404)
                        .text("detail"))
                .contains("memberId");
    }

    private void unconfirm() {
        STUDIO.db.execute(
                "update member set email_confirmed = false where id = ?",
                ann.member().id());
    }

    private static Answer bookWithKey(Person caller, UUID key, String body) {
        return Client.send(caller.client()
                .request("/api/bookings")
                .header("Idempotency-Key", key.toString())
                .POST(BodyPublishers.ofString(body.replace('\'', '"'))));
    }

    private String asked(UUID room, int hour) {
        return body(room, hour, ASKED + ", " + id(ann));
    }

    private static String body(UUID room, int hour, String fields) {
        return with(TestStudio.request(room, hour, hour + 1), fields);
    }

    private static String with(String body, String fields) {
        return body.replace("}", ", " + fields + "}");
    }

    private static String id(Person person) {
        return "'memberId': '" + person.member().id() + "'";
    }

    private static String path(Person person) {
        return "/api/members/" + person.member().id();
    }
}
