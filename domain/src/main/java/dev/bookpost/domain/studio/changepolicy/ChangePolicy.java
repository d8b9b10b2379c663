package dev.bookpost.domain.studio.changepolicy;

import static java.util.Objects.requireNonNullElse;

import dev.bookpost.domain.studio.booking.Attendance;
import dev.bookpost.domain.studio.booking.BookedSlot;
import dev.bookpost.domain.studio.booking.Booking;
import dev.bookpost.domain.studio.booking.BookingDetails;
import dev.bookpost.domain.studio.booking.BookingState.Status;
import dev.bookpost.domain.studio.booking.Resource;
import dev.bookpost.domain.studio.changepolicy.BookingTerms.Mark;
import dev.bookpost.domain.studio.hours.TimeRules;
import dev.bookpost.domain.studio.refusal.Refusal;
import dev.bookpost.domain.studio.refusal.Refusal.Code;
import dev.bookpost.domain.studio.time.Slot;
import java.time.Instant;
import org.jspecify.annotations.NullMarked;

/**
 * Decides what a change to a booking costs its member. The deadline is the most lenient one that the booking has had,
 * and a change by the studio never costs a visit.
 */
@NullMarked
public record ChangePolicy(Booking booking, Resource resource, BookingTerms terms) {

    /** Returns the last moment at which the member can cancel or move the booking for free. */
    public Instant freeUntil() {
        return isChangedByStudio() ? booking.slot().start() : asBooked().freeCancelUntil(booking);
    }

    /** Returns the deadline that the booking gets if the member moves it in time. */
    public Instant freeUntilAt(Slot slot) {
        return asBooked().freeCancelUntil(slot);
    }

    /** Whether cancelling or moving the booking at the member's wish is late, and so uses up the visit. */
    public boolean isLate(Instant now) {
        return !isChangedByStudio() && (terms.has(Mark.RETAKEN) || asBooked().isLateToChange(booking, now));
    }

    /** Whether the studio moved the booking, closed its time or took that time off the schedule. */
    public boolean isChangedByStudio() {
        TimeRules rules = resource.rules();
        return terms.has(Mark.MOVED_BY_STUDIO)
                || resource.archived()
                || rules.isClosed(booking.slot())
                || !rules.isScheduled(booking.slot());
    }

    private Resource asBooked() {
        int current = resource.freeCancelHours();
        return resource.withFreeCancelHours(Math.min(current, requireNonNullElse(terms.freeCancelHours(), current)));
    }

    /** A member who was marked present has had the visit, and cannot get it back by cancelling or moving. */
    public static boolean isAttended(Booking booking) {
        return booking.details().attendance() == Attendance.PRESENT;
    }

    public static void refuseIfAttended(Booking booking) {
        if (isAttended(booking)) {
            throw Refusal.because(Code.WRONG_STATE, "fault.attended");
        }
    }

    /**
     * Whether its time is called off, which excuses the booking now. A confirmed booking waits until its start, because
     * the time can still be reopened. One that had ended by {@code closedSince} is left alone, because it may have taken
     * place before the closure was added. So is one that had begun by then, if only the timetable has changed.
     * A booking without a pass has no visit to return, but it is excused too, because nothing else records that it was called off.
     *
     * @param closedSince since when the resource is known to have had its closures
     */
    public static boolean isExcusedByClosure(Booking booking, Resource resource, Instant closedSince, Instant now) {
        BookingDetails details = booking.details();
        return (details.cancelledLate() || isConfirmedAndBegun(booking, now))
                && !details.waived()
                && !isAttended(booking)
                && booking.slot().end().isAfter(closedSince)
                && resource.isCalledOff(booking.slot(), closedSince);
    }

    private static boolean isConfirmedAndBegun(Booking booking, Instant now) {
        return booking.state().status() == Status.CONFIRMED
                && !booking.slot().start().isAfter(now);
    }

    /** Whether the booking's time does not take place. {@link BookedSlot#isCalledOff} has the rule. */
    public static boolean isCalledOff(Booking booking, Resource resource, Instant now) {
        return BookedSlot.of(booking).isCalledOff(resource, now);
    }

    /** Returns a booked time with the length that its class has now, if the class still starts then. */
    public static Slot currentTime(Resource resource, Slot booked) {
        Slot session = resource.sessionAt(booked.start());
        boolean resized = resource.isClass()
                && !session.equals(booked)
                && !resource.ownRules().isScheduled(booked)
                && resource.hasSessionAt(booked.start());
        return resized ? session : booked;
    }
}
