package dev.bookpost.application.studio.series;

import dev.bookpost.application.studio.access.Access;
import dev.bookpost.application.studio.booking.Approvals;
import dev.bookpost.application.studio.booking.Bookings;
import dev.bookpost.application.studio.booking.Cancellation;
import dev.bookpost.application.studio.booking.ChangeConsent;
import dev.bookpost.application.studio.bookingfacts.BookingView;
import dev.bookpost.application.studio.bookingfacts.OwnCourse;
import dev.bookpost.application.studio.bookingfacts.SeriesLimit;
import dev.bookpost.application.studio.emails.SeriesEmails;
import dev.bookpost.application.studio.heldseats.HeldSeatReader;
import dev.bookpost.application.studio.lifecycle.BookingLocks;
import dev.bookpost.application.studio.lifecycle.Seats;
import dev.bookpost.application.studio.lifecycle.Seats.SeatRequest;
import dev.bookpost.application.studio.series.SeriesConflicts.Conflict;
import dev.bookpost.domain.studio.Transactions;
import dev.bookpost.domain.studio.booking.Booking;
import dev.bookpost.domain.studio.booking.BookingDetails;
import dev.bookpost.domain.studio.booking.BookingRepository.Filter;
import dev.bookpost.domain.studio.booking.BookingState;
import dev.bookpost.domain.studio.booking.Occupancy;
import dev.bookpost.domain.studio.booking.Resource;
import dev.bookpost.domain.studio.hours.BookingWindow;
import dev.bookpost.domain.studio.hours.TimeRules;
import dev.bookpost.domain.studio.member.Member;
import dev.bookpost.domain.studio.refusal.Faults;
import dev.bookpost.domain.studio.refusal.Refusal;
import dev.bookpost.domain.studio.refusal.Refusal.Code;
import dev.bookpost.domain.studio.time.Slot;
import dev.bookpost.domain.studio.waitlist.Freed;
import dev.bookpost.domain.studio.waitlist.WaitlistRepository;
import java.time.Clock;
import java.time.Instant;
import java.time.ZonedDateTime;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.function.BiConsumer;
import java.util.stream.Collectors;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Books the same local time every week, up to the resource's last day. Each date is an ordinary booking; the member gets one summary.
 *
 * <p>Approving or rejecting any date decides all of them, except for a date that was rescheduled on its own or is
 * closed.
 *
 * <p>A date that is moved individually gets the usual emails, which can arrive before the summary if the summary is
 * being retried. Once a cancellation summary exists, an earlier summary that is dead cannot be retried, because it
 * would list cancelled dates.
 */
@NullMarked
public record WeeklySeries(Transactions transactions, Approvals approvals, Clock clock) {
    private static final int MAX_WEEKS = SeriesLimit.MAX_WEEKS;
    /** The dates that were booked and those that were left out. */
    public record BookedSeries(UUID id, List<BookingView> dates, List<Conflict> skipped) {}

    private record Outcome(UUID seriesId, List<Booking> bookings, List<Conflict> skipped) {}
    /**
     * Books all dates in one transaction. Throws {@link SeriesConflicts} if no date is available, or if one is
     * unavailable and conflicts may not be skipped.
     */
    public BookedSeries book(SeatRequest first, int weeks, boolean skipConflicts) {
        authorize(first);
        new Faults()
                .unless(weeks >= 1 && weeks <= MAX_WEEKS, "weeks", "fault.weeks|" + MAX_WEEKS)
                .refuse();
        return transactions.callAsWriter(tx -> {
            BookingLocks locks = approvals.lifecycle().lockToBook(tx, first.resourceId(), List.of(first.memberId()));
            Access.refuseIfRevoked(tx, first.actor());
            Outcome series = bookAvailable(locks, first, weeks);
            if (series.bookings().isEmpty()
                    || (!skipConflicts && !series.skipped().isEmpty())) {
                throw new SeriesConflicts(series.skipped());
            }
            locks.seats().announceSeries(series.bookings());
            return new BookedSeries(
                    series.seriesId(),
                    series.bookings().stream().map(locks::view).toList(),
                    series.skipped());
        });
    }

    private void authorize(SeatRequest request) {
        Member actor = request.actor();
        Access.toBook(actor, request.memberId());
        if (request.window() == BookingWindow.OVERRIDDEN) {
            Access.toRunDesk(actor);
        }
        if (!actor.role().runsDesk() && approvals.waitsForAddress(actor)) {
            throw new Refusal(Code.EMAIL_UNCONFIRMED);
        }
    }

    private Outcome bookAvailable(BookingLocks locks, SeatRequest first, int weeks) {
        UUID id = UUID.randomUUID();
        Member member = locks.member(first.memberId());
        Seats seats = locks.seats();
        TimeRules rules = locks.resource(first.resourceId()).rules();
        ZonedDateTime firstStart = first.slot().start().atZone(rules.zone());
        List<Booking> booked = new ArrayList<>();
        List<Conflict> conflicts = new ArrayList<>();
        List<Booking> upcoming = new ArrayList<>(locks.tx().bookings().findAhead(member.id(), clock.instant()));
        Set<Instant> held = heldStarts(locks, first.resourceId(), upcoming);
        int dates = rules.days().weeksFrom(firstStart.toLocalDate(), weeks);
        for (int week = 0; week < dates; week++) {
            ZonedDateTime start = firstStart.plusWeeks(week);
            Slot slot = rules.repeatAt(start.toInstant(), first.slot());
            SeatRequest request = new SeatRequest(first.actor(), member.id(), first.resourceId(), slot, first.window());
            boolean skippedByClockChange = !start.toLocalTime().equals(firstStart.toLocalTime());
            Occupancy occupancy = seats.occupancy(first.resourceId(), slot);
            Optional<Code> objection =
                    skippedByClockChange ? Optional.of(Code.OFF_GRID) : seats.objectionTo(request, occupancy, upcoming);
            if (held.contains(slot.start())) {
                conflicts.add(new Conflict(start.toLocalDate(), slot, Code.ALREADY_BOOKED));
            } else if (objection.isPresent() || !seats.admit(request, occupancy)) {
                conflicts.add(new Conflict(start.toLocalDate(), slot, objection.orElse(Code.SLOT_TAKEN)));
            } else {
                BookingState state = seats.initialState(first.actor(), first.resourceId(), slot);
                booked.add(seats.take(request, occupancy, "", state, BookingDetails.ofSeries(id)));
                upcoming.add(booked.getLast());
            }
        }
        return new Outcome(id, booked, conflicts);
    }

