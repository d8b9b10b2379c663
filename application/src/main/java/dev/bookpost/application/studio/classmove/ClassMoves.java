package dev.bookpost.application.studio.classmove;

import dev.bookpost.application.studio.access.Access;
import dev.bookpost.application.studio.heldseats.HeldSeatReader;
import dev.bookpost.application.studio.lifecycle.BookingLifecycle;
import dev.bookpost.application.studio.lifecycle.BookingLocks;
import dev.bookpost.domain.studio.Transaction;
import dev.bookpost.domain.studio.Transactions;
import dev.bookpost.domain.studio.booking.Booking;
import dev.bookpost.domain.studio.booking.Resource;
import dev.bookpost.domain.studio.heldseats.HeldSeats;
import dev.bookpost.domain.studio.heldseats.MoveDecision;
import dev.bookpost.domain.studio.heldseats.SafeSessions;
import dev.bookpost.domain.studio.hours.DayRange;
import dev.bookpost.domain.studio.hours.TimeRules;
import dev.bookpost.domain.studio.hours.Workshop;
import dev.bookpost.domain.studio.member.Member;
import dev.bookpost.domain.studio.refusal.Refusal;
import dev.bookpost.domain.studio.refusal.Refusal.Code;
import dev.bookpost.domain.studio.time.Slot;
import dev.bookpost.domain.studio.timetable.ScheduleRepository.Successor;
import dev.bookpost.domain.studio.timetable.WeeklyTime;
import java.time.Clock;
import java.time.Instant;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.UUID;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Moves what is left at a class's old times after its hours have changed: bookings, waitlists and substitutes.
 *
 * <p>A session that has a substitute and no bookings passes the substitute on as soon as the hours are saved, unless
 * several new sessions could be its replacement.
 */
@NullMarked
public record ClassMoves(Transactions transactions, BookingLifecycle lifecycle, Clock clock) {
    /** The move is one transaction, during which nobody can book the class. */
    private static final int MAX_BOOKINGS = 2_000;

    /**
     * A time that still has bookings, with the class's current times and the one that it has probably become.
     *
     * @param atRisk how many of the bookings are not sure of a seat at a new time
     * @param overlaps whether their new session overlaps another one that has bookings
     * @param held the times that hold seats for them
     * @param keepsStart whether the class still starts then, so that only its length has changed
     * @param postponement present if the class's only upcoming session replaces all of these dates, which pages then name by date
     */
    public record OldTime(
            WeeklyTime from,
            int bookings,
            int atRisk,
            boolean overlaps,
            List<WeeklyTime> held,
            List<WeeklyTime> choices,
            @Nullable WeeklyTime suggested,
            boolean keepsStart,
            Optional<Postponement> postponement) {}

    /** The booked starts of one old time, in order, and the start of the class's only upcoming session. */
    public record Postponement(List<Instant> from, Instant to) {

        /** Returns the earliest start, which is the new one if the workshop was brought forward. */
        public Instant deadline() {
            return to.isBefore(from.getFirst()) ? to : from.getFirst();
        }
    }

    /** Why a booking could not move. */
    public enum Obstacle {
        FULL,
        CLOSED,
        OUTSIDE_DAYS,
        STARTED,
        CLASH,
        OFFER,
        ATTENDANCE
    }

    /** How many bookings moved, how many members they belong to, and how many had to stay for each reason. */
    public record Result(int moved, int members, Map<Obstacle, Integer> stayed) {}

    /** Returns the old times whose upcoming bookings have a time to move to, or nothing if the resource is not a class. */
    public List<OldTime> list(Member reader, UUID resourceId) {
        Access.toRead(reader);
        return transactions.call(tx -> {
            Resource resource = tx.resources().get(resourceId);
            List<WeeklyTime> choices = weeklyTimes(resource);
            HeldSeatReader held = new HeldSeatReader(tx, clock.instant());
            MoveDecision undecided = new MoveDecision(held.of(resource), Map.of(), clock.instant());
            Map<Slot, Integer> left = leftBehind(tx, undecided);
            Map<WeeklyTime, List<Slot>> groups =
                    new TreeMap<>(Comparator.comparing(WeeklyTime::day).thenComparing(WeeklyTime::time));
            left.keySet()
                    .forEach(slot -> groups.computeIfAbsent(WeeklyTime.of(slot, resource), time -> new ArrayList<>())
                            .add(slot));

            SafeSessions holds = held.safeSessions(resource);
            return groups.entrySet().stream()
                    .map(group -> {
                        List<WeeklyTime> open = choices.stream()
                                .filter(choice ->
                                        undecided.with(group.getKey(), choice).couldMoveAny(left.keySet()))
                                .toList();
                        return describe(group.getValue(), left, open, holds);
                    })
                    .filter(old -> !old.choices().isEmpty())
                    .toList();
        });
    }

