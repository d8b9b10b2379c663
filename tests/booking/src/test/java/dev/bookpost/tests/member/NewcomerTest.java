package dev.bookpost.tests.member;

import static org.assertj.core.api.Assertions.assertThat;

import dev.bookpost.application.studio.member.Staff;
import dev.bookpost.domain.outbox.EmailAddress;
import dev.bookpost.domain.studio.member.Role;
import dev.bookpost.tests.Browser;
import dev.bookpost.tests.Client;
import dev.bookpost.tests.booking.MovableClock;
import dev.bookpost.tests.booking.QueuedEmails;
import dev.bookpost.tests.booking.TestStudio;
import dev.bookpost.tests.booking.TestStudio.Person;
import java.net.http.HttpRequest;
import java.time.Duration;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** An emailed link leaves its reader signed in and where she was going, in whichever browser she opens it. */
class NewcomerTest {
    private static final String OWN_PASSWORD = "password=only mine, now";
    private static final MovableClock CLOCK = new MovableClock();

    @AutoClose
    private static final TestStudio STUDIO = new TestStudio("newcomers", CLOCK, 1_000, true);

    private static final Client OWNER = STUDIO.operator.client();

    private final String email = TestStudio.newEmail();
    private final UUID room = STUDIO.resource("'capacity': 1");
    private final String choice = "/resources/%s/book?start=%s&minutes=60".formatted(room, TestStudio.at(40));
    private final Browser first = new Browser(STUDIO.visitor);
    private final Browser mailApp = new Browser(STUDIO.visitor);

    @AfterEach
    void reset() {
        CLOCK.now = TestStudio.NOW;
    }

    private String signUp(String button) {
        return first.send(
                choice, "who=new", "name=Zoe", "email=" + email, "newPassword=typed by anyone", "note=Knee", button);
    }

    private String link(String page) {
        return "/" + page + "?token=" + STUDIO.token(email);
    }

    private List<String> queued() {
        return STUDIO.column("select kind from email_outbox where recipient = ? order by seq", email);
    }

    private List<String> waiting() {
        return STUDIO.column("select note from waitlist_entry where resource_id = ?", room);
    }

    private String fill() {
        return STUDIO.member("Early").book(room, 40, 41).expect(201).text("id");
    }

    private static boolean isSignedIn(Browser browser) {
        browser.open("/account");
        return browser.path().equals("/account");
    }

    @ParameterizedTest
    @CsvSource({"/api/members, false, /bookings", "/api/staff, true, /studio/day"})
    void accepting_an_invitation_signs_in(String route, boolean staff, String start) {
        OWNER.post(route, "{'name': 'Zoe', 'email': '%s'%s}".formatted(email, staff ? ", 'role': 'front_desk'" : ""));
        assertThat(mailApp.open(link("confirm"))).contains("Choose a password").doesNotContain("someone else");

        assertThat(mailApp.send(link("confirm"), OWN_PASSWORD)).contains("Your address is confirmed");
        assertThat(mailApp.path()).startsWith(start + "?");
        assertThat(isSignedIn(mailApp)).isTrue();
    }

    @Test
    void another_browser_explains_the_password_shows_the_booking_and_locks_out_the_first_browser() {
        signUp("again=");
        String booking = first.path();
        String link = link("confirm");
        assertThat(mailApp.open(link)).contains("someone else signed up with your address");

        assertThat(mailApp.send(link, OWN_PASSWORD)).contains("Your address is confirmed", "See you then");
        assertThat(mailApp.path()).startsWith(booking);
        assertThat(isSignedIn(first)).isFalse();
        assertThat(first.send("/sign-in", "email=" + email, "password=typed by anyone"))
                .contains("Incorrect email or password");
    }

    @Test
    void the_same_browser_needs_no_password() {
        signUp("again=");
        String link = link("confirm");

        assertThat(first.open(link)).doesNotContain("type=\"password\"");
        assertThat(first.send(link)).contains("See you then");
    }

    @Test
    void a_used_link_signs_in_only_with_the_password() {
        signUp("again=");
        String link = link("confirm");
        mailApp.send(link, OWN_PASSWORD);

        Browser finder = new Browser(STUDIO.visitor);
        finder.send(link, "password=a lucky guess");
        finder.send(link);
        assertThat(isSignedIn(finder)).isFalse();
        Browser secondClick = new Browser(STUDIO.visitor);
        secondClick.send(link, OWN_PASSWORD);
        assertThat(isSignedIn(secondClick)).isTrue();
    }

