package dev.bookpost.tests.notice;

import static org.assertj.core.api.Assertions.assertThat;

import dev.bookpost.tests.Browser;
import dev.bookpost.tests.booking.ClockFixture;
import java.util.UUID;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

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
}
