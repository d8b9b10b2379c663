package dev.bookpost.application.studio.attendance;

import dev.bookpost.application.studio.access.Access;
import dev.bookpost.application.studio.availability.NoShows;
import dev.bookpost.application.studio.booking.Bookings;
import dev.bookpost.application.studio.bookingfacts.BookingView;
import dev.bookpost.application.studio.lifecycle.BookingLifecycle;
import dev.bookpost.application.studio.lifecycle.BookingLocks;
import dev.bookpost.domain.studio.Transactions;
import dev.bookpost.domain.studio.booking.Attendance;
import dev.bookpost.domain.studio.booking.Booking;
import dev.bookpost.domain.studio.member.Member;
import dev.bookpost.domain.studio.refusal.Refusal;
import dev.bookpost.domain.studio.refusal.Refusal.Code;
import dev.bookpost.domain.studio.waitlist.Freed;
import java.time.Clock;
import java.util.UUID;
import java.util.function.BiFunction;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** Lets staff record who came, and excuse those who did not. */
@NullMarked
public record AttendanceRegister(Transactions transactions, BookingLifecycle lifecycle, Clock clock) {
    /** Sets the attendance of a confirmed booking. Null clears it. */
    public BookingView mark(Member actor, UUID id, @Nullable Attendance attendance) {
        return change(actor, id, (locks, booking) -> {
            if (!booking.takesAttendance(clock.instant())) {
                throw Refusal.because(Code.WRONG_STATE, "fault.attendance");
            }
            if (attendance != Attendance.NO_SHOW) {
                new NoShows(locks.tx(), clock.instant()).checkSeatIsFree(booking, locks.resource(booking.resourceId()));
            }
            return lifecycle.annotate(locks, booking, booking.details().withAttendance(attendance));
        });
    }
    /** Excuses a no-show or late cancellation. This is final, because the returned visit can be used right away. */
    public BookingView waive(Member actor, UUID id) {
        return change(actor, id, (locks, booking) -> {
            if (!booking.details().canBeWaived() && !booking.details().waived()) {
                throw Refusal.because(Code.WRONG_STATE, "fault.waive");
            }
            return locks.seats().excuse(booking);
        });
    }

    private BookingView change(Member actor, UUID id, BiFunction<BookingLocks, Booking, Booking> change) {
        Access.toRunDesk(actor);
        return lifecycle.changeInPlace(
                transactions,
                tx -> Bookings.visible(tx, actor, id),
                (tx, found) -> Freed.NOTHING,
                (locks, booking) -> locks.view(change.apply(locks, booking)));
    }
}
