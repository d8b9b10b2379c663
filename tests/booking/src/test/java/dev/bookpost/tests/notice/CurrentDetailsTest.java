package dev.bookpost.tests.notice;

import static org.assertj.core.api.Assertions.assertThat;

import dev.bookpost.domain.outbox.BounceType;
import dev.bookpost.domain.outbox.Mail;
import dev.bookpost.domain.outbox.bounces.BounceDetails;
import dev.bookpost.domain.outbox.bounces.NewBounce;
import dev.bookpost.domain.studio.member.Role;
import dev.bookpost.tests.Browser;
import dev.bookpost.tests.Eventually;
import dev.bookpost.tests.booking.TestStudio;
import dev.bookpost.tests.booking.TestStudio.Person;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.simplejavamail.api.email.Email;

/** "Email the current details" on a booking's page, and "Send again" on the call list. */
@Tag("slow")
class CurrentDetailsTest extends DeskFixture {

    private UUID room;

    @BeforeEach
    void addRoom() {
        room = STUDIO.resource("'capacity': 2");
    }

    private String sendAgain() {
        return DESK.submit("/studio/calls", "member=" + member, "entries=1", "resend=1");
    }

    private static List<String> toCall() {
        return OWNER.get("/api/calls").json().findValuesAsText("topic");
    }

    @Test
    void a_missing_or_suppressed_address_is_explained_in_place_of_the_button() {
        String booking = book(room, 9);
        String form = formOf(booking);
        deliverAndBounce();
        assertThat(DESK.page("/bookings/" + booking))
                .contains("address is blocked")
                .doesNotContain("Email the current details");
        assertThat(DESK.submit("/bookings/" + booking + "/resend", form)).contains("address is blocked", "Una");

        patch("members/" + member, "'email': ''");
        deliver();
        assertThat(DESK.page("/bookings/" + booking))
                .contains("has no email address")
                .doesNotContain("Email the current details");
        assertThat(DESK.submit("/bookings/" + booking + "/resend", form)).contains("has no email address");
        assertThat(queued()).isEmpty();

        String address = correctAddress();
        assertThat(recipientOf(press(booking))).isEqualTo(address);
    }

    @Test
    void a_booking_that_has_ended_has_no_button() {
        String booking = book(room, 9);
        String form = formOf(booking);
        deliver();
        CLOCK.now = midnight.plus(Duration.ofHours(10));

        assertThat(DESK.page("/bookings/" + booking)).doesNotContain("Email the current details", "be emailed");
        assertThat(DESK.submit("/bookings/" + booking + "/resend", form)).contains("This booking has ended");
        assertThat(queued()).isEmpty();
    }

