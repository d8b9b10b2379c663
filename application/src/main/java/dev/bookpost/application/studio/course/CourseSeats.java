package dev.bookpost.application.studio.course;

import dev.bookpost.application.studio.bookingfacts.Course;
import dev.bookpost.application.studio.bookingfacts.OwnCourse;
import dev.bookpost.application.studio.heldseats.HeldSeatReader;
import dev.bookpost.application.studio.lifecycle.BookingLocks;
import dev.bookpost.application.studio.lifecycle.RequestRules;
import dev.bookpost.application.studio.lifecycle.Seats;
import dev.bookpost.application.studio.lifecycle.Seats.SeatRequest;
import dev.bookpost.domain.studio.booking.Booking;
import dev.bookpost.domain.studio.booking.BookingDetails;
import dev.bookpost.domain.studio.booking.BookingState;
import dev.bookpost.domain.studio.booking.Occupancy;
import dev.bookpost.domain.studio.booking.Resource;
import dev.bookpost.domain.studio.hours.BookingWindow;
import dev.bookpost.domain.studio.member.Member;
import dev.bookpost.domain.studio.time.Slot;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.UUID;
import org.jspecify.annotations.NullMarked;

/** Takes a member's seats in a course. The locks include her and the course. */
@NullMarked
public record CourseSeats(BookingLocks locks, Member member, Resource resource, Instant now) {
    /** Books those of the sessions that she can book and does not have, as dates of this series. The caller emails her. */
    public List<Booking> take(List<Slot> sessions, String note, UUID seriesId) {
        Seats seats = locks.seats();
        List<Booking> upcoming = new ArrayList<>(locks.tx().bookings().findAhead(member.id(), now));
        OwnCourse own = OwnCourse.among(locks.tx(), upcoming, resource, now);
        List<Booking> booked = new ArrayList<>();
        for (Slot slot : sessions.stream().filter(session -> !own.has(session)).toList()) {
            SeatRequest request = request(slot);
            Occupancy occupancy = seats.occupancy(resource.id(), slot);
            if (seats.objectionTo(request, occupancy, upcoming).isEmpty() && seats.admit(request, occupancy)) {
                BookingState state = seats.initialState(member, resource.id(), slot);
                booked.add(seats.take(request, occupancy, note, state, BookingDetails.ofSeries(seriesId)));
                upcoming.add(booked.getLast());
            }
        }
        return booked;
    }

    /** Holds one available date until she confirms her address. */
    public Booking hold(Slot slot, String note, BookingState state) {
        return locks.seats().holdForCourse(request(slot), locks.seats().occupancy(resource.id(), slot), note, state);
    }

    /** Completes the locked date that she has held, and books the available ones with its weekly time. Her dates without a note get its note. */
    public void complete(Booking held) {
        UUID seriesId = UUID.randomUUID();
        List<Booking> dates = new ArrayList<>();
        dates.add(locks.seats()
                .changeStatusQuietly(
                        held.withDetails(held.details().inSeries(seriesId)),
                        RequestRules.stateFor(resource, held.slot(), now)));
        Slot time = new HeldSeatReader(locks.tx(), now)
                .startsFor(held, resource).stream()
                        .findFirst()
                        .map(resource::sessionAt)
                        .orElse(held.slot());
        Course.of(resource)
                .ifPresent(course -> dates.addAll(take(course.upcomingLike(time, now), held.note(), seriesId)));
        locks.seats()
                .fillNotes(
                        OwnCourse.read(locks.tx(), resource, member.id(), now).bookings(), held.note());
        dates.sort(Comparator.comparing(date -> date.slot().start()));
        locks.seats().announceSeries(dates);
    }

    private SeatRequest request(Slot slot) {
        return new SeatRequest(member, member.id(), resource.id(), slot, BookingWindow.ENFORCED);
    }
}
