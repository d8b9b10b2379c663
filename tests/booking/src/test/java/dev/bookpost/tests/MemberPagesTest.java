package dev.bookpost.tests;

import static dev.bookpost.tests.Program.at;
import static org.assertj.core.api.Assertions.assertThat;

import dev.bookpost.bootstrap.Inbox.CaughtMail;
import java.util.List;
import org.junit.jupiter.api.Test;

/** What members do on the pages, without any script. */
class MemberPagesTest {

    private static final String LESSON_ID = Program.resource("김서연 강사 개인 레슨");
    private static final String LESSON = "/resources/" + LESSON_ID;
    private static final String HOSTILE = "<script>alert('knee')</script>";

    private final String email = Program.newEmail();
    private final Browser browser = new Browser();

    @Test
    void a_stranger_books_and_signs_up_in_one_step_and_loses_nothing_typed() {
        String time = time(15);
        assertThat(browser.open(time)).contains("Confirm your booking", "15:00 – 15:50", "I’m new here");
        String refused =
                browser.send(time, "who=new", "name=" + HOSTILE, "email=kim", "newPassword=short", "note=" + HOSTILE);
        assertThat(refused)
                .contains("Enter an email address", "Choose a password of 10", "value=\"kim\"")
                .contains("value=\"&lt;script>", "&lt;script&gt;alert('knee')&lt;/script&gt;</textarea>")
                .doesNotContain("<script>");

        String booking = signUpAndBook(time, HOSTILE);
        assertThat(booking).contains("Confirmed", "15:00 – 15:50", "&lt;script&gt;alert").doesNotContain("<script>");
        String path = browser.path();
        Browser secondClick = new Browser(); // leaves before the first one is answered
        signUpAndBook(secondClick, time, HOSTILE);
        assertThat(secondClick.path()).isEqualTo(path);

        CaughtMail mail = Program.mails(email, 2).getLast();
        assertThat(browser.open(path + "/calendar.ics").lines().filter(line -> line.startsWith("UID:")))
                .isSubsetOf(mail.mail().getCalendarText().lines().toList());
        Eventually.until(() -> browser.open(path).matches("(?s).*<strong>Confirmation</strong>\\s*<p[^>]*>Sent .*"));
        assertThat(browser.open("/bookings")).contains("Upcoming", path);
        assertThat(browser.open("/")).contains("Your next booking", path);
        assertThat(browser.open("/assets/htmx/dist/htmx.min.js")).startsWith("var htmx"); // shows it without reloading
    }

    @Test
    void who_comes_too_late_is_offered_other_times_and_keeps_the_note() {
        Client faster = Program.signUp(Program.newEmail());
        faster.post("/api/bookings", Program.booking(LESSON_ID, Program.slot(16))).expect(201);
        assertThat(signUpAndBook(time(16), "My knee"))
                .contains("16:00 was just taken", "My knee</textarea>", "value=\"" + at(17) + "\"");
        assertThat(browser.send(time(16), "other=1", "note=My knee")).contains("I’m new here", "My knee</textarea>");
        browser.send("/sign-in", "who=known", "email=" + email, "password=long enough");
        assertThat(browser.send(time(16), "start=" + at(17), "minutes=50", "note=My knee"))
                .contains("Confirmed", "17:00 – 17:50", "My knee");
    }

    @Test
    void the_button_books_the_time_that_the_page_shows() {
        assertThat(browser.send(time(40), "start=" + at(41), "minutes=50", "who=new", "email=kim"))
                .contains("17:00 – 17:50", "name=\"start\" value=\"" + at(41) + "\"", "name=\"minutes\" value=\"50\"");
    }

