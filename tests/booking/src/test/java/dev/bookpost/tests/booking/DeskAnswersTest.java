package dev.bookpost.tests.booking;

import static org.assertj.core.api.Assertions.assertThat;

import dev.bookpost.domain.studio.member.Role;
import dev.bookpost.tests.Browser;
import dev.bookpost.tests.booking.TestStudio.Person;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.Test;

/** Each form says what happened, also when nothing did. */
class DeskAnswersTest extends ClockFixture {
    private final UUID yoga = yoga("'tue': '16:00-18:00'");

    private static String signIn(Browser browser, Person person) {
        return browser.send(browser.path(), "who=known", "email=" + person.email(), "password=" + TestStudio.PASSWORD);
    }

    @Test
    void every_form_says_that_she_was_signed_out_and_leads_back_to_a_page() {
        String booking = "/bookings/" + book(ann, yoga, 40);
        String settings = "/studio/resources/" + yoga;
        Person owner = STUDIO.person("Olga", Role.OPERATOR);
        List<String> forms = List.of(
                "/studio/calls",
                "/studio/details",
                settings + "/moves",
                settings + "/details",
                settings,
                "/studio/resources",
                "/studio/day",
                classList(yoga, 40),
                "/studio/members",
                "/studio/members/" + ann.member().id(),
                "/studio/members/import",
                "/studio/staff",
                "/studio/api",
                "/studio/notifications",
                "/studio/calendars",
                "/calendars",
                "/studio/mails",
                "/account",
                "/bookings",
                booking,
                booking + "/cancel",
                booking + "/decide",
                booking + "/resend",
                booking + "/end",
                choice(yoga, 41) + "&move=" + booking.substring("/bookings/".length()),
                choice(yoga, 41).replace("/book", "/weekly"));

        forms.forEach(form -> {
            Browser browser = new Browser(STUDIO.visitor);
            assertThat(browser.send(form, "key=old")).as(form).contains("You were signed out");
            signIn(browser, owner);
            assertThat(browser.status()).as(form).isEqualTo(200);
        });
    }

    @Test
    void a_call_leads_back_to_the_page_that_listed_it() {
        Browser browser = new Browser(STUDIO.visitor);
        browser.send("/studio/calls", "back=" + classList(yoga, 40));

        signIn(browser, DESK);

        assertThat(browser.path()).isEqualTo(classList(yoga, 40));
    }

    @Test
    void a_member_who_presses_book_after_her_session_has_ended_keeps_her_note() {
        assertThat(new Browser(STUDIO.visitor).send(choice(yoga, 40), "key=old", "note=My knee"))
                .contains("You were signed out", ">My knee<", "id=\"known\" checked")
                .doesNotContain("Enter an email address");
    }

    @Test
    void adding_someone_and_changing_the_waitlist_are_confirmed() {
        assertThat(addToClass(yoga, 40, ann)).contains("Added to the class");
        book(bo, yoga, 40);
        String page = addToClass(yoga, 40, memberWithPass("Cleo"), "waitlist=1");

        assertThat(page).contains("Added to the waitlist");
        assertThat(DESK.submit(classList(yoga, 40), "action=leave", "entry=" + Browser.valueOf("entry", page)))
                .contains("Removed from the waitlist");
    }

    @Test
    void a_call_that_is_ticked_off_or_emailed_again_is_confirmed() {
        String booking = book(ann, yoga, 40);
        OWNER.post("/api/bookings/" + booking + "/cancel", "").expect(200);
        STUDIO.db.execute("update email_outbox set dead = true, reason = 'REFUSED'");
        String member = "member=" + ann.member().id();
        String entries = "entries=" + Browser.valueOf("entries", DESK.page("/studio/day"));

        assertThat(DESK.page("/studio/members/" + ann.member().id()))
                .contains("Not delivered")
                .doesNotContain("Dead");
        assertThat(DESK.submit("/studio/calls", member, entries, "resend=1", "back=/bookings/" + booking))
                .contains("The email is on its way");
        assertThat(List.of("/studio/day?day=2027-03-02", classList(yoga, 40), "/studio/resources/" + yoga))
                .allSatisfy(back -> assertThat(DESK.submit("/studio/calls", member, entries, "back=" + back))
                        .contains("Marked as told"));
    }

    @Test
    void a_decision_says_what_has_become_of_the_request() {
        edit(yoga, "'approval': 'manual', 'holdTime': 'PT1H'");
        String moved = book(ann, yoga, 40);
        String withdrawn = book(bo, yoga, 40);
        String expired = book(bo, yoga, 41);
        ann.client()
                .post("/api/bookings/" + moved + "/reschedule", TestStudio.times(41, 42))
                .expect(200);
        bo.client().post("/api/bookings/" + withdrawn + "/cancel", "").expect(200);

        assertThat(approve(moved, 0)).contains("This request has changed");
        assertThat(approve(moved, 1)).contains("The booking is confirmed");
        assertThat(approve(withdrawn, 0)).contains("already been decided or withdrawn");
        CLOCK.now = TestStudio.at(12);
        assertThat(approve(expired, 0)).contains("This request has expired");
    }

    private static String approve(String booking, int revision) {
        return DESK.submit("/bookings/" + booking + "/decide?day=2027-03-01", "approve=1", "revision=" + revision);
    }

    @Test
    void a_waitlist_says_when_its_teacher_is_needed_elsewhere() {
        String booking = book(ann, yoga, 40);
        book(bo, yoga, 40);
        Person cleo = memberWithPass("Cleo");
        cleo.client().post("/api/waitlist", TestStudio.request(yoga, 40, 41)).expect(201);
        book(memberWithPass("Dan"), STUDIO.resource("'teacher': 'Kim'"), 40);
        edit(yoga, "'teacher': 'Kim'");
        ann.client().post("/api/bookings/" + booking + "/cancel", "").expect(200);

        assertThat(List.of(
                        cleo.page("/bookings"),
                        DESK.page(classList(yoga, 40)),
                        ann.submit(choice(yoga, 40), "waitlist=1")))
                .allSatisfy(page ->
                        assertThat(page).contains("teacher or room is needed").doesNotContain("Join the waitlist"));
    }
}
