package dev.bookpost.application.timetable.internal;

import dev.bookpost.application.booking.BookingLifecycle;
import dev.bookpost.application.booking.BookingLocks;
import dev.bookpost.application.booking.internal.SeatHolds;
import dev.bookpost.application.booking.internal.WeeklyTime;
import dev.bookpost.application.member.Access;
import dev.bookpost.domain.Refusal;
import dev.bookpost.domain.Refusal.Code;
import dev.bookpost.domain.Transaction;
import dev.bookpost.domain.Transactions;
import dev.bookpost.domain.booking.Booking;
import dev.bookpost.domain.booking.Resource;
import dev.bookpost.domain.booking.Slot;
import dev.bookpost.domain.booking.TimeRules;
import dev.bookpost.domain.booking.internal.DayRange;
import dev.bookpost.domain.member.Member;
import dev.bookpost.domain.studio.internal.ScheduleRepository;
import java.time.Clock;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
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
     */
    public record OldTime(
            WeeklyTime from,
            int bookings,
            int atRisk,
            boolean overlaps,
            List<WeeklyTime> held,
            List<WeeklyTime> choices,
            @Nullable WeeklyTime suggested) {
        /** Whether the class still starts then, so that only its length has changed. */
        public boolean keepsStart() {
            return choices.contains(from);
        }
    }

    /** Why a booking could not move. */
    public enum Obstacle {
        FULL,
        CLOSED,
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
            Map<Slot, Integer> left = leftBehind(tx, resource);
            Map<WeeklyTime, List<Slot>> groups =
                    new TreeMap<>(Comparator.comparing(WeeklyTime::day).thenComparing(WeeklyTime::time));
            left.keySet()
                    .forEach(slot -> groups.computeIfAbsent(WeeklyTime.of(slot, resource), time -> new ArrayList<>())
                            .add(slot));
            List<ScheduleRepository.Successor> guessed =
                    MoveDecision.of(tx, resource, Map.of(), clock.instant()).guessed();
            SeatHolds holds = SeatHolds.read(tx, resource, clock.instant());
            return groups.entrySet().stream()
                    .map(group -> {
                        List<WeeklyTime> open = choices.stream()
                                .filter(choice -> new MoveDecision(
                                                tx, resource, Map.of(group.getKey(), choice), guessed, clock.instant())
                                        .couldMoveAny(left.keySet()))
                                .toList();
                        return new OldTime(
                                group.getKey(),
                                group.getValue().stream()
                                        .mapToInt(date -> left.getOrDefault(date, 0))
                                        .sum(),
                                group.getValue().stream()
                                        .filter(date -> holds.safeSessions(date)
                                                .findAny()
                                                .isEmpty())
                                        .mapToInt(date -> left.getOrDefault(date, 0))
                                        .sum(),
                                group.getValue().stream().anyMatch(holds::overlapsAnother),
                                holds.timesWithSeats(group.getValue()),
                                open,
                                holds.suggestion(group.getValue())
                                        .filter(open::contains)
                                        .orElse(null));
                    })
                    .filter(old -> !old.choices().isEmpty())
                    .toList();
        });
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
            List<Booking> bookings = leftBehind(tx, resource).keySet().stream()
                    .filter(slot -> moves.containsKey(WeeklyTime.of(slot, resource)))
                    .flatMap(slot -> tx.bookings().liveAt(resourceId, slot).keySet().stream())
                    .limit(MAX_BOOKINGS + 1L)
                    .toList();
            if (bookings.size() > MAX_BOOKINGS) {
                throw Refusal.because(Code.INVALID_REQUEST, "fault.move.many|" + MAX_BOOKINGS);
            }
            BookingLocks locks = lifecycle.lockToChange(
                    tx, resourceId, bookings.stream().map(Booking::memberId).toList());
            MoveDecision decision = MoveDecision.of(tx, resource, moves, clock.instant());
            locks.seats().saveClosures(decision.withCancelledDates());
            Result result = new ClassMove(locks, locks.resource(resourceId), decision, clock.instant()).run(bookings);
            lifecycle.availabilityChanged(locks);
            return result;
        });
    }

    /** A date that the first or last day leaves out has no weekly time to move to. */
    private Map<Slot, Integer> leftBehind(Transaction tx, Resource resource) {
        if (!resource.isClass() || resource.archived()) {
            return Map.of();
        }
        Map<Slot, Integer> times = OffSchedule.times(tx, resource, clock.instant());
        times.keySet().removeIf(slot -> !resource.ownRules().isWithinDays(slot.start()));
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
