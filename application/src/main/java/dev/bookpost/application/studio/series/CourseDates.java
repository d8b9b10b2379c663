package dev.bookpost.application.studio.series;

import dev.bookpost.application.studio.bookingfacts.MemberPasses;
import dev.bookpost.application.studio.bookingfacts.OwnOverlaps;
import dev.bookpost.application.studio.heldseats.HeldSeatReader;
import dev.bookpost.application.studio.lifecycle.RequestRules;
import dev.bookpost.domain.studio.Transaction;
import dev.bookpost.domain.studio.Transactions;
import dev.bookpost.domain.studio.booking.Booking;
import dev.bookpost.domain.studio.booking.Occupancy;
import dev.bookpost.domain.studio.booking.Resource;
import dev.bookpost.domain.studio.member.Member;
import dev.bookpost.domain.studio.refusal.Refusal.Code;
import dev.bookpost.domain.studio.time.Slot;
import java.time.Clock;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import org.jspecify.annotations.NullMarked;

/**
 * Tells which dates of a course a series would book, before anyone asks for it. It takes no locks, so the series checks each date again.
 * Its number of queries does not depend on the number of dates.
 */
@NullMarked
public record CourseDates(Transactions transactions, Clock clock) {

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

    /** Takes one or more sessions in order. Each available date uses up a visit and a part of the member's limit. */
    public List<CourseDate> check(Resource resource, List<Slot> sessions, Optional<Member> member) {
        Resource offered = member.map(resource::openTo).orElse(resource);
        Slot span = new Slot(sessions.getFirst().start(), sessions.getLast().end());
        return transactions.call(tx -> {
            Occupancy occupancy =
                    tx.bookings().occupancyToBook(offered, offered.rules().withBreak(span));
            Optional<Allowance> allowance = member.map(known -> new Allowance(tx, known, offered, clock.instant()));
            List<CourseDate> dates = new ArrayList<>();
            for (Slot slot : sessions) {
                Status status = allowance
                        .filter(own -> own.has(slot))
                        .map(own -> Status.OWN)
                        .or(() -> obstacleForAnyone(occupancy, slot))
                        .or(() -> allowance.map(own -> own.take(slot)))
                        .orElse(Status.AVAILABLE);
                dates.add(new CourseDate(slot, status));
            }
            return dates;
        });
    }

    private Optional<Status> obstacleForAnyone(Occupancy occupancy, Slot slot) {
        Optional<Code> objection = occupancy.resource().rules().objectionTo(slot, clock.instant());
        if (objection.isPresent()) {
            return Optional.of(objection.get() == Code.TOO_FAR_AHEAD ? Status.NOT_OPEN_YET : Status.TOO_LATE);
        }
        if (!occupancy.fits(slot)) {
            return Optional.of(Status.FULL);
        }
        return occupancy.isBlocked(slot, clock.instant()) ? Optional.of(Status.BLOCKED) : Optional.empty();
    }

    /** What one member has booked, and how much more she can book. */
    private static final class Allowance {

        private final UUID memberId;
        private final Resource resource;
        private final Set<Instant> ownStarts = new HashSet<>();
        private final OwnOverlaps overlaps;
        private final MemberPasses passes;
        private int bookingsLeft;

        Allowance(Transaction tx, Member member, Resource resource, Instant now) {
            this.memberId = member.id();
            this.resource = resource;
            List<Booking> upcoming = tx.bookings().findAhead(memberId, now);
            HeldSeatReader held = new HeldSeatReader(tx, now);
            for (Booking booking : upcoming) {
                if (booking.resourceId().equals(resource.id())) {
                    ownStarts.add(booking.slot().start());
                    ownStarts.addAll(held.startsFor(booking, resource));
                }
            }
            this.overlaps = new OwnOverlaps(tx, upcoming, now);
            this.passes = new MemberPasses(tx, Set.of(memberId), now);
            this.bookingsLeft =
                    member.role().runsDesk() ? Integer.MAX_VALUE : RequestRules.bookingsLeft(upcoming, resource);
        }

        boolean has(Slot slot) {
            return ownStarts.contains(slot.start());
        }

        Status take(Slot slot) {
            if (overlaps.overlapping(memberId, slot).findAny().isPresent()) {
                return Status.OVERLAP;
            }
            if (bookingsLeft <= 0) {
                return Status.OVER_LIMIT;
            }
            if (resource.requirements().pass() && !passes.setAside(memberId, resource, slot)) {
                return Status.NO_VISIT;
            }
            bookingsLeft--;
            return Status.AVAILABLE;
        }
    }
}