    @Test
    void a_first_booking_asks_once_to_confirm_the_address() {
        signUp("again=");

        assertThat(queued()).containsExactly("booking-received");
    }

    @Test
    void a_first_booking_that_is_refused_still_gets_the_link_at_once() {
        fill();
        signUp("again=");

        assertThat(STUDIO.column("select kind from email_outbox where recipient = ? and due_at = enqueued_at", email))
                .containsExactly("member-welcome")
                .isEqualTo(queued());
    }

    @ParameterizedTest
    @CsvSource({"confirm", "reset"})
    void a_newcomer_joins_the_waitlist_by_proving_the_address(String page) {
        fill();
        assertThat(signUp("waitlist=1")).contains(email, "to join the waitlist");
        assertThat(waiting()).isEmpty();
        if (page.equals("reset")) {
            mailApp.send("/sign-in", "forgot=1", "email=" + email);
        }

        String question = mailApp.open(link(page));
        assertThat(question).contains(">Knee</textarea>");

        assertThat(mailApp.send(
                        link(page),
                        OWN_PASSWORD,
                        "offered=1",
                        "waitlist=" + Browser.valueOf("waitlist", question),
                        "note=Left knee"))
                .contains("Number 1 in line");
        assertThat(waiting()).containsExactly("Left knee");
    }

    @ParameterizedTest
    @ValueSource(strings = {"other=", "waitlist=a time that she saw earlier"})
    void the_owner_of_the_address_can_decline_a_strangers_waitlist_request(String answer) {
        fill();
        signUp("waitlist=1");

        mailApp.send(link("confirm"), OWN_PASSWORD, "offered=1", answer);

        assertThat(isSignedIn(mailApp)).isTrue();
        assertThat(waiting()).isEmpty();
        assertThat(requests()).isEmpty();
    }

    @Test
    void a_request_that_the_api_left_behind_is_never_carried_out_and_is_deleted_after_its_time() {
        fill();
        signUp("waitlist=1");
        STUDIO.visitor
                .post(
                        "/api/members/confirm",
                        "{'token': '%s', 'password': 'only mine, now'}".formatted(STUDIO.token(email)))
                .expect(204);
        mailApp.send("/sign-in", "forgot=1", "email=" + email);

        mailApp.send(link("reset"), OWN_PASSWORD);
        assertThat(waiting()).isEmpty();

        CLOCK.now = CLOCK.now.plus(Duration.ofHours(41));
        STUDIO.useCases.accounts().forget();
        assertThat(requests()).isEmpty();
    }

    private List<String> requests() {
        return STUDIO.column("select note from waitlist_request where resource_id = ?", room);
    }

    @Test
    void a_seat_that_became_free_before_she_confirmed_is_offered_for_booking() {
        String early = fill();
        signUp("waitlist=1");
        OWNER.post("/api/bookings/" + early + "/cancel", "").expect(200);

        String accepted = "waitlist=" + Browser.valueOf("waitlist", mailApp.open(link("confirm")));
        assertThat(mailApp.send(link("confirm"), OWN_PASSWORD, "offered=1", accepted))
                .contains("not on the waitlist", "Confirm your booking", "16:00 – 17:00");
        assertThat(waiting()).isEmpty();
    }

    @Test
    void a_waitlist_that_she_could_not_join_is_refused_before_she_confirms() {
        fill();
        OWNER.send("PATCH", "/api/resources/" + room, "{'requiresPass': true}").expect(200);

        assertThat(signUp("waitlist=1")).contains("You need a pass", "We emailed a confirmation link");
    }

    @Test
    void deleting_the_account_deletes_its_waitlist_request() {
        fill();
        signUp("waitlist=1");
        first.send("/account", "part=erase", "password=typed by anyone");

        assertThat(requests()).isEmpty();
    }