    /** Returns the sessions that hold a seat for one of her bookings. She would pay twice for booking them. */
    private Set<Instant> heldStarts(BookingLocks locks, UUID resourceId, List<Booking> upcoming) {
        HeldSeatReader held = new HeldSeatReader(locks.tx(), clock.instant());
        Resource resource = locks.resource(resourceId);
        return upcoming.stream()
                .flatMap(booking -> held.startsFor(booking, resource).stream())
                .collect(Collectors.toSet());
    }

    /**
     * Cancels this date and all later ones of its series that have not started. In a course, those are all the member's later bookings, and
     * she leaves their waitlists too. The cancellation deadline applies if the member
     * cancels, or asked staff to.
     */
    public List<BookingView> cancelFrom(
            Member actor, UUID bookingId, @Nullable String typedReason, ChangeConsent consent) {
        return cancelFrom(actor, bookingId, typedReason, consent, (_, _) -> {});
    }

    /** Before any date is cancelled, the check is given the locked booking, and her course if it is in one. It can refuse. */
    public List<BookingView> cancelFrom(
            Member actor,
            UUID bookingId,
            @Nullable String typedReason,
            ChangeConsent consent,
            BiConsumer<Booking, Optional<OwnCourse>> check) {
        if (consent.excused()) {
            Access.toRunDesk(actor);
        }
        Access.toBook(actor, actor.id());
        String reason = Bookings.cleanReason(typedReason);
        return transactions.callAsWriter(tx -> {
            Booking found = Bookings.visible(tx, actor, bookingId);
            List<Booking> sameClass = tx.bookings().findAhead(found.memberId(), clock.instant()).stream()
                    .filter(date -> date.resourceId().equals(found.resourceId()))
                    .toList();
            BookingLocks locks = approvals.lifecycle().lockFor(tx, List.of(found), Freed.seatsOf(sameClass));
            Access.refuseIfRevoked(tx, actor);
            Resource resource = locks.resource(found.resourceId());
            Cancellation cancellation = Cancellation.by(locks.facts(), actor, found, consent, reason, clock.instant());
            Booking first = locks.lock(found);
            Optional<OwnCourse> course = resource.isCourse()
                    ? Optional.of(OwnCourse.read(tx, resource, first.memberId(), clock.instant()))
                    : Optional.empty();
            List<Booking> dates =
                    course.map(own -> leaveCourse(locks, own, first)).orElseGet(() -> datesFrom(locks, first));
            if (!dates.isEmpty()) {
                check.accept(first, course);
            }
            cancellation.checkCost(dates, resource);
            // Only a date's own email removes its own calendar invitation.
            Set<UUID> separate = locks.facts().emailedSeparately(dates);
            List<Booking> cancelled = new ArrayList<>();
            for (Booking date : dates) {
                Booking prepared = cancellation.prepare(date, resource);
                cancelled.add(
                        separate.contains(date.id()) || date.details().seriesId() == null
                                ? locks.seats().changeStatus(prepared, cancellation.state())
                                : locks.seats().changeStatusQuietly(prepared, cancellation.state()));
            }
            if (!cancelled.isEmpty()) {
                new SeriesEmails(locks.facts())
                        .send(cancelled, resource, locks.member(found.memberId()), cancellation.byDesk());
            }
            return BookingView.read(tx, cancelled, clock.instant());
        });
    }

    /** Returns the locked dates to cancel. Their waitlists would book her again, so she leaves them, and all others if she keeps no date. */
    private List<Booking> leaveCourse(BookingLocks locks, OwnCourse course, Booking first) {
        Instant now = clock.instant();
        List<Booking> dates = course.from(first, now);
        Instant from = !dates.isEmpty() && dates.size() == course.bookings().size()
                ? now
                : first.slot().start();
        WaitlistRepository waitlists = locks.tx().waitlists();
        waitlists
                .list(new Filter(null, first.resourceId(), first.memberId(), from, null))
                .forEach(entry -> waitlists.remove(entry.id()));
        return dates.stream().map(locks::lock).toList();
    }

    private List<Booking> datesFrom(BookingLocks locks, Booking first) {
        UUID seriesId = first.details().seriesId();
        if (seriesId == null) {
            throw Refusal.because(Code.WRONG_STATE, "fault.series.none");
        }
        return locks.tx().bookings().findAhead(first.memberId(), clock.instant()).stream()
                .filter(date -> seriesId.equals(date.details().seriesId()))
                .filter(date -> !date.slot().start().isBefore(first.slot().start()) && !date.isRunning(clock.instant()))
                .map(locks::lock)
                .toList();
    }
}
