package dev.bookpost.tests;

import static dev.bookpost.tests.Program.NOBODY;
import static org.assertj.core.api.Assertions.assertThat;

import dev.bookpost.tests.Client.Answer;
import java.net.http.HttpRequest.BodyPublishers;
import java.time.LocalDate;
import java.time.ZoneOffset;
import org.junit.jupiter.api.Test;

class PagesTest {

    private final String email = Program.newEmail();

    @Test
    void shows_what_can_be_booked_in_the_language_of_the_reader() {
        String id = Program.resource("연습실");
        assertThat(page("/")).contains("Book a time", "Practice room", "/resources/" + id);
        assertThat(page("/resources/" + id)).contains("Practice room", "Times are shown in Seoul time.");
        assertThat(page("/resources/" + id + "?language=ko")).contains("연습실", "서울 시간 기준이에요.");
    }

    @Test
    void says_why_nothing_is_free_on_a_day() {
        String week = "/resources/" + Program.resource("김서연 강사 개인 레슨") + "?week=";
        LocalDate today = LocalDate.ofInstant(Program.at(0), ZoneOffset.UTC);
        assertThat(page(week + today.minusWeeks(3))).contains("Booking ended", "Closed").doesNotContain("Full", "Not open yet");
        assertThat(page(week + today.plusWeeks(8))).contains("Not open yet", "Closed").doesNotContain("Full", "Over");
    }

    @Test
    void confirms_an_address_when_the_button_is_pressed_not_when_the_link_is_opened() {
        Client member = Program.signUp(email);
        String link = "/confirm?token=" + Program.token(email, "confirm");

        assertThat(page(link)).contains("Confirm my address", email);
        assertThat(member.get("/api/members/me").json().path("emailConfirmed").asBoolean()).isFalse();

        assertThat(new Browser().send(link, "password=long enough too")).contains("is confirmed", "My bookings");
        assertThat(page(link)).contains("is confirmed", "/sign-in\">Sign in</a><a").doesNotContain("<button");
        member.get("/api/members/me").expect(401); // the one who signed up may have been somebody else
        NOBODY.post("/api/sessions", "{'email': '%s', 'password': 'long enough too'}".formatted(email)).expect(201);
    }

    @Test
    void asks_a_new_member_for_a_password_on_the_phone_of_somebody_else() {
        Program.staff(Program.newEmail(), "OPERATOR").post("/api/members", Program.signUpAs(email).replace(
                ", 'password': 'long enough'", "")).expect(201);
        Browser somebodyElse = new Browser();
        somebodyElse.send(
                "/sign-in", "who=new", "name=Park", "email=" + Program.newEmail(), "newPassword=long enough");
        assertThat(somebodyElse.open("/confirm?token=" + Program.token(email, "confirm"))).contains("name=\"password\"");
    }

    @Test
    void gives_the_form_back_when_a_password_is_too_short() {
        Program.signUp(email);
        NOBODY.post("/api/members/forgot", "{'email': '%s'}".formatted(email)).expect(202);
        String link = "/reset?token=" + Program.token(email, "reset");
        assertThat(NOBODY.sendForm(link, "password=short").expect(400).response().body()).contains("Choose a password of 10");
        assertThat(NOBODY.sendForm(link, "password=long+enough+too").expect(200).response().body()).contains("has been changed");
        assertThat(NOBODY.get(link).expect(400).response().body())
                .contains("This link has expired", "Email me a new link").doesNotContain("type=\"password\"");
    }

    @Test
    void stops_reminders_when_a_mail_program_asks_for_it() {
        Client member = Program.signUp(email);
        Program.mails(email, 1);
        member.post("/api/bookings", Program.booking(Program.resource("연습실"), Program.slot(34, 60))).expect(201);
        Program.DB.execute(
                "update email_outbox set next_attempt_at = now() where recipient = ? and kind = 'booking-reminder'",
                email);
        String token = Program.token(email, "unsubscribe");

        NOBODY.sendForm("/unsubscribe?token=" + token, "List-Unsubscribe=One-Click").expect(200);
        assertThat(member.get("/api/members/me").json().path("reminders").asBoolean()).isFalse();
    }

    @Test
    void shows_caught_mails_to_the_one_who_started_the_service() {
        Program.signUp(email);
        int number = Program.mails(email, 1).getFirst().number();
        assertThat(NOBODY.get("/inbox").expect(403).response().body()).doesNotContain(email);
        NOBODY.get("/inbox/" + number).expect(404);

        Answer opened = NOBODY.get("/inbox?secret=" + Program.INBOX_SECRET).expect(302);
        String cookie = opened.response().headers().firstValue("Set-Cookie").orElseThrow();
        assertThat(Client.send(NOBODY.request("/inbox").header("Cookie", cookie)).response().body()).contains(email);
        assertThat(Client.send(NOBODY.request("/inbox/" + number).header("Cookie", cookie)).response().body())
                .contains("Confirm my address");
    }

    @Test
    void refuses_what_another_site_sends() {
        Answer answer = Client.send(NOBODY.request("/confirm?token=any")
                .header("Origin", "https://evil.example")
                .POST(BodyPublishers.noBody()));
        assertThat(answer.status()).isEqualTo(403);
    }

    @Test
    void what_no_browser_sends_is_an_empty_field() {
        assertThat(NOBODY.sendForm("/sign-in", "email=%E0%A4%A").expect(401).response().body())
                .contains("Enter an email");
    }

    @Test
    void answers_people_with_a_page_and_programs_with_json() {
        assertThat(NOBODY.get("/nowhere").expect(404).response().body()).contains("<h1>We couldn’t find that.", "Hangang Studio");
        assertThat(NOBODY.get("/resources/x").expect(404).response().body()).contains("<h1>We couldn’t find that.");
        assertThat(NOBODY.get("/api/nowhere").expect(404).problem()).isEqualTo("not-found");
    }

    private static String page(String path) {
        return NOBODY.get(path).expect(200).response().body();
    }
}
