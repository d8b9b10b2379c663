package dev.bookpost.application.studio.series;

import dev.bookpost.application.studio.access.Access;
import dev.bookpost.application.studio.booking.Approvals;
import dev.bookpost.application.studio.booking.Bookings;
import dev.bookpost.application.studio.bookingfacts.Course;
import dev.bookpost.application.studio.bookingfacts.OwnCourse;
import dev.bookpost.application.studio.course.CourseDates;
import dev.bookpost.application.studio.course.CourseDates.Status;
import dev.bookpost.application.studio.course.CourseSeats;
import dev.bookpost.application.studio.lifecycle.BookingLocks;
import dev.bookpost.domain.studio.Transactions;
import dev.bookpost.domain.studio.booking.Booking;
import dev.bookpost.domain.studio.booking.Resource;
import dev.bookpost.domain.studio.changepolicy.BookingTerms;
import dev.bookpost.domain.studio.member.Member;
import dev.bookpost.domain.studio.refusal.Refusal;
import dev.bookpost.domain.studio.refusal.Refusal.Code;
import dev.bookpost.domain.studio.time.Slot;
import java.time.Clock;
import java.time.Instant;
import java.time.LocalDate;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import org.jspecify.annotations.NullMarked;

/** Shows and books the dates of a course. {@link WeeklySeries#cancelFrom} leaves one. */
@NullMarked
public record Courses(Transactions transactions, Approvals approvals, Clock clock) {
    /** Tells which of the upcoming dates with this session's weekly time a visitor can book. It takes no locks. */
    public CourseDates dates(Course course, Slot session, Optional<Member> visitor) {
        Instant now = clock.instant();
        return transactions.call(
                tx -> CourseDates.read(tx, course.resource(), course.upcomingLike(session, now), visitor, now));
    }

    /** Returns the next date that a visitor lacks at each other weekly time of a course. */
    public List<Slot> otherTimes(Course course, Slot session, Optional<Member> visitor) {
        Instant now = clock.instant();
        List<Slot> all = course.otherTimes(session, now, date -> false);
        if (all.isEmpty() || visitor.isEmpty()) {
            return all;
        }
        OwnCourse own = transactions.call(
                tx -> OwnCourse.read(tx, course.resource(), visitor.get().id(), now));
        return course.otherTimes(session, now, own::has);
    }

    /** Returns the course of a booking's member, if the booking is in one. The caller has checked that its user may see the booking. */
    public Optional<OwnCourse> own(Booking booking, Resource resource) {
        return resource.isCourse()
                ? Optional.of(
                        transactions.call(tx -> OwnCourse.read(tx, resource, booking.memberId(), clock.instant())))
                : Optional.empty();
    }

    /** Returns the starts that rescheduling a booking must not offer, because its member has those dates of the course. */
    public Set<Instant> startsNotToOffer(Booking moving, Resource resource) {
        Instant now = clock.instant();
        return resource.isCourse()
                ? transactions.call(tx ->
                        OwnCourse.read(tx, resource, moving.memberId(), now).startsBesidesSeatOf(tx, moving, now))
                : Set.of();
    }

    /**
     * Books exactly these dates of a weekly time, or none of them. Those that the member already has are not booked again, so repeating the
     * request changes nothing. If her address is unconfirmed, she holds one date, and confirming books those that are available then.
     *
     * @param session any session with that weekly time
     * @param typedNote goes on each of her dates that has none. If it is blank, they get the note of those that have one.
     * @return one of her bookings in the course: the first new one, if there is any
     */
    public Booking book(Member member, UUID resourceId, Slot session, Set<LocalDate> days, String typedNote) {
        Access.toBook(member, member.id());
        String typed = Bookings.cleanNote(typedNote);
        return transactions.callAsWriter(tx -> {
            BookingLocks locks = approvals.lifecycle().lockToBook(tx, resourceId, List.of(member.id()));
            Access.refuseIfRevoked(tx, member);
            Instant now = clock.instant();
            Resource resource = locks.resource(resourceId);
            List<Slot> like = Course.of(resource)
                    .map(course -> course.upcomingLike(session, now))
                    .orElse(List.of());
            List<Slot> wanted = like.stream()
                    .filter(date -> days.contains(
                            LocalDate.ofInstant(date.start(), resource.rules().zone())))
                    .toList();
            CourseDates dates = CourseDates.read(tx, resource, wanted, Optional.of(member), now);
            List<Slot> available = dates.with(Status.AVAILABLE);
            refuseUnless(
                    !days.isEmpty() && available.size() + dates.with(Status.OWN).size() == days.size());
            String note = typed.isEmpty() ? OwnCourse.noteOf(dates.own()) : typed;
            List<Booking> own = locks.seats().fillNotes(dates.own(), note);
            if (available.isEmpty()) {
                return own.getFirst();
            }
            CourseSeats seats = new CourseSeats(locks, member, resource, now);
            if (!member.role().runsDesk() && approvals.waitsForAddress(locks.member(member.id()))) {
                return heldAmong(locks, own, like)
                        .map(held -> askForRest(locks, held, note))
                        .orElseGet(() -> hold(seats, available.getFirst(), note));
            }
            List<Booking> booked = seats.take(available, note, UUID.randomUUID());
            refuseUnless(booked.size() == available.size());
            locks.seats().announceSeries(booked);
            return booked.getFirst();
        });
    }

    private static void refuseUnless(boolean isAsShown) {
        if (!isAsShown) {
            throw Refusal.because(Code.WRONG_STATE, "fault.course.changed");
        }
    }

    private static Optional<Booking> heldAmong(BookingLocks locks, List<Booking> own, List<Slot> sessions) {
        return own.stream()
                .filter(booking ->
                        sessions.contains(booking.slot()) && locks.facts().isHeldForAddress(booking))
                .findFirst();
    }

    private Booking askForRest(BookingLocks locks, Booking held, String note) {
        locks.facts().mark(held.id(), BookingTerms.Mark.HOLDS_COURSE);
        return note.equals(held.note())
                ? held
                : approvals.lifecycle().annotate(locks, locks.lock(held).withNote(note), held.details());
    }

    private Booking hold(CourseSeats seats, Slot slot, String note) {
        Member member = seats.member();
        List<Booking> upcoming = seats.locks().tx().bookings().findAhead(member.id(), seats.now());
        return seats.hold(slot, note, approvals.stateOfNew(upcoming, seats.resource(), slot, member, member));
    }
}
