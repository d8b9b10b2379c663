package dev.bookpost.tests;

import static dev.bookpost.tests.Program.NOBODY;
import static dev.bookpost.tests.Program.booking;
import static dev.bookpost.tests.Program.signUpAs;
import static dev.bookpost.tests.Program.slot;
import static org.assertj.core.api.Assertions.assertThat;

import dev.bookpost.bootstrap.Inbox.CaughtMail;
import dev.bookpost.tests.Client.Answer;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Accounts from outside: requests in, mails out. */
class MemberApiTest {

    private final String email = Program.newEmail();

    @Test
    void a_sign_up_is_answered_by_a_mail_that_repeats_nothing_a_stranger_typed() {
        Answer member = NOBODY.post("/api/members", """
                {'email': ' %s ', 'name': 'Buy  pills', 'password': 'long enough', 'locale': 'ko'}
                """.formatted(email.toUpperCase()));
        assertThat(member.status()).isEqualTo(201);
        assertThat(member.text("email")).isEqualTo(email);
        assertThat(member.text("name")).isEqualTo("Buy pills");
        assertThat(member.text("timeZone")).isEqualTo("Asia/Seoul");
        assertThat(member.text("role")).isEqualTo("member");

        CaughtMail welcome = Program.mails(email, 1).getFirst();
        assertThat(welcome.mail().getSubject()).isEqualTo("한강 스튜디오에 오신 것을 환영해요");
        assertThat(welcome.mail().getPlainText())
                .containsPattern("https://hangang.example/confirm\\?token=[\\w-]{43}")
                .doesNotContain("pills");
        assertThat(welcome.mail().getHTMLText()).doesNotContain("pills");
    }

    @Test
    void one_of_twenty_sign_ups_with_one_address_succeeds() throws Exception {
        List<Answer> answers = Eventually.atOnce(20, i -> NOBODY.post(
                "/api/members", signUpAs(i % 2 == 0 ? email : email.toUpperCase())));
        assertThat(answers).filteredOn(answer -> answer.status() == 201).hasSize(1);
        assertThat(answers).filteredOn(answer -> answer.status() == 409).hasSize(19)
                .allSatisfy(answer -> assertThat(answer.problem()).isEqualTo("email-taken"));
        assertThat(Program.mails(email, 1)).hasSize(1);
    }

    @Test
    void a_session_ends_when_its_member_signs_out() {
        Client member = signUp();
        assertThat(member.get("/api/members/me").text("email")).isEqualTo(email);
        assertThat(Client.send(member.request("/api/sessions/current").DELETE()).status()).isEqualTo(204);
        assertThat(member.get("/api/members/me").problem()).isEqualTo("unauthenticated");
        assertThat(NOBODY.post("/api/sessions", "{'email': '%s', 'password': 'wrong'}".formatted(email)).problem())
                .isEqualTo("unauthenticated");
    }

    @Test
    void a_stranger_who_signed_up_with_the_address_loses_the_account_to_its_owner() {
        Client stranger = signUp();
        confirm(NOBODY, Program.token(email, "confirm"), null).expect(204);

        assertThat(stranger.get("/api/members/me").problem()).isEqualTo("unauthenticated");
        assertThat(signIn("long enough").problem()).isEqualTo("unauthenticated");
        String reset = Program.token(email, "reset");
        assertThat(NOBODY.post("/api/members/reset", "{'token': '%s', 'password': 'mine, all mine'}".formatted(reset))
                .status()).isEqualTo(204);
        assertThat(signIn("mine, all mine").status()).isEqualTo(201);
        assertThat(NOBODY.post("/api/members/reset", "{'token': '%s', 'password': 'once more, please'}".formatted(reset))
                .json().at("/errors/0/field").asText()).isEqualTo("token");
    }

    @Test
    void the_owner_can_choose_the_new_password_in_the_same_step() {
        signUp();
        confirm(NOBODY, Program.token(email, "confirm"), "mine, all mine").expect(204);
        assertThat(signIn("mine, all mine").json().at("/member/emailConfirmed").asBoolean()).isTrue();
        assertThat(signIn("long enough").problem()).isEqualTo("unauthenticated");
    }

