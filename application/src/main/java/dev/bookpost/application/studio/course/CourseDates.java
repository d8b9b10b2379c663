package dev.bookpost.application.studio.course;

import dev.bookpost.application.studio.bookingfacts.BookingFacts;
import dev.bookpost.application.studio.bookingfacts.MemberPasses;
import dev.bookpost.application.studio.bookingfacts.OwnCourse;
import dev.bookpost.application.studio.bookingfacts.OwnOverlaps;
import dev.bookpost.application.studio.lifecycle.SeatRule;
import dev.bookpost.domain.studio.Transaction;
import dev.bookpost.domain.studio.booking.Booking;
import dev.bookpost.domain.studio.booking.Occupancy;
import dev.bookpost.domain.studio.booking.Resource;
import dev.bookpost.domain.studio.hours.BookingWindow;
import dev.bookpost.domain.studio.member.Member;
import dev.bookpost.domain.studio.refusal.Refusal.Code;
import dev.bookpost.domain.studio.time.Slot;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.NullMarked;

/**
 * Some dates of a course, as {@link SeatRule} judges them for one visitor. The number of queries does not depend on the number of dates.
 *
 * @param own her bookings in the course
 * @param awaitsAddress whether she has asked for the available dates, and gets them when she confirms her address
 */
@NullMarked
public record CourseDates(List<CourseDate> dates, List<Booking> own, boolean awaitsAddress) {
    /** Whether a date can be booked, or why not. */
    public enum Status {
        AVAILABLE,
        /** The member has booked it, or it holds a seat for her booking at an old time. */
        OWN,
        TOO_LATE,
        NOT_OPEN_YET,
        FULL,
        /** Another resource has the teacher or room. */
        BLOCKED,
        OVERLAP,
        OVER_LIMIT,
        NO_VISIT
    }

    /** A session with its status. */
    public record CourseDate(Slot slot, Status status) {}

    /** Takes sessions in order. Each available date uses up a visit and a part of the member's limit. */
    public static CourseDates read(
            Transaction tx, Resource resource, List<Slot> sessions, Optional<Member> member, Instant now) {
        Resource offered = member.map(resource::openTo).orElse(resource);
        List<Booking> upcoming =
                member.map(known -> tx.bookings().findAhead(known.id(), now)).orElse(List.of());
        OwnCourse own = OwnCourse.among(tx, upcoming, offered, now);
        Optional<Allowance> allowance = member.map(known -> new Allowance(tx, known, offered, upcoming, now));
        Occupancy occupancy = sessions.isEmpty()
                ? new Occupancy(offered, List.of())
                : tx.bookings()
                        .occupancyToBook(
                                offered,
                                offered.rules()
                                        .withBreak(new Slot(
                                                sessions.getFirst().start(),
                                                sessions.getLast().end())));
        SeatRule rule = new SeatRule(BookingWindow.ENFORCED, now);
        List<CourseDate> dates = new ArrayList<>();
        for (Slot slot : sessions) {
            Status status = own.has(slot)
                    ? Status.OWN
                    : rule.objectionTo(
                                    offered, slot, occupancy, () -> allowance.flatMap(left -> left.objectionTo(slot)))
                            .map(code -> statusOf(code, occupancy.fits(slot)))
                            .orElse(Status.AVAILABLE);
            if (status == Status.AVAILABLE) {
                allowance.ifPresent(left -> left.use(slot));
            }
            dates.add(new CourseDate(slot, status));
        }
        boolean awaitsAddress = member.filter(known -> !known.emailConfirmed()).isPresent()
                && sessions.stream().anyMatch(own::has) // Confirming books no other weekly time.
                && own.bookings().stream().anyMatch(new BookingFacts(tx)::holdsCourse);
        return new CourseDates(dates, own.bookings(), awaitsAddress);
    }

    private static Status statusOf(Code objection, boolean hasSeat) {
        return switch (objection) {
            case TOO_SOON -> Status.TOO_LATE;
            case TOO_FAR_AHEAD -> Status.NOT_OPEN_YET;
            case ALREADY_BOOKED -> Status.OVERLAP;
            case TOO_MANY_BOOKINGS -> Status.OVER_LIMIT;
            case PASS_REQUIRED -> Status.NO_VISIT;
            default -> hasSeat ? Status.BLOCKED : Status.FULL;
        };
    }

    public List<Slot> with(Status status) {
        return dates.stream()
                .filter(date -> date.status() == status)
                .map(CourseDate::slot)
                .toList();
    }

    /** Gives the rule what a member would have booked and paid by the time that it reaches a date. */
    private static final class Allowance {
        private final Member member;
        private final Resource resource;
        private final OwnOverlaps ahead;
        private final MemberPasses passes;
        private int planned;

        Allowance(Transaction tx, Member member, Resource resource, List<Booking> upcoming, Instant now) {
            this.member = member;
            this.resource = resource;
            this.ahead = new OwnOverlaps(tx, upcoming, now);
            this.passes = new MemberPasses(tx, Set.of(member.id()), now);
        }

        Optional<Code> objectionTo(Slot slot) {
            return SeatRule.objectionFromUpcoming(ahead, member.id(), member.role(), resource, slot, planned)
                    .or(() -> passes.objectionTo(member.id(), resource, slot));
        }

        void use(Slot slot) {
            passes.setAside(member.id(), resource, slot);
            planned++;
        }
    }
}
