package dev.bookpost.tests;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** What staff do at a real browser. */
@Tag("full")
@Tag("studio")
class StaffBrowserTest {

    private static final Client OPERATOR = Program.staff("staff-operator@mail.example", "OPERATOR");
    private static final Client VIEWER = Program.staff("staff-viewer@mail.example", "VIEWER");

    private final String guest = Program.newEmail();
    private final Chromium page = new Chromium(1280, true).as(OPERATOR).open("/inbox?secret=" + Program.INBOX_SECRET);

    @BeforeEach
    void removeDeadMails() {
        Program.DB.execute("delete from email_outbox where dead");
    }

    @AfterEach
    void mendTheRelay() {
        OPERATOR.post("/api/outbox/resume", "").expect(200);
    }

    private void pretend(String fault) {
        page.open("/inbox").press("Simulate a failure").press(fault).press("Apply");
    }

    @Test
    void an_outage_appears_without_a_reload_and_emails_are_sent_when_it_is_over() {
        pretend("Rejects the password");
        page.open("/console");
        Program.signUp(guest);
        Eventually.until(() -> page.text().contains("The mail server has been rejecting the password since"));
        assertThat(page.text()).contains("535 ", "BOOKPOST_SMTP_PASSWORD");

        // Not by clicking: on a busy machine the pause between attempts could meanwhile outgrow the wait below.
        Browser inbox = new Browser(OPERATOR);
        inbox.open("/inbox?secret=" + Program.INBOX_SECRET);
        inbox.send("/inbox", "fault=NONE");
        page.open("/console");
        Eventually.until(() -> page.text().contains("sent today"));
        Program.mails(guest, 1);
    }

    @Test
    void the_inbox_of_the_console_leads_to_the_test_inbox() throws IOException {
        page.open("/console/inbox").save("service-inbox");
        assertThat(page.press("Open the test inbox").text()).contains("Simulate a failure");
    }

    @Test
    void dead_mails_of_one_reason_are_sent_again_after_a_look_and_the_others_stay() throws IOException {
        OPERATOR.post("/api/outbox/pause", "").expect(200);
        Program.signUp(guest);
        String lost = Program.newEmail();
        Program.signUp(lost);
        Program.DB.execute("update email_outbox set dead = true, reason = 'LOST' where recipient = ?", lost);
        Program.DB.execute("update email_outbox set dead = true, reason = 'REFUSED' where recipient = ?", guest);
        OPERATOR.post("/api/outbox/resume", "").expect(200);

        page.open("/console").press("Resend all: Rejected");
        assertThat(page.text()).contains("Resend 1 email?", guest).doesNotContain(lost);
        page.press("Send 1 email");
        assertThat(page.text()).contains("1 email will be resent.");
        Program.mails(guest, 1);
        assertThat(page.open("/console/mails?state=DEAD").text()).contains(lost).doesNotContain(guest);
        page.save("service-list");
    }

    @Test
    void every_page_on_which_staff_set_something_up_can_be_read_and_used_by_all() {
        String lesson = Program.resource("김서연 강사 개인 레슨");
        Program.signUp(guest);
        String mail = OPERATOR.get("/api/outbox?recipient=" + guest).json().at("/items/0/id").asText();
        for (String path : List.of(
                "/studio/resources", "/studio/resources/new", "/studio/resources/" + lesson, "/studio/mails",
                "/studio/bookings?from=2027-01-01T00:00:00Z&to=2028-01-01T00:00:00Z", "/console/mails/" + mail)) {
            assertThat(page.open(path).text()).contains("Classes", "Outbox");
        }
        assertThat(page.press("Menu").text()).contains("Email templates", "Sign out");
    }

    @Test
    void a_button_on_the_page_of_somebody_who_is_no_operator_any_longer_does_nothing() {
        page.open("/console").withoutRefreshing().as(VIEWER).expecting(403).press("Pause");
        assertThat(page.text()).contains("You don’t have permission to do this.");
    }

    @Test
    void a_form_that_is_sent_loses_nothing_that_was_typed_in_another_one() {
        page.as(Program.signUp(guest)).open("/account").type("name", "Seo").type("email", "new-" + guest).press("Save");
        assertThat(page.text()).contains("Saved");
        page.type("email-password", "long enough").press("Change email");
        assertThat(Program.token("new-" + guest, "confirm")).isNotEmpty();
    }

    @Test
    void nobody_sees_what_somebody_else_has_typed_before_in_the_same_tab() {
        Client first = Program.signUp(guest);
        page.as(first).open("/account").type("name", "Secret");
        first.send("DELETE", "/api/sessions/current", "").expect(204);
        page.press("Change email");
        page.as(Program.signUp(Program.newEmail())).open("/account");
        assertThat(page.value("name")).isEqualTo("Min-ji");
    }

    @Test
    void what_was_only_tested_is_not_called_unsaved() {
        page.open("/studio/mails").press("Send me");
        assertThat(page.asksBeforeLeaving()).isFalse();
        page.type("subject", "Words").press("Send me");
        assertThat(page.asksBeforeLeaving()).isTrue();
    }

    @Test
    void settings_that_are_sent_twice_at_once_are_saved_and_not_taken_for_an_old_page() {
        String room = OPERATOR.post("/api/resources", "{'name': 'Quick room'}").expect(201).text("id");
        page.open("/studio/resources/" + room).type("capacity", "7").pressTwice();
        Eventually.until(() -> page.text().contains("Saved."));
    }

    @Test
    void a_request_is_approved_and_the_member_sees_it() {
        String lesson = OPERATOR.post("/api/resources", """
                {'name': 'Long lesson', 'approval': 'manual', 'hours': {'mon': '10:00-16:00'}, 'lengths': [60]}
                """).expect(201).text("id");
        Client member = Program.signUp(guest);
        member.send("PATCH", "/api/members/me", "{'name': 'Seo Yoo-na'}").expect(200);
        String booking = member.post("/api/bookings", Program.booking(lesson, Program.slot(12, 60))).text("id");
        page.open("/studio/day").press("Seo Yoo-na").press("Approve");
        assertThat(page.as(member).open("/bookings/" + booking).text()).contains("Confirmed");
    }
}
