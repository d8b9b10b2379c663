package dev.bookpost.tests.series;

import static org.assertj.core.api.Assertions.assertThat;

import dev.bookpost.application.studio.desk.PendingRequests;
import dev.bookpost.domain.studio.member.Role;
import dev.bookpost.domain.studio.text.Texts;
import dev.bookpost.tests.booking.QueuedEmails;
import dev.bookpost.tests.booking.StudioFixture;
import dev.bookpost.tests.booking.TestStudio.Person;
import java.util.List;
import java.util.Locale;
import java.util.UUID;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class SeriesRequestTest extends StudioFixture {
    private final UUID room = STUDIO.resource("'approval': 'manual'");
    private final Person member = STUDIO.member("Regular");
    private final Person staff = STUDIO.person("Approver", Role.FRONT_DESK);
    private List<String> dates = List.of();

    @BeforeEach
    void requestFourWeeks() {
        STUDIO.useCases.subscriptions().replace(staff.member(), List.of("APPROVAL_REQUESTS"));
        member.client().post("/api/series", request(room, 40, "'weeks': 4")).expect(201);
        STUDIO.useCases.subscriptions().replace(staff.member(), List.of());
        dates = bookings(member, "id");
    }

    @Test
    void staff_get_one_email_and_decide_once() {
        assertThat(emails(staff)).containsExactly("booking-to-approve");
        assertThat(email(staff, "booking-to-approve")).contains("4 dates", "Tuesday 23 March", dates.getFirst());
        assertThat(staff.page("/bookings/" + dates.getFirst())).contains("4 dates");
        act(staff, dates.getFirst(), "approve").expect(200);
        assertThat(bookings(member, "status")).containsOnly("CONFIRMED");
        assertThat(emails(staff)).isEmpty();
        assertThat(reminders(member)).isEqualTo(4);
        act(member, dates.getFirst(), "cancel-following").expect(200);
        assertThat(emails(member)).containsExactly("series-requested", "series-booked", "series-cancelled");
    }

    @Test
    void a_rejection_is_one_email_with_the_reason() {
        OWNER.post("/api/bookings/" + dates.get(2) + "/reject", "{'reason': 'Fully staffed'}")
                .expect(200);
        assertThat(bookings(member, "status")).containsOnly("FAILED");
        assertThat(emails(member)).containsExactly("series-requested", "series-failed");
        assertThat(email(member, "series-failed")).contains("Fully staffed", "Tuesday 23 March");
        assertThat(STUDIO.column(
                        "select version from email_outbox where kind like 'series-%' and recipient = ? order by seq",
                        member.email()))
                .as("only the kind that version 0.3 does not know is kept from it")
                .containsExactly("2", "3");
    }

    @Test
    void an_unanswered_request_expires_with_one_email() {
        STUDIO.db.execute("update booking set hold_until = created_at where resource_id = ?", room);
        STUDIO.transactions.run(STUDIO.useCases.approvals()::expireHolds);
        assertThat(bookings(member, "status")).containsOnly("FAILED");
        assertThat(emails(member)).containsExactly("series-requested", "series-failed");
        assertThat(email(member, "series-failed")).contains("expired");
    }

    @Test
    void a_date_that_the_member_moved_is_a_request_of_its_own() {
        move(member, dates.get(1), 41 + WEEK).expect(200);
        assertThat(STUDIO.useCases
                        .pendingRequests()
                        .first(STUDIO.operator.member(), Integer.MAX_VALUE, new Texts(Locale.ENGLISH)))
                .map(PendingRequests.Request::visit)
                .filteredOn(visit -> visit.member().id().equals(member.member().id()))
                .extracting(visit -> visit.booking().id().toString())
                .isEqualTo(dates.subList(0, 2));
        act(staff, dates.getFirst(), "approve").expect(200);
        assertThat(bookings(member, "status")).containsExactly("CONFIRMED", "PENDING", "CONFIRMED", "CONFIRMED");
        act(staff, dates.get(1), "approve").expect(200);
        act(member, dates.getFirst(), "cancel-following").expect(200);
        assertThat(QueuedEmails.of(STUDIO, member, "booking-cancelled"))
                .singleElement()
                .satisfies(email -> assertThat(email.getCalendarText()).contains("METHOD:CANCEL", dates.get(1)));
    }
}
