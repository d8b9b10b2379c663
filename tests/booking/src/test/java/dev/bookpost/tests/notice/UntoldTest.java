package dev.bookpost.tests.notice;

import static org.assertj.core.api.Assertions.assertThat;

import dev.bookpost.application.studio.changeemails.Untold;
import dev.bookpost.domain.studio.booking.BookingRepository.Filter;
import dev.bookpost.tests.Browser;
import dev.bookpost.tests.booking.QueuedEmails;
import dev.bookpost.tests.booking.TestStudio;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Members hear of every change before their session, also if staff decide nothing or the email is stuck. */
@Tag("slow")
class UntoldTest extends UntoldFixture {
    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '"',
            value = {
                "'hours': {'thu': '16:00-17:00'}|Not taking place",
                CLOSED + "|Not taking place",
                "'archived': true|Not taking place",
                "'lengths': [90]|New class length",
                "'locations': {'en': 'Annex'}|New location",
                "'teacher': 'Kim'|New teacher",
                "'timeZone': 'Europe/Berlin'|New local time"
            })
    void an_undecided_change_is_listed_for_ten_minutes_and_then_emailed_once(String change, String title) {
        minutesBefore(120);
        edit(change);
        assertThat(toCall()).hasSize(1);
        assertThat(OWNER.page("/studio/day")).contains("1 person to call");
        runJob(120, 111);
        assertThat(news()).isEmpty();

        runJob(110, 90, 70);
        assertThat(news()).containsExactly(title);
        minutesBefore(0);
        assertThat(toCall()).as("queued is not told").hasSize(1);
        STUDIO.db.execute("delete from email_outbox");
        assertThat(toCall()).isEmpty();
        assertThat(STUDIO.column("select topic from member_call"))
                .as("what release 0.5 reads")
                .isSubsetOf("NOT_MOVED", "DETAILS");
    }

    @Test
    void an_early_change_is_emailed_a_day_ahead_and_so_is_its_reversal() {
        edit(CLOSED);
        runJob(1500, 1449, 1440);
        assertThat(news()).isEmpty();
        assertThat(toCall()).isEmpty();

        runJob(1439);
        edit("'closures': []");
        runJob(1430, 1420);
        assertThat(news()).containsExactly("Not taking place", "Taking place after all");
    }

    @Test
    void a_mistake_that_is_undone_in_time_sends_nothing_and_the_next_change_gets_its_own_ten_minutes() {
        edit(CLOSED);
        runJob(120);
        edit("'closures': []");
        runJob(115);
        assertThat(toCall()).isEmpty();

        edit(CLOSED);
        runJob(100);
        assertThat(news()).isEmpty();
    }

    @Test
    void a_tick_covers_only_the_news_that_staff_saw() {
        minutesBefore(120);
        edit("'locations': {'en': 'Annex'}");
        String outdated = shownEntries();
        edit(CLOSED);
        tick(outdated);
        assertThat(toCall()).containsExactly("CALLED_OFF");

        tick(shownEntries());
        runJob(120, 110);
        assertThat(toCall()).isEmpty();
        assertThat(news()).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "log = jsonb_build_array(jsonb_build_object('at', now(), 'code', 451, 'text', 'later'))",
                "enqueued_at = now() - interval '2 minutes'"
            })
    void a_delayed_cancellation_is_listed_with_a_banner_once_the_session_is_near(String delay) {
        cancel();
        STUDIO.db.execute("update email_outbox set " + delay);
        assertThat(toCall()).isEmpty();

        minutesBefore(120);
        assertThat(toCall()).containsExactly("CANCELLED");
        assertThat(calls.isAnyDelayed(OWNER.member())).isTrue();
        tick(shownEntries());
        assertThat(toCall()).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"'locations': {'en': '%s'}", "'teacher': '%s'", "'timeZone': 'Europe/%s'"})
    void a_tick_does_not_cover_a_second_change_of_the_same_detail(String change) {
        edit("'hours': {'tue': '12:00-22:00'}");
        minutesBefore(120);
        edit(change.formatted("Paris"));
        String outdated = shownEntries();
        edit(change.formatted("Sofia"));

        tick(outdated);
        assertThat(toCall()).hasSize(1);
        tick(shownEntries());
        assertThat(toCall()).isEmpty();
    }

    @Test
    void bookings_are_not_loaded_again_once_their_new_details_are_announced() {
        edit("'locations': {'en': 'Annex'}");
        OWNER.submit(settings + "/details", "send=1");

        List<Untold.News> loaded = STUDIO.transactions.call(
                tx -> new Untold(tx, CLOCK.now).compare(new Filter(null, group, null, null, null)));
        assertThat(loaded).isEmpty();
    }

    @Test
    void booking_the_same_time_again_ends_the_call() {
        cancel();
        STUDIO.db.execute("update email_outbox set dead = true, reason = 'REFUSED'");
        assertThat(toCall()).containsExactly("CANCELLED");

        member.book(group, 40, 41).expect(201);
        assertThat(toCall()).isEmpty();
    }

    @Test
    void two_new_rooms_are_sent_in_order_and_dated() {
        for (int minutes : List.of(120, 60)) {
            minutesBefore(minutes);
            edit("'locations': {'en': 'Hall " + minutes + "'}");
            OWNER.submit(settings + "/details", "send=1");
        }

        assertThat(STUDIO.column(
                        "select distinct group_key from email_outbox where kind = 'details-changed' and recipient = ?",
                        member.email()))
                .singleElement()
                .isNotNull();
        assertThat(String.join("", emails("details-changed")))
                .containsSubsequence("Hall 120", "14:00:00", "Hall 60", "15:00:00");
    }

    @Test
    void a_new_address_is_offered_as_an_email() {
        setAddress("'en': '1 Hill Street'");
        setAddress("'en': '5 River Road'");
        assertThat(OWNER.page("/studio/resources")).contains("Email the new details");
        member.submit("/studio/details", "send=1");
        assertThat(news()).isEmpty();

        assertThat(OWNER.submit("/studio/details", "send=1")).doesNotContain("Email the new details");
        assertThat(emails("details-changed")).singleElement().asString().contains("Location: 5 River Road");
    }

    @Test
    void staff_can_withhold_new_details() {
        edit("'locations': {'en': 'Annex'}");
        OWNER.submit(settings + "/details");
        runJob(120, 110);

        assertThat(news()).isEmpty();
    }

    @Test
    void details_that_the_previous_release_left_unannounced_reach_each_member_once() {
        member.book(group, 208, 209).expect(201);
        STUDIO.member("Next week").book(group, 208, 209).expect(201);
        STUDIO.db.execute("insert into resource_revision values (?, 1, ?::timestamptz)", group, CLOCK.now.toString());
        runJob(120, 110);

        assertThat(news()).containsExactly("New location or teacher");
        assertThat(OWNER.page(settings)).contains("1 member booked before");
    }

    @Test
    void a_request_to_move_names_the_time_that_was_given_up() {
        String released = "earlier booking for Tuesday 2 March, 16:00";
        edit("'approval': 'manual', 'holdTime': 'PT1H'");
        member.client()
                .post("/api/bookings/" + booking + "/reschedule", TestStudio.times(41, 42))
                .expect(200);
        assertThat(OWNER.page("/studio/day")).contains(released);

        minutesBefore(120);
        STUDIO.transactions.run(STUDIO.useCases.approvals()::expireHolds);
        assertThat(emails("booking-failed")).singleElement().asString().contains(released);
        assertThat(member.page("/bookings/" + booking)).contains(released);
    }

    @Test
    void a_private_lesson_outside_the_new_hours_still_takes_place() {
        edit("'capacity': 1, 'hours': {'thu': '16:00-17:00'}");

        assertThat(List.of("/studio/day?day=2027-03-02", "/studio/week", settings))
                .allSatisfy(path -> assertThat(OWNER.page(path))
                        .contains("still take")
                        .doesNotContain("Move or cancel", "to move or cancel"));
        assertThat(emails("booking-reminder")).hasSize(1);
    }

    @ParameterizedTest
    @CsvSource({
        "false,from=2027-03-02,closes the waitlist",
        "true,from=2027-03-02,closes the waitlist",
        "false,archived=true,closes the waitlist",
        "false,timeZone=Europe/Berlin,changes the local time",
        "false,locations.en=meet.example/abc,Anyone can see it"
    })
    void an_edit_with_side_effects_is_saved_only_after_a_warning(boolean wholeStudio, String change, String warning) {
        member.book(group, 40, 41).expect(201);
        STUDIO.member("Waiting")
                .client()
                .post("/api/waitlist", TestStudio.request(group, 40, 41))
                .expect(201);
        String path = wholeStudio ? "/studio/resources" : settings;
        String seen = Browser.valueOf("seen", OWNER.page(path));
        String fields = "names.en=Yoga&capacity=2&lengths=60&hours.tue=16:00-18:00&seen=" + seen + "&" + change;

        String page = OWNER.submit(path, fields.split("&"));
        assertThat(page).contains(warning);
        assertThat(Browser.valueOf("seen", OWNER.page(path))).isEqualTo(seen);

        OWNER.submit(path, (fields + "&accepted=" + Browser.valueOf("accepted", page)).split("&"));
        assertThat(Browser.valueOf("seen", OWNER.page(path))).isNotEqualTo(seen);
    }

    @Test
    void a_cancellation_gives_its_reason_above_the_button() {
        cancel();

        assertThat(QueuedEmails.of(STUDIO, member, "booking-cancelled")
                        .getFirst()
                        .getHTMLText())
                .containsSubsequence("Burst pipe", "<a href");
    }

    @Test
    void week_tells_a_full_class_from_an_open_request() {
        member.book(group, 40, 41).expect(201);
        assertThat(OWNER.page("/studio/week")).doesNotContain("lesson wait");

        member.book(STUDIO.resource("'approval': 'manual'"), 42, 43).expect(201);
        assertThat(OWNER.page("/studio/week")).contains("lesson wait", "Regular · Not confirmed yet");
    }

    @ParameterizedTest
    @ValueSource(strings = {"UTC", "Europe/Berlin"})
    void a_confirmation_names_each_time_zone_once(String zone) {
        member.client()
                .send("PATCH", "/api/members/me", "{'timeZone': '" + zone + "'}")
                .expect(200);
        member.book(group, 41, 42).expect(201);
        assertThat(emails("booking-confirmed").getLast())
                .containsOnlyOnce("UTC")
                .containsOnlyOnce(zone.replace("Europe/", ""))
                .containsPattern("(?m)until Tuesday 2 March, 17:00$");
    }
}