    @Test
    void a_promotion_has_its_own_subject() {
        String early = fill();
        Person next = STUDIO.member("Next");
        next.client().post("/api/waitlist", TestStudio.request(room, 40, 41)).expect(201);
        OWNER.post("/api/bookings/" + early + "/cancel", "").expect(200);

        assertThat(QueuedEmails.of(STUDIO, next, "booking-confirmed").getLast().getSubject())
                .isEqualTo("You got a spot: Tuesday 2 March, 16:00 · Room");
    }

    @Test
    void a_mistyped_address_is_shown_and_can_be_corrected() {
        assertThat(signUp("again=")).contains(email, "/account#part-email");
        String booking = first.path();
        assertThat(first.send(choice.replace("T16", "T18"), "key=second")).contains("/account#part-email");
        String corrected = TestStudio.newEmail();
        first.send("/account", "part=email", "email=" + corrected, "password=typed by anyone");
        assertThat(first.open(booking)).contains(corrected).doesNotContain(email);

        assertThat(mailApp.send("/confirm?token=" + STUDIO.token(corrected), "currentPassword=typed by anyone"))
                .contains("See you then");
        assertThat(mailApp.path()).startsWith(booking);
    }

    @Test
    void a_late_confirmation_says_that_the_hold_expired_and_leads_back_to_the_time() {
        signUp("again=");
        String link = link("confirm");
        CLOCK.now = CLOCK.now.plus(Duration.ofMinutes(31));
        STUDIO.transactions.run(STUDIO.useCases.approvals()::expireHolds);

        assertThat(mailApp.send(link, OWN_PASSWORD))
                .contains("expired before it was confirmed", choice.replace("&", "&amp;"));
        assertThat(mailApp.send(choice, "key=again")).contains("See you then");
    }

    @Test
    void a_password_reset_signs_in_and_returns_to_the_page_that_asked_for_it() {
        Person member = STUDIO.member("Forgetful");
        first.open("/calendars");
        first.send(first.path(), "forgot=1", "email=" + member.email());
        String link = "/reset?token=" + STUDIO.token(member.email());

        assertThat(mailApp.open(link)).contains("Choose a new password");
        mailApp.send(link, OWN_PASSWORD);
        assertThat(mailApp.path()).isEqualTo("/calendars");
        member.client().get("/api/members/me").expect(401);
    }

    @Test
    void an_account_from_the_command_line_takes_the_language_of_its_first_sign_in() {
        new Staff(STUDIO.transactions, STUDIO.useCases.members().passwords())
                .add(new EmailAddress(email), Role.OPERATOR, TestStudio.PASSWORD);

        assertThat(languageAfterSignIn(email, "ko-KR")).isEqualTo("ko");
        assertThat(languageAfterSignIn(email, "en-US")).isEqualTo("ko");
        assertThat(languageAfterSignIn(STUDIO.member("Chose English").email(), "ko-KR"))
                .isEqualTo("en");
    }

    private static String languageAfterSignIn(String address, String browserLanguage) {
        return Client.send(STUDIO.visitor
                        .request("/sign-in")
                        .header("Accept-Language", browserLanguage)
                        .header("Content-Type", "application/x-www-form-urlencoded")
                        .POST(HttpRequest.BodyPublishers.ofString("password=long+enough&email=" + address)))
                .response()
                .headers()
                .allValues("Set-Cookie")
                .toString()
                .replaceFirst(".*language=(\\w+).*", "$1");
    }

    private String correctTo(String address) {
        first.send("/account", "part=email", "email=" + address, "password=typed by anyone");
        assertThat(first.status()).isEqualTo(200);
        return address;
    }

    private void signUpWithoutBooking() {
        first.send("/sign-in", "who=new", "name=Zoe", "email=" + email, "newPassword=typed by anyone");
    }

    @ParameterizedTest
    @ValueSource(strings = {"waitlist", "booking", "resend"})
    void after_a_correction_every_link_goes_to_the_corrected_address(String cause) {
        signUpWithoutBooking();
        String corrected = correctTo(TestStudio.newEmail());
        String earlier = STUDIO.token(corrected);

        switch (cause) {
            case "waitlist" -> {
                fill();
                first.send(choice, "waitlist=1");
            }
            case "booking" -> first.send(choice, "key=first");
            default ->
                STUDIO.useCases
                        .members()
                        .resendConfirmation(STUDIO.useCases
                                .members()
                                .signIn(email, "typed by anyone", "app")
                                .member());
        }

        assertThat(queued()).isEmpty();
        assertThat(STUDIO.token(corrected)).isNotEqualTo(earlier);
        mailApp.send("/confirm?token=" + STUDIO.token(corrected), "currentPassword=typed by anyone");
        assertThat(mailApp.open("/account")).contains(corrected).doesNotContain(email);
    }

