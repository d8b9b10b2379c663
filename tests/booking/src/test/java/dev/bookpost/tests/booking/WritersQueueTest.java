package dev.bookpost.tests.booking;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.bookpost.application.studio.attendance.AttendanceRegister;
import dev.bookpost.application.studio.booking.Approvals;
import dev.bookpost.application.studio.booking.Bookings;
import dev.bookpost.application.studio.booking.Reminders;
import dev.bookpost.domain.studio.Transaction;
import dev.bookpost.domain.studio.Transactions;
import dev.bookpost.domain.studio.member.Member;
import dev.bookpost.domain.studio.refusal.Refusal;
import dev.bookpost.domain.studio.time.Slot;
import java.time.Clock;
import java.util.UUID;
import java.util.concurrent.Semaphore;
import java.util.function.Function;
import org.junit.jupiter.api.Test;

/** What requests are told when the queue of writers is full. */
class WritersQueueTest extends StudioFixture {
    private final Clock clock = new MovableClock();
    private final Reminders reminders = new Reminders(clock);
    private final Member owner = STUDIO.operator.member();
    private final UUID room = STUDIO.resource("'capacity': 1");
    private final UUID booking = UUID.fromString(book(STUDIO.member("Ann"), room, 40));

    @Test
    void a_taken_time_is_refused_without_alternatives() {
        Bookings bookings = new Bookings(fullAfter(1), STUDIO.useCases.approvals(), reminders, clock);
        Slot slot = new Slot(TestStudio.at(40), TestStudio.at(41));
        assertThatThrownBy(() -> bookings.book(owner, new Bookings.Wish(room, owner.id(), slot, "", null, true)))
                .hasMessage("slot-taken")
                .isInstanceOfSatisfying(
                        Refusal.class,
                        refusal -> assertThat(refusal.alternatives()).isEmpty());
    }

    @Test
    void an_approval_is_a_writer() {
        Approvals approvals = new Approvals(
                fullAfter(0),
                reminders,
                null,
                false,
                clock,
                STUDIO.useCases.approvals().lifecycle());
        assertThatThrownBy(() -> approvals.approve(owner, booking, null)).hasMessage("unavailable");
    }

    @Test
    void a_change_of_attendance_is_a_writer() {
        AttendanceRegister register =
                new AttendanceRegister(fullAfter(0), STUDIO.useCases.approvals().lifecycle(), clock);
        assertThatThrownBy(() -> register.waive(owner, booking)).hasMessage("unavailable");
    }

    private static Transactions fullAfter(int writers) {
        Semaphore places = new Semaphore(writers);
        return new Transactions() {
            @Override
            public <R> R call(Function<Transaction, R> work) {
                return STUDIO.transactions.call(work);
            }

            @Override
            public <R> R callAsWriter(Function<Transaction, R> work) {
                if (!places.tryAcquire()) {
                    throw new Refusal(Refusal.Code.UNAVAILABLE);
                }
                return call(work);
            }
        };
    }
}
