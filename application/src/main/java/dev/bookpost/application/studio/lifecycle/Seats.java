package dev.bookpost.application.studio.lifecycle;

import dev.bookpost.application.studio.bookingfacts.OwnOverlaps;
import dev.bookpost.application.studio.emails.ExcuseEmail;
import dev.bookpost.application.studio.emails.SeriesEmails;
import dev.bookpost.domain.studio.booking.Booking;
import dev.bookpost.domain.studio.booking.BookingDetails;
import dev.bookpost.domain.studio.booking.BookingState;
import dev.bookpost.domain.studio.booking.Occupancy;
import dev.bookpost.domain.studio.booking.Resource;
import dev.bookpost.domain.studio.changepolicy.BookingTerms;
import dev.bookpost.domain.studio.hours.BookingWindow;
import dev.bookpost.domain.studio.member.Member;
import dev.bookpost.domain.studio.refusal.Refusal.Code;
import dev.bookpost.domain.studio.time.Slot;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.UUID;
import java.util.function.Supplier;
import org.jspecify.annotations.NullMarked;

/**
 * Lets other features check, take and release seats through the lifecycle, under locks they already hold.
 */
@NullMarked
public final class Seats {
    /** A seat that the actor wants for a member. */
    public record SeatRequest(Member actor, UUID memberId, UUID resourceId, Slot slot, BookingWindow window) {}

    private final BookingLocks locks;
    private final BookingLifecycle lifecycle;

    Seats(BookingLocks locks, BookingLifecycle lifecycle) {
        this.locks = locks;
        this.lifecycle = lifecycle;
    }
    /** Returns the first rule that the request breaks. {@code SLOT_TAKEN} means that it breaks no other. It only reads, so it needs no lock. */
    public Optional<Code> objectionTo(SeatRequest request, Occupancy occupancy) {
        return objectionTo(
                request, occupancy, () -> locks.tx().bookings().findAhead(request.memberId(), lifecycle.now()));
    }

    /** Like {@link #objectionTo(SeatRequest, Occupancy)}, with the member's upcoming bookings. */
    public Optional<Code> objectionTo(SeatRequest request, Occupancy occupancy, List<Booking> upcoming) {
        return objectionTo(request, occupancy, () -> upcoming);
    }

    private Optional<Code> objectionTo(SeatRequest request, Occupancy occupancy, Supplier<List<Booking>> upcoming) {
        Resource resource = TimeChecks.asOffered(occupancy.resource(), request.actor(), request.window());
        return new SeatRule(request.window(), lifecycle.now())
                .objectionTo(
                        resource,
                        request.slot(),
                        occupancy,
                        () -> objectionToMember(request, resource, upcoming.get()));
    }

    /** Returns why this member could not take a free seat. */
    private Optional<Code> objectionToMember(SeatRequest request, Resource resource, List<Booking> upcoming) {
        OwnOverlaps ahead = new OwnOverlaps(locks.tx(), upcoming, lifecycle.now());
        return SeatRule.objectionFromUpcoming(
                        ahead, request.memberId(), request.actor().role(), resource, request.slot(), 0)
                .or(() -> lifecycle.objectionTo(locks.tx(), request.memberId(), resource, request.slot()));
    }

    /** Reads what is taken at a time, for checking and then taking one seat. Any change to a booking makes it out of date. */
    public Occupancy occupancy(UUID resourceId, Slot slot) {
        return locks.facts().occupancy(locks.resource(resourceId), slot);
    }

    /** Returns the confirmed state, or a pending one if this actor needs the studio's approval. */
    public BookingState initialState(Member actor, UUID resourceId, Slot slot) {
        return actor.role().runsDesk()
                ? BookingState.confirmed(lifecycle.now())
                : RequestRules.stateFor(locks.resource(resourceId), slot, lifecycle.now());
    }

    /** Books a request that passed {@link #objectionTo}. The caller emails the member. */
    public Booking take(
            SeatRequest request, Occupancy occupancy, String note, BookingState state, BookingDetails details) {
        return lifecycle.apply(
                locks, new BookingEvent.Created(newBooking(request, occupancy, note, state, details), false));
    }

    /** Whether a free seat may go to this request, which must be taken next. It may not if it belongs to someone on a waitlist. */
    public boolean admit(SeatRequest request, Occupancy occupancy) {
        return lifecycle.admit(locks, request, occupancy);
    }

    /** Holds a date of a course until the member confirms her address, and emails her the link. */
    public Booking holdForCourse(SeatRequest request, Occupancy occupancy, String note, BookingState state) {
        Booking booking = newBooking(request, occupancy, note, state, BookingDetails.NONE);
        locks.notes().holdForAddress(booking.id());
        locks.notes().holdForCourse(booking.id());
        return lifecycle.apply(locks, new BookingEvent.Created(booking, true));
    }