    @Test
    void a_double_click_sends_one_even_if_the_first_has_been_sent_by_then() throws InterruptedException {
        String booking = book(room, 9);
        deliver();
        String form = formOf(booking);

        Eventually.atOnce(4, click -> DESK.submit("/bookings/" + booking + "/resend", form));
        assertThat(deliver()).hasSize(1);

        assertThat(DESK.submit("/bookings/" + booking + "/resend", form)).contains("already has a newer email");
        assertThat(queued()).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void an_old_tab_still_sends_if_the_newer_email_failed_or_went_to_the_old_address(boolean hasBounced) {
        String booking = book(room, 9);
        String form = formOf(booking);
        OWNER.post("/api/bookings/" + booking + "/reschedule", "{" + times(11) + "}")
                .expect(200);
        UUID moved = deliver().getLast().id();
        if (hasBounced) {
            store.bounces().add(List.of(new NewBounce(moved, BounceType.SOFT, "4.2.2", BounceDetails.NONE, true)));
        } else {
            correctAddress();
        }

        assertThat(DESK.submit("/bookings/" + booking + "/resend", form)).contains("on its way");
        assertThat(deliver()).map(Mail::kind).containsOnlyOnce("booking-confirmed");
    }

    @Test
    void the_form_of_an_earlier_release_sends_nothing_while_an_email_is_queued() throws InterruptedException {
        String booking = book(room, 9);
        deliver();

        Eventually.atOnce(4, click -> DESK.submit("/bookings/" + booking + "/resend"));

        assertThat(deliver()).hasSize(1);
    }

    @Test
    void only_the_desk_and_operators_can_press_it() {
        Person ann = STUDIO.member("Ann");
        String booking = ann.client()
                .post("/api/bookings", request(room, ann.member().id(), 9, ""))
                .expect(201)
                .text("id");
        deliver();
        List<Person> others = List.of(ann, STUDIO.person("Viewer", Role.VIEWER));
        deliver();

        for (Person person : others) {
            assertThat(person.page("/bookings/" + booking)).doesNotContain("Email the current details");
            Browser browser = new Browser(person.client());
            browser.send("/bookings/" + booking + "/resend");
            assertThat(browser.status()).isEqualTo(403);
        }
        assertThat(queued()).isEmpty();
    }

    @Test
    void an_unconfirmed_member_gets_a_working_link_at_her_corrected_address() {
        Person ann = STUDIO.member("Ann");
        STUDIO.db.execute(
                "update member set email_confirmed = false where id = ?",
                ann.member().id());
        String booking = ann.client()
                .post("/api/bookings", request(room, ann.member().id(), 9, ""))
                .expect(201)
                .text("id");
        String correction = TestStudio.newEmail();
        ann.client()
                .send("PUT", "/api/members/me/email", "{'email': '" + correction + "', 'password': 'long enough'}")
                .expect(202);

        Email email = press(booking);

        assertThat(recipientOf(email)).isEqualTo(correction);
        assertThat(email.getSubject()).startsWith("Confirm your booking");
        ann.client()
                .post("/api/members/confirm", "{'token': '" + STUDIO.token(correction) + "'}")
                .expect(204);
        assertThat(OWNER.get("/api/bookings/" + booking).text("status")).isEqualTo("CONFIRMED");
    }

    @Test
    void a_requested_date_asks_nobody_for_approval_and_stays_part_of_its_series() {
        UUID manual = STUDIO.resource("'approval': 'manual'");
        OWNER.post("/api/series", request(manual, member, 9, ", 'weeks': 3, 'memberAsked': true"))
                .expect(201);
        List<String> dates = STUDIO.column("select id from booking order by starts_at");

        assertThat(press(dates.get(1)).getSubject()).startsWith("Your request");

        OWNER.post("/api/bookings/" + dates.getFirst() + "/approve", "").expect(200);
        assertThat(STUDIO.column("select distinct status from booking")).containsExactly("CONFIRMED");
    }

    @Test
    void a_member_who_is_told_of_a_closure_is_also_told_when_it_is_lifted() {
        String booking = book(room, 9);
        patch("resources/" + room, closedAllDay());

        Email calledOff = press(booking);
        assertThat(calledOff.getSubject()).startsWith("Not taking place");
        assertThat(calledOff.getPlainText()).contains("Burst pipe").doesNotContainIgnoringCase("confirmed");
        deliver();
        CLOCK.now = midnight;
        assertThat(toCall()).isEmpty();

        patch("resources/" + room, "'closures': []");
        assertThat(toCall()).containsExactly("RESTORED");
        assertThat(press(booking).getPlainText()).contains("What’s new: Taking place after all.");
        deliver();
        assertThat(toCall()).isEmpty();
    }

    @Test
    void the_email_points_out_a_new_address_and_calendars_accept_its_entry() throws IOException {
        patch("studio", "'names': {'en': 'Studio'}, 'address': {'en': '1 Old Street'}");
        String booking = book(room, 9);
        patch("studio", "'address': {'en': '2 New Street'}");
        int revision =
                OWNER.get("/api/bookings/" + booking).json().path("revision").asInt();

        Email email = press(booking);

        assertThat(email.getPlainText())
                .contains("What’s new: New location.", "2 New Street")
                .doesNotContain("Old Street");
        assertThat(email.getAttachments().getFirst().readAllData()).contains("SEQUENCE:" + (revision + 1));
        assertThat(press(booking).getPlainText()).doesNotContain("What’s new");
    }

    @Test
    void a_cancellation_says_that_a_later_booking_of_that_time_stands() {
        String cancelled = book(room, 9);
        OWNER.post("/api/bookings/" + cancelled + "/cancel", "").expect(200);
        assertThat(press(cancelled).getPlainText()).doesNotContain("your other booking");

        book(room, 9);

        assertThat(press(cancelled).getPlainText()).contains("doesn’t affect your other booking");
    }

    @Test
    void send_again_writes_one_email_for_each_booking_and_each_call_follows_its_own() throws InterruptedException {
        OWNER.post("/api/series", request(room, member, 9, ", 'weeks': 2")).expect(201);
        List<String> dates = STUDIO.column("select id from booking order by starts_at");
        String moved = book(room, 12);
        OWNER.post("/api/bookings/" + dates.getFirst() + "/cancel-following", "")
                .expect(200);
        OWNER.post("/api/bookings/" + moved + "/reschedule", "{" + times(14) + "}")
                .expect(200);
        deliverAndBounce();
        assertThat(DESK.page("/studio/day")).contains("Address blocked").doesNotContain("Send again");
        assertThat(sendAgain()).contains("address is blocked");
        correctAddress();
        deliver();
        assertThat(DESK.page("/studio/day")).contains("Send again");

        Eventually.atOnce(3, click -> sendAgain());

        assertThat(queued())
                .map(Email::getPlainText)
                .hasSize(3)
                .filteredOn(text -> text.contains("What’s new: Moved from"))
                .hasSize(1);
        List<Mail> sent = deliver();
        assertThat(toCall()).isEmpty();
        sent.stream()
                .filter(email -> email.reference().toString().equals(dates.getLast()))
                .forEach(email -> store.bounces()
                        .add(List.of(new NewBounce(email.id(), BounceType.SOFT, "4.2.2", BounceDetails.NONE, true))));
        assertThat(OWNER.get("/api/calls").json().findValuesAsText("bookingId")).containsExactly(dates.getLast());
    }

    @Test
    void a_call_about_a_waitlist_or_a_time_that_is_over_has_no_button() {
        UUID single = STUDIO.resource("'capacity': 1");
        OWNER.post("/api/bookings", request(single, STUDIO.operator.member().id(), 9, ""))
                .expect(201);
        OWNER.post("/api/waitlist", request(single, member, 9, "")).expect(201);
        String early = book(room, 1);
        deliver();
        OWNER.post("/api/resources/" + single + "/cancel", "{" + times(9) + ", 'reason': 'Ill'}")
                .expect(200);
        OWNER.post("/api/bookings/" + early + "/cancel", "").expect(200);
        deliver().stream()
                .filter(email -> !email.recipient().equals(STUDIO.operator.email()))
                .forEach(email -> store.bounces()
                        .add(List.of(new NewBounce(email.id(), BounceType.SOFT, "4.2.2", BounceDetails.NONE, true))));
        CLOCK.now = midnight.plus(Duration.ofHours(3));

        assertThat(toCall()).containsExactlyInAnyOrder("WAITLIST_ENDED", "CANCELLED");
        assertThat(DESK.page("/studio/day")).contains("Mark as told").doesNotContain("Send again");
        sendAgain();
        assertThat(queued()).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void a_site_that_confirms_a_corrected_address_has_the_bounced_details_sent_again(boolean isCorrectedFirst) {
        book(room, 7);
        deliver();
        String bounced = book(room, 9);
        deliverAndBounce();
        String address = isCorrectedFirst ? correctAddress() : TestStudio.newEmail();

        for (int signIn = 0; signIn < 2; signIn++) {
            patch("members/" + member, "'email': '" + address + "', 'emailConfirmed': true");
        }

        assertThat(deliver())
                .filteredOn(email -> email.recipient().equals(address))
                .map(email -> email.kind() + " " + email.reference())
                .containsExactly("booking-confirmed " + bounced);
    }

    @Test
    void a_series_whose_confirmation_bounced_gets_one_email_with_all_its_dates() {
        OWNER.post("/api/series", request(room, member, 9, ", 'weeks': 3")).expect(201);
        deliverAndBounce();
        String address = TestStudio.newEmail();

        patch("members/" + member, "'email': '" + address + "', 'emailConfirmed': true");

        assertThat(STUDIO.column(
                        "select kind || jsonb_array_length(payload->'slots') from email_outbox where recipient = ? and kind <> 'booking-reminder'",
                        address))
                .containsExactly("series-booked3");
    }

    @Test
    void an_approval_that_she_missed_is_not_mentioned_once_she_has_asked_for_another_time() {
        UUID manual = STUDIO.resource("'approval': 'manual'");
        String booking = OWNER.post("/api/bookings", request(manual, member, 9, ", 'memberAsked': true"))
                .text("id");
        deliver();
        OWNER.post("/api/bookings/" + booking + "/approve", "").expect(200);
        deliverAndBounce();
        correctAddress();
        OWNER.post("/api/bookings/" + booking + "/reschedule", "{'memberAsked': true, " + times(11) + "}")
                .expect(200);

        assertThat(press(booking).getPlainText())
                .contains("received your request")
                .doesNotContain("was approved");
    }

    @Test
    void an_offer_is_not_repeated_once_its_class_is_dropped_and_does_not_count_as_news() {
        UUID yoga = STUDIO.resource(
                "'capacity': 2, 'lengths': [60], 'everyMinutes': 60, 'freeCancelHours': 200, " + hours(9));
        String offer = addOffer(yoga);
        patch("resources/" + yoga, "'locations': {'en': 'Hall'}");
        assertThat(press(offer).getSubject()).startsWith("A spot is available");
        assertThat(STUDIO.column("select detail from booking_change where booking_id = ?::uuid", offer))
                .isNotEmpty();

        patch("resources/" + yoga, hours(14));

        assertThat(press(offer).getSubject()).startsWith("Not taking place");
    }
}