    @Test
    void a_booking_moves_and_is_cancelled_after_a_question_and_old_addresses_lead_to_it() {
        signUpAndBook(time(18), "");
        String path = browser.path();
        String move = "&move=" + path.substring(10);
        String time = time(18).replace("=50", "=80") + move;
        String day = "&day=" + at(18).toString().substring(0, 10);
        String list = LESSON + "?" + move.substring(1) + day;
        assertThat(browser.open(path)).contains(list);
        assertThat(browser.open(list))
                .contains("Choose a new time", "book?start=" + at(19)).doesNotContain("book?start=" + at(18))
                .contains("\"day on\"><h3>Mon").containsPattern(day + "\"[^>]*>80 min");
        assertThat(browser.open(list + "&minutes=80")).contains("book?start=" + at(18)); // it may overlap itself
        assertThat(browser.open(time)).contains("18:00 – 18:50", "18:00 – 19:20").doesNotContain("has to approve");
        assertThat(browser.send(time)).contains("18:00 – 19:20");

        assertThat(browser.open(path + "/cancel")).contains("Cancel this booking?", "Cancellation is free until");
        assertThat(browser.open(path)).contains("Confirmed");
        assertThat(browser.send(path + "/cancel")).contains("Cancelled").doesNotContain("Reschedule");
        assertThat(browser.open("/bookings")).contains("Book again").doesNotContain("Upcoming");
        for (String old : List.of(path + "/cancel", path + "/decide", list, time)) {
            assertThat(browser.open(old)).contains("You cancelled this booking");
            assertThat(browser.path()).isEqualTo(path);
        }
        assertThat(browser.send(time)).contains("You cancelled this booking").doesNotContain("no longer possible");
    }

    @Test
    void an_old_form_that_comes_back_books_at_the_second_press() {
        signUpAndBook(time(43), "");
        browser.send(browser.path() + "/cancel");
        for (String time : List.of(time(43), time(44))) { // what was cancelled, and another one
            String asked = browser.send(time, "key=of this form");
            assertThat(asked).contains("Submit it again").doesNotContain("Use a new key");
            assertThat(browser.send(time, "key=" + Browser.valueOf("key", asked))).contains("Confirmed");
        }
    }

    @Test
    void one_more_place_at_the_same_time_is_booked_on_purpose_only() {
        String group = "/resources/" + Program.resource("리포머 그룹 수업") + "/book?start=" + at(19) + "&minutes=50";
        signUpAndBook(group, "");
        String path = browser.path();
        assertThat(browser.open(group)).contains("You already have a booking at this time", path);
        assertThat(browser.send(group, "key=another", "note=For my sister"))
                .contains("You already have a booking at this time", path, "For my sister</textarea>");
        assertThat(browser.send(group, "key=another", "note=For my sister", "again=1"))
                .contains("Confirmed", "For my sister");
        assertThat(browser.path()).isNotEqualTo(path);
    }

    @Test
    void a_member_signs_in_where_it_is_needed_and_comes_back_and_sees_nothing_of_others() {
        signUpAndBook(time(20), "");
        String path = browser.path();
        Browser stranger = new Browser();
        assertThat(stranger.open(path)).contains("Welcome");
        String signIn = stranger.path();
        assertThat(stranger.send(signIn, "who=known", "email=" + email, "password=a guess"))
                .contains("Incorrect email or password", "value=\"" + email + "\"");
        assertThat(stranger.send(signIn, "who=known", "email=" + email, "password=long enough")).contains("Confirmed");
        stranger.send("/sign-out");

        String other = Program.newEmail();
        assertThat(stranger.send(signIn, "who=new", "name=Park", "email=" + other, "newPassword=long enough"))
                .contains("We couldn’t find that");
        assertThat(stranger.open(path + "/calendar.ics")).contains("We couldn’t find that");
        for (String evil : List.of("//evil.example", "/%5Cevil.example", "/%09/evil.example", "https://evil.example")) {
            stranger.send("/sign-in?back=" + evil, "who=known", "email=" + other, "password=long enough");
            assertThat(stranger.path()).isEqualTo("/");
        }
        String search = "/bookings?past=a+b*,'()~!@$;";
        stranger.send("/sign-out");
        stranger.open(search);
        stranger.send(stranger.path(), "who=known", "email=" + other, "password=long enough");
        assertThat(stranger.path()).isEqualTo(search);
        assertThat(stranger.send("/sign-in", "forgot=1", "email=" + other)).contains("we’ll email a reset link");
        assertThat(Program.token(other, "reset")).isNotEmpty();
    }

