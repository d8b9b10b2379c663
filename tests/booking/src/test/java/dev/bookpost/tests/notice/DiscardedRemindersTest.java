package dev.bookpost.tests.notice;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.bookpost.application.studio.booking.DiscardedReminders;
import dev.bookpost.tests.Browser;
import dev.bookpost.tests.booking.ClockFixture;
import java.io.IOException;
import java.io.InputStream;
import java.util.UUID;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** An operator has discarded Ann's reminder, and left Bo's. */
class DiscardedRemindersTest extends ClockFixture {
    private static final int TUESDAY = 42 + WEEK;

    private final UUID yoga = yoga("'tue': '18:00-19:00'");
    private final String booking = book(ann, yoga, TUESDAY);

    @BeforeEach
    void discard() {
        book(bo, yoga, TUESDAY);
        String id = STUDIO.column(
                        "select id from email_outbox where kind = 'booking-reminder' and recipient = ?", ann.email())
                .getFirst();
        OWNER.post("/api/outbox/" + id + "/discard", "").expect(200);
    }

    @Test
    void saving_the_member_does_not_queue_it_again() {
        OWNER.send("PATCH", "/api/members/" + ann.member().id(), "{'name': 'Anne'}")
                .expect(200);
        assertThat(emails(ann)).doesNotContain("booking-reminder");
    }

    @Test
    void nor_does_editing_the_class_whatever_she_was_emailed_since() {
        String path = "/bookings/" + booking;
        DESK.submit(path + "/resend", "seenUpTo=" + Browser.valueOf("seenUpTo", DESK.page(path)));
        assertThat(emails(ann)).containsExactly("booking-confirmed", "booking-confirmed");
        edit(yoga, "'name': 'Flow'");
        assertThat(emails(ann)).doesNotContain("booking-reminder");
        assertThat(email(bo, "booking-reminder")).contains("Flow");
    }

    @Test
    void a_new_time_gets_a_new_reminder_which_follows_later_edits() {
        ann.submit(choice(yoga, TUESDAY + WEEK) + "&move=" + booking);
        edit(yoga, "'reminderLead': 'PT0S'");
        edit(yoga, "'name': 'Flow', 'reminderLead': 'PT24H'");
        assertThat(email(ann, "booking-reminder")).contains("Flow", "16 March");
    }

    @Test
    void it_stays_discarded_after_its_history_has_expired() {
        expireHistory();
        edit(yoga, "'name': 'Flow'");
        OWNER.send("PATCH", "/api/members/" + ann.member().id(), "{'name': 'Anne'}")
                .expect(200);
        edit(yoga, "'reminderLead': 'PT0S'");
        expireHistory();
        edit(yoga, "'reminderLead': 'PT24H'");

        assertThat(emails(ann)).doesNotContain("booking-reminder");
        assertThat(email(bo, "booking-reminder")).contains("Flow");
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void a_move_while_reminders_are_off_also_ends_the_discard(boolean hasExpired) {
        if (hasExpired) {
            expireHistory();
        }
        edit(yoga, "'reminderLead': 'PT0S'");
        ann.submit(choice(yoga, TUESDAY + WEEK) + "&move=" + booking);
        expireHistory();
        edit(yoga, "'reminderLead': 'PT24H'");

        assertThat(email(ann, "booking-reminder")).contains("16 March");
    }

    /** With two dates, she gets one summary of the move, which is filed under her earlier date. */
    @ParameterizedTest
    @ValueSource(strings = {"DISCARDED", "SENT"})
    void a_reminder_of_the_old_time_does_not_count_after_the_class_has_moved(String state) {
        STUDIO.db.execute(
                "update email_history set state = ?, reason = case when ? then reason end where reference = ?::uuid",
                state,
                state.equals("DISCARDED"),
                booking);
        STUDIO.db.execute("delete from email_outbox where kind = 'booking-confirmed'"); // leaves it as her last email
        book(ann, yoga, TUESDAY - WEEK);
        edit(yoga, "'reminderLead': 'PT0S', 'hours': {'tue': '19:00-20:00'}");
        DESK.submit("/studio/resources/" + yoga + "/moves", "move.TUESDAY+18:00=TUESDAY 19:00");
        assertThat(emails(ann)).endsWith("class-moved");

        new DiscardedReminders(STUDIO.transactions, CLOCK).markAll();
        edit(yoga, "'reminderLead': 'PT24H'");

        assertThat(emails(ann)).endsWith("class-moved", "booking-reminder", "booking-reminder");
    }

    @Test
    void the_upgrade_finds_an_earlier_move_by_its_email() throws IOException {
        edit(yoga, "'reminderLead': 'PT0S'");
        ann.submit(choice(yoga, TUESDAY + WEEK) + "&move=" + booking);

        STUDIO.db.execute("alter table booking_terms drop column moved_after_seq");
        try (InputStream migration = getClass().getResourceAsStream("/db/bookpost/V22__emails_before_a_move.sql")) {
            STUDIO.db.execute(new String(migration.readAllBytes(), UTF_8));
        }
        edit(yoga, "'reminderLead': 'PT24H'");

        assertThat(email(ann, "booking-reminder")).contains("16 March");
    }

    /** The service runs the job every hour. */
    private static void expireHistory() {
        new DiscardedReminders(STUDIO.transactions, CLOCK).markAll();
        STUDIO.db.execute("delete from email_history");
    }
}