    @Test
    void who_confirms_while_signed_in_keeps_session_and_password_and_can_press_twice() {
        Client member = signUp();
        Client elsewhere = Program.signIn(email);
        String token = Program.token(email, "confirm");
        confirm(member, token, null).expect(204);
        confirm(member, token, null).expect(204);

        assertThat(member.get("/api/members/me").json().path("emailConfirmed").asBoolean()).isTrue();
        assertThat(elsewhere.get("/api/members/me").problem()).isEqualTo("unauthenticated");
        assertThat(signIn("long enough").status()).isEqualTo(201);
        assertThat(Program.mails(email, 1)).hasSize(1);
    }

    @Test
    void a_forgotten_password_ends_all_sessions_and_tells_nobody_who_is_a_member() {
        Client member = signUp();
        assertThat(NOBODY.post("/api/members/forgot", "{'email': 'nobody@mail.example'}").status()).isEqualTo(202);
        assertThat(NOBODY.post("/api/members/forgot", "{'email': '%s'}".formatted(email)).status()).isEqualTo(202);
        String token = Program.token(email, "reset");
        NOBODY.post("/api/members/reset", "{'token': '%s', 'password': 'short'}".formatted(token)).expect(400);
        NOBODY.post("/api/members/reset", "{'token': '%s', 'password': 'a better one'}".formatted(token)).expect(204);
        assertThat(member.get("/api/members/me").problem()).isEqualTo("unauthenticated");
        assertThat(signIn("a better one").status()).isEqualTo(201);
    }

    @Test
    void members_change_what_is_theirs() {
        Client member = signUp();
        Client elsewhere = Program.signIn(email);
        Answer changed = member.send("PATCH", "/api/members/me", "{'name': 'Lee', 'locale': 'ko', 'reminders': false}");
        assertThat(changed.text("name")).isEqualTo("Lee");
        assertThat(changed.text("locale")).isEqualTo("ko");
        assertThat(changed.text("timeZone")).isEqualTo("Asia/Seoul");

        String password = "{'password': '%s', 'newPassword': 'a better one'}";
        assertThat(member.send("PUT", "/api/members/me/password", password.formatted("a guess"))
                .json().at("/errors/0/field").asText()).isEqualTo("password");
        member.send("PUT", "/api/members/me/password", password.formatted("long enough")).expect(204);
        assertThat(member.get("/api/members/me").status()).isEqualTo(200);
        assertThat(elsewhere.get("/api/members/me").status()).isEqualTo(401);
    }

    @Test
    void a_new_address_holds_when_it_is_confirmed_and_the_old_one_is_told() {
        Client member = signUp();
        member.post("/api/bookings", booking(Program.resource("연습실"), slot(9, 60))).expect(201);
        Program.mails(email, 2); // changing an unconfirmed address withdraws the welcome email, unless it has been sent
        String newEmail = Program.newEmail();
        String change = "{'email': '%s', 'password': 'long enough'}".formatted(newEmail);
        member.send("PUT", "/api/members/me/email", change).expect(202);
        assertThat(member.get("/api/members/me").text("email")).isEqualTo(email);

        confirm(member, Program.token(newEmail, "confirm"), null).expect(204);
        assertThat(member.get("/api/members/me").text("email")).isEqualTo(newEmail);
        assertThat(Program.mails(email, 3).getLast().mail().getSubject())
                .isEqualTo("Your address at Hangang Studio has changed");
        assertThat(Program.DB.fetchValues("select recipient from email_outbox where kind = 'booking-reminder'"
                + " and recipient in (?, ?)", email, newEmail)).isEqualTo(List.of(newEmail));
    }

