package dev.bookpost.tests.notice;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.bookpost.domain.studio.booking.BookingRepository.Filter;
import dev.bookpost.tests.booking.QueuedEmails;
import dev.bookpost.tests.booking.TestStudio;
import dev.bookpost.tests.booking.TestStudio.Person;
import java.io.IOException;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** When a change is announced, to whom, and what its email and the call list say. */
@Tag("slow")
class AnnouncementsTest extends UntoldFixture {
    @ParameterizedTest
    @CsvSource(
            quoteCharacter = '"',
            value = {
                "'room': 'B','room': 'C'",
                "'room': 'B','teacher': 'Kim'",
                "'lengths': [90],'lengths': [45]",
                "'room': 'B','archived': true"
            })
    void a_second_change_gets_its_own_ten_minutes(String first, String second) {
        edit(first);
        runJob(120);
        edit(second);
        runJob(110, 101);
        assertThat(news()).isEmpty();
        runJob(100);
        assertThat(news()).hasSize(1);
    }

    @ParameterizedTest
    @CsvSource({
        "room,B,C,''",
        "teacher,Kim,Lee,''",
        "timeZone,Europe/Berlin,Asia/Seoul,UTC",
        "timeZone,Asia/Seoul,Asia/Dubai,UTC"
    })
    void a_detail_that_is_changed_back_is_no_news(String field, String second, String third, String original) {
        minutesBefore(120);
        for (String value : List.of(second, third, original)) {
            edit("'%s': '%s'".formatted(field, value));
            runJob(120);
        }
        runJob(100, 80);
        assertThat(news()).isEmpty();
        assertThat(toCall()).isEmpty();
        assertThat(OWNER.page(settings)).doesNotContain("Email the new details");
    }

    @ParameterizedTest
    @ValueSource(strings = {"reminder", "move", "announcement"})
    void changing_back_is_news_once_an_email_has_named_the_other_room(String email) {
        edit("'room': 'B'");
        minutesBefore(1500);
        switch (email) {
            case "reminder" -> minutesBefore(1439);
            case "move" ->
                member.client()
                        .post("/api/bookings/" + booking + "/reschedule", TestStudio.times(41, 42))
                        .expect(200);
            default -> OWNER.submit(settings + "/details", "send=1");
        }
        edit("'room': ''");
        assertThat(OWNER.page(settings)).contains("1 member booked before");
    }

    @Test
    void a_move_ends_the_news_of_a_time_zone() {
        edit("'timeZone': 'Asia/Dubai'");
        OWNER.submit(settings + "/moves", "move.TUESDAY+20:00=TUESDAY 16:00");
        runJob(600, 590);
        assertThat(emails("booking-changed")).hasSize(1);
        assertThat(news()).isEmpty();
    }

    @Test
    void a_first_address_or_a_translation_is_no_news() {
        setAddress("'en': '5 River Road'");
        setAddress("'en': '5 River Road', 'ko': '강변로 5'");
        runJob(120, 110);
        assertThat(news()).isEmpty();
    }

    @Test
    void a_corrected_address_gets_its_own_ten_minutes_and_updates_the_calendar() throws IOException {
        setAddress("'en': '1 Hill Street'");
        setAddress("'en': '5 River Raod'");
        runJob(120);
        setAddress("'en': '5 River Road'");
        runJob(110);
        assertThat(news()).isEmpty();
        runJob(100);
        assertThat(QueuedEmails.of(STUDIO, member, "details-changed")
                        .getFirst()
                        .getAttachments()
                        .getFirst()
                        .readAllData())
                .contains("LOCATION:5 River Road", "SEQUENCE:1");
    }

    private void bookWalkIn(String name, UUID resource, int hour) {
        String id =
                OWNER.client().post("/api/members", "{'name': '" + name + "'}").text("id");
        OWNER.client()
                .post(
                        "/api/bookings",
                        TestStudio.request(resource, hour, hour + 1).replace("}", ", 'memberId': '" + id + "'}"))
                .expect(201);
    }

    @Test
    void the_offer_names_only_the_unreachable_members_whom_it_concerns() {
        bookWalkIn("Other class", STUDIO.resource("'capacity': 2"), 40);
        bookWalkIn("Closed date", group, 40);
        bookWalkIn("Affected child", group, 208);
        edit("'room': 'B', " + CLOSED);
        bookWalkIn("Booked later", group, 208);
        assertThat(List.of("/studio/resources", settings))
                .allSatisfy(path -> assertThat(OWNER.page(path))
                        .contains("Affected child")
                        .doesNotContain("Other class", "Closed date", "Booked later"));
    }

    @Test
    void an_error_for_one_member_does_not_keep_the_others_untold() {
        UUID other = STUDIO.resource("'capacity': 2");
        Person failing = STUDIO.member("Failing");
        failing.book(other, 39, 40).expect(201);
        failing.book(group, 40, 41).expect(201);
        setAddress("'en': '1 Hill Street'");
        setAddress("'en': '5 River Road'");
        STUDIO.db.execute("alter table member_call add constraint failing check (member_id <> '%s')"
                .formatted(failing.member().id()));
        try {
            runJob(120, 110);
        } finally {
            STUDIO.db.execute("alter table member_call drop constraint failing");
        }
        assertThat(news()).hasSize(1);
        runJob(109);
        assertThat(QueuedEmails.of(STUDIO, failing, "details-changed")).hasSize(2);
    }