    private static OldTime describe(
            List<Slot> dates, Map<Slot, Integer> booked, List<WeeklyTime> choices, SafeSessions holds) {
        Resource resource = holds.resource();
        List<Instant> starts = dates.stream().map(Slot::start).distinct().toList();
        boolean keepsStart = starts.stream().allMatch(resource::hasSessionAt);
        return new OldTime(
                WeeklyTime.of(dates.getFirst(), resource),
                dates.stream().mapToInt(date -> booked.getOrDefault(date, 0)).sum(),
                dates.stream()
                        .filter(date -> holds.safeSessions(date).findAny().isEmpty())
                        .mapToInt(date -> booked.getOrDefault(date, 0))
                        .sum(),
                dates.stream().anyMatch(holds::overlapsAnother),
                holds.timesWithSeats(dates),
                choices,
                holds.suggestion(dates).filter(choices::contains).orElse(null),
                keepsStart,
                Workshop.onlySession(resource.ownRules(), holds.now())
                        .filter(session -> starts.stream()
                                .allMatch(start -> holds.holds().contains(new Successor(start, session, false))))
                        .map(session -> new Postponement(starts, session)));
    }

    /**
     * Returns the new sessions that booked dates would move to, if the first or last day did not leave them out. For example, a course
     * that ends on a Tuesday loses its last session when it moves to Wednesdays.
     */
    public List<Successor> leftOutByDays(Member reader, Resource resource) {
        Access.toRead(reader);
        TimeRules rules = resource.ownRules();
        if (!resource.isClass() || resource.archived() || rules.days().equals(DayRange.UNLIMITED)) {
            return List.of();
        }
        List<WeeklyTime> times = weeklyTimes(resource);
        return transactions.call(tx -> {
            HeldSeats held = new HeldSeatReader(tx, clock.instant()).of(resource);
            return OffSchedule.times(tx, resource, clock.instant()).keySet().stream()
                    .map(Slot::start)
                    .distinct()
                    .filter(start ->
                            rules.isWithinDays(start) && held.replacing(start).isEmpty())
                    .flatMap(
                            start -> held.holds().filter(next -> next.oldStart().equals(start)))
                    .filter(next -> next.newStart().isAfter(clock.instant()) && !rules.isWithinDays(next.newStart()))
                    .filter(next -> times.contains(WeeklyTime.of(resource.sessionAt(next.newStart()), resource)))
                    .toList();
        });
    }

    /** Returns the starts of the upcoming, open sessions that hold seats for these bookings of a class. */
    public List<Instant> newTimes(Member reader, Resource resource, List<Booking> bookings) {
        Access.toRead(reader);
        Instant now = clock.instant();
        List<Booking> left = bookings.stream()
                .filter(booking -> HeldSeats.isAtOldTime(booking, resource, now))
                .toList();
        if (left.isEmpty()) {
            return List.of();
        }
        HeldSeats held = transactions.call(tx -> new HeldSeatReader(tx, now).of(resource));
        return left.stream()
                .flatMap(booking -> held.startsFor(booking, now).stream())
                .filter(now::isBefore)
                .distinct()
                .sorted()
                .toList();
    }

    /** Moves the bookings of each old time to its new one, and sends each member one email. */
    public Result move(Member actor, UUID resourceId, Map<WeeklyTime, WeeklyTime> moves) {
        Access.toRunDesk(actor);
        return transactions.call(tx -> {
            tx.resources().lockWithShared(List.of(resourceId));
            Resource resource = tx.resources().get(resourceId);
            if (!weeklyTimes(resource).containsAll(moves.values())) {
                throw new Refusal(Code.OFF_GRID);
            }
            MoveDecision decision =
                    new MoveDecision(new HeldSeatReader(tx, clock.instant()).of(resource), moves, clock.instant());
            List<Booking> bookings = leftBehind(tx, decision).keySet().stream()
                    .filter(slot -> moves.containsKey(WeeklyTime.of(slot, resource)))
                    .flatMap(slot -> tx.bookings().liveAt(resourceId, slot).keySet().stream())
                    .limit(MAX_BOOKINGS + 1L)
                    .toList();
            if (bookings.size() > MAX_BOOKINGS) {
                throw Refusal.because(Code.INVALID_REQUEST, "fault.move.many|" + MAX_BOOKINGS);
            }
            BookingLocks locks = lifecycle.lockToChange(
                    tx, resourceId, bookings.stream().map(Booking::memberId).toList());
            locks.seats()
                    .saveClosures(decision.withCancelledDates(session ->
                            !tx.bookings().liveAt(resourceId, session).isEmpty()));
            Result result = new ClassMove(locks, locks.resource(resourceId), decision, clock.instant()).run(bookings);
            lifecycle.availabilityChanged(locks);
            return result;
        });
    }

    private static Map<Slot, Integer> leftBehind(Transaction tx, MoveDecision decision) {
        Resource resource = decision.held().resource();
        if (!resource.isClass() || resource.archived()) {
            return Map.of();
        }
        Map<Slot, Integer> times = OffSchedule.times(tx, resource, decision.now());
        times.keySet().removeIf(slot -> !decision.held().canMove(slot.start()));
        return times;
    }

    /** Reads the times from a week in which no clocks change. */
    private static List<WeeklyTime> weeklyTimes(Resource resource) {
        TimeRules rules = resource.ownRules().withOnlyClosures(List.of()).withDays(DayRange.UNLIMITED);
        LocalDate monday = LocalDate.of(2024, 1, 8);
        return monday.datesUntil(monday.plusWeeks(1))
                .flatMap(day -> rules.scheduledOn(day).stream())
                .map(slot -> WeeklyTime.of(slot, resource))
                .toList();
    }
}
