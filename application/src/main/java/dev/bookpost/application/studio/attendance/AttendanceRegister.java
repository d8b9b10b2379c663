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
import dev.bookpost.domain.studio.booking.BookingDetails;
import dev.bookpost.domain.studio.booking.Resource;
import dev.bookpost.domain.studio.member.Member;
import dev.bookpost.domain.studio.pass.Pass;
import dev.bookpost.domain.studio.refusal.Refusal;
import dev.bookpost.domain.studio.refusal.Refusal.Code;
import dev.bookpost.domain.studio.waitlist.Freed;
import java.time.Clock;
import java.util.Comparator;
import java.util.UUID;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** Lets staff record who came, and excuse those who did not. */
@NullMarked
public record AttendanceRegister(Transactions transactions, BookingLifecycle lifecycle, Clock clock) {
    /** Sets the attendance of a confirmed booking. Null clears it. Someone who was excused and is marked present pays her visit again. */
    public BookingView mark(Member actor, UUID id, @Nullable Attendance attendance) {
        return mark(actor, id, attendance, present -> {});
    }

    /** Sets the attendance, unless the check refuses. It is given the locked booking. */
    public BookingView mark(Member actor, UUID id, @Nullable Attendance attendance, Consumer<Booking> check) {
        return change(actor, id, (locks, booking) -> {
            if (!booking.takesAttendance(clock.instant())) {
                throw Refusal.because(Code.WRONG_STATE, "fault.attendance");
            }
            check.accept(booking);
            if (attendance != Attendance.NO_SHOW) {
                new NoShows(locks.tx(), clock.instant()).checkSeatIsFree(booking, locks.resource(booking.resourceId()));
            }
            BookingDetails marked = booking.details().withAttendance(attendance);
            boolean cameAfterAll = attendance == Attendance.PRESENT && marked.waived();
            return lifecycle.annotate(
                    locks, booking, cameAfterAll ? marked.chargedAgain(passFor(locks, booking)) : marked);
        });
    }

    /** The returned visit may have been used since, so another pass that covers the date can pay instead. */
    private static @Nullable UUID passFor(BookingLocks locks, Booking excused) {
        UUID charged = excused.details().passId();
        if (charged == null) {
            return null;
        }
        Resource resource = locks.resource(excused.resourceId());
        return locks.tx().passes().of(excused.memberId()).stream()
                .filter(pass -> pass.remaining() > 0
                        && !pass.revoked()
                        && (pass.id().equals(charged) || pass.covers(resource, excused.slot())))
                .map(Pass::id)
                .min(Comparator.comparing(id -> !id.equals(charged)))
                .orElseThrow(() -> Refusal.because(Code.WRONG_STATE, "fault.attendance.pass"));
    }
    /** Excuses a no-show or late cancellation. The returned visit can be used right away. */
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
