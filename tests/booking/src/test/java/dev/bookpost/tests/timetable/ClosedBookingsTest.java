package dev.bookpost.tests.timetable;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.bookpost.application.studio.timetable.ClosedBookings;
import dev.bookpost.domain.studio.member.Member;
import dev.bookpost.domain.studio.time.Slot;
import dev.bookpost.tests.booking.QueuedEmails;
import dev.bookpost.tests.booking.StudioFixture;
import dev.bookpost.tests.booking.TestStudio;
import dev.bookpost.tests.booking.TestStudio.Person;
import java.util.UUID;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class ClosedBookingsTest extends StudioFixture {
    private final ClosedBookings closed =
            new ClosedBookings(STUDIO.transactions, STUDIO.useCases.approvals().lifecycle(), STUDIO.useCases.clock());
    private final UUID room = STUDIO.resource("'requiresPass': true, 'freeCancelHours': 100");
    private final Person member = STUDIO.member("Holiday");
    private final Member owner = STUDIO.operator.member();

    @BeforeEach
    void closeTwoOfThreeBookedDays() {
        issue(member, "'visits': 3");
        Stream.of(40, 64, 88).forEach(hour -> book(member, room, hour));
        edit(room, """
                'closures': [{'from': '2027-03-02', 'to': '2027-03-02', 'reason': 'Repairs'},
                             {'from': '2027-03-04', 'to': '2027-03-04'}]""");
    }

    @Test
    void they_are_counted_and_cancelled_with_the_reason_of_the_closure() {
        assertThat(closed.count(owner, room, null)).isEqualTo(2);
        assertThat(closed.cancel(owner, room, null, " ")).isEqualTo(2);
        assertThat(closed.cancel(owner, room, null, " ")).isZero();
        assertThat(bookings(member, "status")).containsExactly("CANCELLED", "CONFIRMED", "CANCELLED");
        assertThat(balances(member)).containsExactly("2");
        assertThat(QueuedEmails.of(STUDIO, member, "booking-cancelled")
                        .getFirst()
                        .getPlainText())
                .contains("we had to cancel", "Repairs", "returned to your pass");
    }

    @Test
    void a_period_narrows_them_and_members_have_no_access() {
        Slot thursday = new Slot(TestStudio.at(72), TestStudio.at(96));
        assertThat(closed.count(owner, room, thursday)).isEqualTo(1);
        assertThat(closed.count(owner, null, thursday)).isPositive();
        assertThat(closed.cancel(owner, room, thursday, "Snow")).isEqualTo(1);
        assertThat(email(member, "booking-cancelled")).contains("Snow");
        assertThatThrownBy(() -> closed.count(member.member(), room, null)).hasMessage("forbidden");
        assertThatThrownBy(() -> closed.cancel(member.member(), room, null, null))
                .hasMessage("forbidden");
    }
}