    @Test
    void a_failed_change_of_length_is_emailed_at_once_and_agrees_with_the_booking() {
        member.book(STUDIO.resource("'capacity': 1"), 41, 42).expect(201);
        edit("'lengths': [90]");
        assertThat(OWNER.submit(settings + "/moves", "move.TUESDAY+16:00=TUESDAY 16:00"))
                .contains("overlaps another booking")
                .doesNotContain("is full");
        assertThat(news()).hasSize(1);
        assertThat(List.of(emails("details-changed").getFirst(), member.page("/bookings/" + booking)))
                .allSatisfy(text -> assertThat(text).contains("16:00 – 17:00", "now runs 16:00 – 17:30"));
    }

    @Test
    void a_new_length_is_not_called_an_old_time() {
        edit("'lengths': [90]");
        assertThat(OWNER.page(settings)).contains("its old length").doesNotContain("old time");
    }

    @Test
    void the_settings_say_once_what_happens_without_a_decision() {
        member.book(group, 41, 42).expect(201);
        edit("'room': 'B', 'hours': {'tue': '17:00-19:00'}");
        assertThat(OWNER.page(settings)).containsOnlyOnce("If you don’t decide");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '"',
            value = {
                "'hours': {'tue': '18:00-20:00'}|holding a spot for you on Tuesday 2 March, 18:00",
                "'closures': [{'from': '2027-03-02', 'to': '2027-03-02', 'reason': 'Burst pipe'}]|Reason: Burst pipe"
            })
    void a_called_off_session_names_the_held_seat_or_the_reason(String change, String text) {
        edit(change);
        runJob(120, 110);
        assertThat(emails("details-changed")).singleElement().asString().contains(text);
    }

    @Test
    void a_call_says_what_became_of_its_email() {
        edit(CLOSED);
        runJob(120);
        assertThat(OWNER.page("/studio/day")).contains("Not emailed yet");
        runJob(5);
        assertThat(OWNER.page("/studio/day")).contains("Email still queued");
        STUDIO.db.execute("update email_outbox set dead = true, reason = 'REFUSED'");
        assertThat(OWNER.page("/studio/day")).contains("Email failed");
    }

    @Test
    void a_dead_move_email_that_names_an_outdated_room_stays_a_call() {
        member.book(group, 208, 209).expect(201);
        edit("'hours': {'tue': '18:00-20:00'}");
        OWNER.submit(settings + "/moves", "move.TUESDAY+16:00=TUESDAY 18:00");
        UUID dead = UUID.fromString(STUDIO.column(
                        "update email_outbox set dead = true, reason = 'REFUSED', expires_at = null where kind = 'class-moved' returning id")
                .getFirst());
        edit("'room': 'B'");
        OWNER.submit(settings + "/details", "send=1");
        assertThatThrownBy(() -> STUDIO.useCases.mails().requeue(OWNER.member(), dead, false))
                .hasMessage("wrong-state");
        assertThat(toCall()).containsExactly("MOVED", "MOVED");
    }

    @Test
    void a_long_call_shows_the_most_urgent_changes_first_and_the_rest_after_a_tick() {
        STUDIO.db.execute("""
                insert into member_call (resource_id, member_id, topic, starts_at, ends_at, failed)
                select resource_id, member_id, case when i < 0 then 'DECLINED' else 'CANCELLED' end,
                       starts_at + i * interval '50 h', ends_at + i * interval '50 h', true
                from booking, generate_series(-5, 60) i""");
        assertThat(toCall()).hasSize(60).containsOnly("CANCELLED");
        tick(shownEntries());
        assertThat(toCall()).hasSize(5).containsOnly("DECLINED");
    }

    @Test
    void calls_that_no_longer_apply_do_not_use_up_the_limit() {
        bookWalkIn("Reopened", group, 40);
        bookWalkIn("Still closed", group, 41);
        edit(CLOSED);
        runJob(120, 60, 50);
        edit("'closures': [{'from': '2027-03-02T17:00', 'to': '2027-03-02'}]");
        minutesBefore(1500);
        assertThat(calls.open(OWNER.member(), new Filter(null, null, null, null, null), 1))
                .extracting(call -> call.member().name())
                .containsExactly("Still closed");
    }

    @ParameterizedTest
    @CsvSource({"02T00:00,02T15:00,00:00 – 15:00", "02T15:00,03T00:00,15:00 – 24:00", "02T09:00,02T15:00,09:00 – 15:00"
    })
    void a_closure_within_one_day_shows_both_times(String from, String to, String text) {
        edit("'closures': [{'from': '2027-03-%s', 'to': '2027-03-%s'}]".formatted(from, to));
        assertThat(OWNER.page(settings)).contains("Tuesday 2 March 2027, " + text);
    }
}