    @Test
    void a_correction_ends_the_links_that_went_to_the_mistyped_address() {
        signUp("again=");
        String link = link("confirm");
        correctTo(TestStudio.newEmail());

        assertThat(mailApp.send(link, OWN_PASSWORD)).contains("This link has expired");
        assertThat(isSignedIn(first)).isTrue();
    }

    @Test
    void corrections_cannot_keep_the_owner_of_an_address_from_claiming_it() {
        signUpWithoutBooking();
        correctTo(TestStudio.newEmail());
        mailApp.send("/sign-in", "forgot=1", "email=" + email);
        String reset = link("reset");
        String other = correctTo(TestStudio.newEmail());

        mailApp.send(reset, OWN_PASSWORD);

        assertThat(isSignedIn(mailApp)).isTrue();
        assertThat(isSignedIn(first)).isFalse();
        assertThat(first.open("/confirm?token=" + STUDIO.token(other))).contains("This link has expired");
    }

    @Test
    void a_new_password_ends_the_links_but_not_the_correction() {
        signUpWithoutBooking();
        String corrected = correctTo(TestStudio.newEmail());
        String earlier = STUDIO.token(corrected);

        first.send("/account", "part=password", "password=typed by anyone", "newPassword=a better password");
        first.send(choice, "key=first");

        assertThat(queued()).isEmpty();
        assertThat(mailApp.open("/confirm?token=" + earlier)).contains("This link has expired");
        mailApp.send("/confirm?token=" + STUDIO.token(corrected), "currentPassword=a better password");
        assertThat(mailApp.open("/account")).contains(corrected).doesNotContain(email);
    }

    @Test
    void a_correction_can_be_taken_back() {
        signUp("again=");
        String wrong = correctTo(TestStudio.newEmail());
        String wrongLink = "/confirm?token=" + STUDIO.token(wrong);
        correctTo(email);

        assertThat(first.open(wrongLink)).contains("This link has expired");
        assertThat(first.send(link("confirm"))).contains("See you then");
    }

    @Test
    void the_email_names_the_waitlist_but_not_the_note_that_a_stranger_may_have_typed() {
        fill();
        signUp("waitlist=1");
        String welcome = latestText(email);

        assertThat(List.of(welcome, latestText(correctTo(TestStudio.newEmail()))))
                .allSatisfy(text -> assertThat(text)
                        .contains("waitlist", "Room", "Tuesday 2 March, 16:00")
                        .doesNotContain("Knee"));
    }

    private static String latestText(String address) {
        return QueuedEmails.compose(STUDIO.db
                        .fetch("select * from email_outbox where recipient = ? order by seq", address)
                        .getLast())
                .getPlainText();
    }

    @ParameterizedTest
    @CsvSource({"other=, more=", "offered=1, waitlist=a time that she saw earlier"})
    void a_waitlist_that_the_confirmation_page_did_not_show_is_offered_afterwards(String offered, String answer) {
        fill();
        signUp("waitlist=1");

        String page = mailApp.send(link("confirm"), OWN_PASSWORD, offered, answer);

        assertThat(waiting()).isEmpty();
        assertThat(page).contains("not on the waitlist", "16:00 – 17:00", "name=\"waitlist\"");
    }

    @Test
    void a_first_sign_in_through_a_link_also_sets_the_language() {
        new Staff(STUDIO.transactions, STUDIO.useCases.members().passwords())
                .add(new EmailAddress(email), Role.OPERATOR, TestStudio.PASSWORD);
        mailApp.send("/sign-in?language=ko", "forgot=1", "email=" + email);

        mailApp.send(link("reset"), OWN_PASSWORD);

        assertThat(mailApp.open("/account")).contains("<html lang=\"ko\"");
        assertThat(STUDIO.column("select locale from member where email = ?", email))
                .containsExactly("ko");
    }
}