    @Test
    void the_account_page_changes_everything_that_is_a_members_own() {
        signUpAndBook(time(21), "");
        String path = browser.path();
        assertThat(browser.send("/account", "part=profile", "name=Lee", "locale=en", "timeZone=Europe/Berlin"))
                .contains("Saved", "value=\"Lee\"");
        assertThat(browser.open(path)).contains("Your time in Berlin");
        assertThat(browser.send("/account", "part=reminders")).doesNotContain("value=\"1\" checked");
        assertThat(browser.send("/account", "part=email", "email=" + Program.newEmail(), "password=a guess"))
                .contains("Incorrect password");
        assertThat(browser.send("/account", "part=password", "password=long enough", "newPassword=longer than that"))
                .contains("Changed");
        assertThat(browser.send("/account", "part=erase", "password=long enough"))
                .contains("You have 1 upcoming booking. It will be cancelled.", "Incorrect password");
        assertThat(browser.send("/account", "part=erase", "password=longer than that")).contains("has been deleted");
        assertThat(browser.open("/account")).contains("Welcome");
    }

    @Test
    void a_member_whose_mailbox_refuses_mails_learns_where_to_correct_the_address() {
        Program.DB.execute("insert into email_suppression (recipient, reply) values (?, '')", email);
        signUpAndBook(time(39), "");
        String path = browser.path();
        Eventually.until(() -> browser.open(path).contains("Couldn’t be delivered."));
        assertThat(Browser.losingFocus(browser.open(path), "class=\"steps\"")).isEmpty();
        assertThat(browser.open("/account")).contains("Our last email to this address couldn’t be delivered.");
    }

    @Test
    void a_corrected_address_gets_the_news_that_the_old_one_refused() {
        signUpAndBook(time(40), "");
        Program.mails(email, 2);
        Program.DB.execute("""
                insert into email_outbox (kind, version, reference, group_key, recipient, locale, payload, dead, reason)
                select 'booking-changed', version, reference, reference, recipient, locale, payload, true, 'REFUSED'
                from email_outbox where recipient = ? and kind = 'booking-reminder'""", email);
        String corrected = Program.newEmail();
        browser.send("/account", "part=email", "email=" + corrected, "password=long enough");
        browser.send("/confirm?token=" + Program.token(corrected, "confirm"));
        assertThat(Program.mails(corrected, 2)).hasSize(2); // the question, then the state of the booking
    }

    @Test
    void a_member_sees_where_they_are_signed_in_and_ends_that_elsewhere() {
        signUpAndBook(time(41), "");
        assertThat(browser.open("/account")).doesNotContain("Active sessions");
        Client elsewhere = Program.signIn(email);
        assertThat(browser.open("/account")).contains("Active sessions", "This device", "Unknown app");
        assertThat(browser.send("/account", "part=logins")).contains("Only this device is signed in");
        elsewhere.get("/api/members/me").expect(401);
        assertThat(browser.open("/confirm?token=" + Program.token(email, "confirm"))).doesNotContain("This link has expired");
    }

    @Test
    void the_account_remembers_the_language_that_was_chosen_last() {
        signUpAndBook(time(42), "");
        assertThat(browser.send("/language?back=/bookings", "locale=ko")).contains("내 예약");
        Browser phone = new Browser();
        assertThat(phone.open("/?language=en")).contains("Book a time");
        assertThat(phone.send("/sign-in", "who=known", "email=" + email, "password=long enough")).contains("예약하기");
    }

    private String signUpAndBook(String time, String note) {
        return signUpAndBook(browser, time, note);
    }

    private String signUpAndBook(Browser visitor, String time, String note) {
        return visitor.send(
                time, "who=new", "name=Lee Min-ji", "email=" + email, "newPassword=long enough", "note=" + note,
                "key=of this form");
    }

    private static String time(int hour) {
        return LESSON + "/book?start=" + at(hour) + "&minutes=50";
    }
}