    @Test
    void an_erased_member_leaves_no_name_and_no_address_behind() {
        Client member = signUp();
        String times = slot(10, 60).replace("}", ", 'note': 'Call " + email + "'}");
        String id = member.post("/api/bookings", booking(Program.resource("연습실"), times)).expect(201).text("id");
        Program.mails(email, 2);
        Eventually.until(() -> member.get("/api/members/me/mails").json().findValuesAsText("state")
                .equals(List.of("SENT", "SENT", "PENDING"))); // welcome, confirmation, reminder
        Program.DB.execute("""
                insert into email_suppression (recipient, reference, reply)
                select 'former-' || email, id, '550 no ' || email from member where email = ?""", email);
        assertThat(member.send("DELETE", "/api/members/me", "{'password': 'a guess'}").status()).isEqualTo(400);
        member.send("DELETE", "/api/members/me", "{'password': 'long enough'}").expect(204);

        assertThat(Program.DB.fetchValue("select status from booking where id = ?::uuid", id)).isEqualTo("CANCELLED");
        for (String table : List.of("member", "member_token", "booking", "email_outbox", "email_history", "email_suppression")) {
            assertThat(Program.DB.fetchValue(
                            "select count(*) from " + table + " it where it::text like ?", "%" + email + "%"))
                    .as(table).isEqualTo(0L);
        }
        assertThat(Program.mails(email, 2)).hasSize(2);
        signUp();
    }

    @Test
    void who_books_while_their_account_is_erased_leaves_nothing_behind() throws Exception {
        Client member = signUp();
        String room = Program.resource("리포머 그룹 수업");
        Eventually.atOnce(9, request -> request == 4
                ? member.send("DELETE", "/api/members/me", "{'password': 'long enough'}")
                : member.post("/api/bookings", booking(room, slot(7 + request % 3))));
        assertThat(Program.DB.fetchValue("""
                select count(*) from booking join member on member.id = member_id
                where member.name = '' and status in ('PENDING', 'CONFIRMED')""")).isEqualTo(0L);
        assertThat(Program.DB.fetchValue("select count(*) from email_outbox where recipient = ?", email)).isEqualTo(0L);
    }

    @Test
    void a_member_has_twenty_sessions_at_most() {
        Client first = signUp();
        Client second = Program.signIn(email);
        for (int session = 3; session <= 21; session++) {
            signIn("long enough").expect(201);
        }
        assertThat(first.get("/api/members/me").status()).isEqualTo(401);
        assertThat(second.get("/api/members/me").status()).isEqualTo(200);
    }

    @Test
    void operators_find_invite_and_erase_members() {
        Client operator = Program.staff(Program.newEmail(), "OPERATOR");
        String invitation = "{'email': '%s', 'name': 'Ms Han', 'phone': '010-1234'}".formatted(email);
        String id = operator.post("/api/members", invitation).expect(201).text("id");
        confirm(NOBODY, Program.token(email, "confirm"), "mine, all mine").expect(204);
        assertThat(signIn("mine, all mine").status()).isEqualTo(201);

        Answer found = operator.get("/api/members?query=010-12");
        assertThat(found.json().at("/items/0/id").asText()).isEqualTo(id);
        assertThat(found.json().at("/items/0/phone").asText()).isEqualTo("010-1234");
        Answer page = operator.get("/api/members?limit=1");
        assertThat(operator.get("/api/members?limit=1&cursor=" + page.text("next")).json().at("/items/0/id"))
                .isNotEqualTo(page.json().at("/items/0/id"));

        Client viewer = Program.staff(Program.newEmail(), "VIEWER");
        assertThat(viewer.get("/api/members").status()).isEqualTo(200);
        assertThat(viewer.send("DELETE", "/api/members/" + id, "").status()).isEqualTo(403);
        assertThat(signUp(Program.newEmail()).get("/api/members").status()).isEqualTo(403);
        operator.send("DELETE", "/api/members/" + id, "").expect(204);
        assertThat(operator.get("/api/members?query=010-12").json().path("items")).isEmpty();
    }

    private Client signUp() {
        return signUp(email);
    }

    private static Client signUp(String address) {
        return Program.signUp(address);
    }

    private Answer signIn(String password) {
        return NOBODY.post("/api/sessions", "{'email': '%s', 'password': '%s'}".formatted(email, password));
    }

    private static Answer confirm(Client client, String token, String password) {
        String json = password == null ? "{'token': '%s'}" : "{'token': '%s', 'password': '%s'}";
        return client.post("/api/members/confirm", json.formatted(token, password));
    }
}