    /** Books a request that passed {@link #objectionTo}, and tells the member that it came from the waitlist. */
    public Booking takeFromWaitlist(SeatRequest request, Occupancy occupancy, String note) {
        BookingState state = initialState(request.actor(), request.resourceId(), request.slot());
        return lifecycle.apply(
                locks,
                new BookingEvent.Created(newBooking(request, occupancy, note, state, BookingDetails.NONE), true, true));
    }

    private Booking newBooking(
            SeatRequest request, Occupancy occupancy, String note, BookingState state, BookingDetails details) {
        UUID id = UUID.randomUUID();
        int unit = lifecycle.findUnit(locks, occupancy, request.slot(), id).orElseThrow();
        return new Booking(
                id,
                request.resourceId(),
                unit,
                request.memberId(),
                note,
                request.slot(),
                state,
                0,
                0,
                lifecycle.now(),
                details);
    }
    /** Changes the status of a locked booking and emails the member. */
    public Booking changeStatus(Booking booking, BookingState next) {
        return lifecycle.changeStatus(locks, booking, next);
    }
    /** Changes the status of a locked booking when the caller sends a summary instead. */
    public Booking changeStatusQuietly(Booking booking, BookingState next) {
        return lifecycle.apply(locks, new BookingEvent.StatusChanged(booking, booking.with(next), false));
    }

    /** Excuses a locked booking, which returns its visit. A member who had cancelled it late is emailed. */
    public Booking excuse(Booking booking) {
        if (booking.details().waived()) {
            return booking;
        }
        Booking excused = lifecycle.annotate(locks, booking, booking.details().asWaived());
        if (booking.details().cancelledLate() && !locks.isErased(booking.memberId())) {
            new ExcuseEmail(locks.tx(), lifecycle.now())
                    .send(excused, locks.resource(booking.resourceId()), locks.member(booking.memberId()));
        }
        return excused;
    }

    /** Emails the member about the dates of a series that have all been taken. If they are pending, it asks staff to decide. */
    public void announceSeries(List<Booking> dates) {
        Booking first = dates.getFirst();
        new SeriesEmails(locks.facts())
                .send(dates, locks.resource(first.resourceId()), locks.member(first.memberId()), false);
        if (first.awaitsDecision()) {
            lifecycle.seriesRequested(locks, dates);
        }
    }

    /**
     * Moves a locked booking as the studio, unless the new time is full. The caller checks the schedule and the member's
     * other bookings, and emails the member.
     */
    public Optional<Booking> moveQuietly(Booking booking, Slot slot) {
        Instant now = lifecycle.now();
        OptionalInt unit = lifecycle.findUnit(locks, occupancy(booking.resourceId(), slot), slot, booking.id());
        if (unit.isEmpty()) {
            return Optional.empty();
        }
        Instant holdUntil = booking.state().holdUntil();
        BookingState state = holdUntil == null
                ? BookingState.confirmed(now)
                : BookingState.pending(Collections.min(List.of(holdUntil, slot.start())), now);
        locks.facts().mark(booking.id(), BookingTerms.Mark.MOVED_BY_STUDIO);
        locks.notes().summarizeMove(booking.id());
        return Optional.of(
                lifecycle.apply(locks, new BookingEvent.Moved(booking, booking.movedTo(unit.getAsInt(), slot, state))));
    }

    /** Gives a locked booking a new revision, so that calendars accept the entry in its next email. */
    public Booking revise(Booking booking) {
        return lifecycle.annotate(locks, booking.with(booking.state()), booking.details());
    }

    /** Gives a note to those of the bookings that have none, without an email. Returns all of them, in the same order. */
    public List<Booking> fillNotes(List<Booking> bookings, String note) {
        return bookings.stream()
                .map(booking -> note.isEmpty() || !booking.note().isEmpty()
                        ? booking
                        : annotate(locks.lock(booking).withNote(note)))
                .toList();
    }

    private Booking annotate(Booking locked) {
        return lifecycle.annotate(locks, locked, locked.details());
    }

    /** Saves a locked resource whose closures have changed without affecting a booking. */
    public void saveClosures(Resource resource) {
        locks.save(resource);
    }

    /** Returns the visit of a locked late cancellation, without an email, because a booking is taking its seat back. */
    public void retake(Booking cancelled, UUID bookingId) {
        lifecycle.annotate(locks, cancelled, cancelled.details().asWaived());
        locks.facts().mark(cancelled.id(), BookingTerms.Mark.VISIT_REUSED);
        locks.notes().markRetaken(bookingId);
    }
}
