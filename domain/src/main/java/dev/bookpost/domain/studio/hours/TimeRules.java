package dev.bookpost.domain.studio.hours;

import dev.bookpost.domain.studio.refusal.Refusal.Code;
import dev.bookpost.domain.studio.time.Slot;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.ZoneId;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Which times of a resource can be asked for.
 *
 * @param days on which sessions can start
 * @param lengths in minutes; none: any up to a month
 * @param everyMinutes between two starts, counted from each opening; 0: a booking can start at any time
 * @param breakMinutes after each booking
 * @param course whether staff have made it a course, whose dates all open for booking with the first
 */
public record TimeRules(
        ZoneId zone, OpeningHours hours, DayRange days, List<Closure> closures, List<Integer> lengths,
        int everyMinutes, int breakMinutes, int noticeHours, int horizonDays, boolean course) {

    public static final Duration LONGEST = Duration.ofDays(31);
    private static final int OFFERED_EVERY_MINUTES = 30;
    private static final int MINUTES_PER_DAY = 24 * 60;
    private static final int USUAL_LENGTH = 60;
    private static final int MAX_HORIZON_DAYS = 10_000;

    /** The only judge of a time: what is offered has passed it too. */
    public Optional<Code> objectionTo(Slot slot, Instant now) {
        if (slot.start().isBefore(earliest(now))) {
            return Optional.of(Code.TOO_SOON);
        }
        if (!isWithinDays(slot.start())) { // before the horizon, because that time will never open
            return Optional.of(Code.OUTSIDE_HOURS);
        }
        if (slot.start().isAfter(latest(now))) {
            return Optional.of(Code.TOO_FAR_AHEAD);
        }
        if (slot.length().compareTo(LONGEST) > 0 && !slot.equals(slotAt(slot.start(), (int) LONGEST.toMinutes()))) {
            return Optional.of(Code.OFF_GRID); // before the hours are walked through
        }
        if (!isOpen(slot)) {
            return Optional.of(Code.OUTSIDE_HOURS);
        }
        return hasKnownLength(slot) && isOnGrid(slot.start()) ? Optional.empty() : Optional.of(Code.OFF_GRID);
    }

    /** With the window overridden, any time that has not ended passes if it fits the hours, grid and lengths. */
    public Optional<Code> objectionTo(Slot slot, Instant now, BookingWindow window) {
        if (window == BookingWindow.ENFORCED) {
            return objectionTo(slot, now);
        }
        if (!slot.end().isAfter(now)) {
            return Optional.of(Code.TOO_SOON);
        }
        return withoutWindow().objectionTo(slot, slot.start().isBefore(now) ? slot.start() : now);
    }

    /** A running booking can get any length. Only the time that is added must be open. */
    public Optional<Code> objectionToNewEnd(Slot running, Instant end, Instant now) {
        if (!end.isAfter(now)) {
            return Optional.of(Code.TOO_SOON);
        }
        if (end.isAfter(running.start().plus(LONGEST))) {
            return Optional.of(Code.OFF_GRID);
        }
        boolean closed = end.isAfter(running.end()) && !isOpen(new Slot(running.end(), end));
        return closed ? Optional.of(Code.OUTSIDE_HOURS) : Optional.empty();
    }

    /** Whether a session with this start lies between the first and the last day. It may end after the last. */
    public boolean isWithinDays(Instant start) {
        return days.includes(start, zone);
    }

    /** Whether the last day is over. */
    public boolean hasEnded(Instant now) {
        return days.endsBefore(LocalDate.ofInstant(now, zone));
    }

    public TimeRules withDays(DayRange other) {
        return new TimeRules(zone, hours, other, closures, lengths, everyMinutes, breakMinutes, noticeHours, horizonDays, course);
    }

    private boolean isOpen(Slot slot) {
        return hours.cover(slot, zone) && !isClosed(slot);
    }

    /** Whether a closure overlaps the slot. */
    public boolean isClosed(Slot slot) {
        return closures.stream().anyMatch(closure -> closure.concerns(slot, zone));
    }

    /** Whether the slot fits the hours, start times and lengths, regardless of closures and the booking window. */
    public boolean isScheduled(Slot slot) {
        return withOnlyClosures(List.of()).withoutWindow().objectionTo(slot, slot.start()).isEmpty();
    }

    /** Returns the times of the shortest length on a day, whether or not they can still be booked. */
    public List<Slot> scheduledOn(LocalDate day) {
        return withoutWindow().slotsOn(day, shortestLength(), day.atStartOfDay(zone).toInstant());
    }

    /** A length of whole days ends at the local time at which it starts, also when the clocks change. */
    public Slot slotAt(Instant start, int minutes) {
        return minutes % MINUTES_PER_DAY == 0
                ? new Slot(start, start.atZone(zone).plusDays(minutes / MINUTES_PER_DAY).toInstant())
                : Slot.of(start, Duration.ofMinutes(minutes));
    }

    /** Returns a slot as long as another one, in whole local days if the other is. */
    public Slot repeatAt(Instant start, Slot other) {
        int minutes = minutesOf(other);
        return minutes > 0 && slotAt(other.start(), minutes).equals(other)
                ? slotAt(start, minutes)
                : Slot.of(start, other.length());
    }

    /** Returns the length that {@link #slotAt} takes to produce this slot. */
    public int minutesOf(Slot slot) {
        int minutes = (int) Math.min(slot.length().toMinutes(), 2 * LONGEST.toMinutes());
        int wholeDays = (minutes + MINUTES_PER_DAY / 2) / MINUTES_PER_DAY * MINUTES_PER_DAY;
        return wholeDays > 0 && slotAt(slot.start(), wholeDays).equals(slot) ? wholeDays : minutes;
    }

    /** Explains a day on which no time of this length is free. */
    public DayStatus whyNothingIsFree(LocalDate day, int minutes, Instant now) {
        List<Slot> scheduled = withoutWindow().slotsOn(day, minutes, day.atStartOfDay(zone).toInstant());
        if (scheduled.isEmpty()) {
            return DayStatus.CLOSED;
        }
        if (scheduled.stream().anyMatch(slot -> slot.start().isAfter(latest(now)))) {
            return DayStatus.NOT_OPEN_YET;
        }
        return slotsOn(day, minutes, now).isEmpty() ? DayStatus.TOO_LATE : DayStatus.FULL;
    }

    /** The next days on which to look for free times: inside the booking window, and not covered by a closure. */
    public List<LocalDate> daysToSearch(Instant from, int count, Instant now) {
        LocalDate first = days.startingFrom(LocalDate.ofInstant(nearestBookable(from, now), zone));
        LocalDate last = LocalDate.ofInstant(latest(now), zone);
        return Stream.iterate(first, day -> !day.isAfter(last) && days.includes(day), day -> day.plusDays(1))
                .filter(day -> !isClosedThroughout(day.atStartOfDay(), day.plusDays(1).atStartOfDay()))
                .limit(count)
                .toList();
    }

    public boolean isClosedThroughout(LocalDateTime from, LocalDateTime to) {
        return closures.stream().anyMatch(closure -> !closure.from().isAfter(from) && !closure.to().isBefore(to));
    }

    /** Everything that starts on this day and can be asked for; it may have opened on the day before. */
    public List<Slot> slotsOn(LocalDate day, int minutes, Instant now) {
        Duration step = Duration.ofMinutes(everyMinutes == 0 ? OFFERED_EVERY_MINUTES : everyMinutes);
        return Stream.of(day.minusDays(1), day)
                .flatMap(opened -> hours.on(opened, zone).stream())
                .flatMap(opening -> Stream.iterate(
                        opening.start(), start -> start.isBefore(opening.end()), start -> start.plus(step)))
                .filter(start -> LocalDate.ofInstant(start, zone).equals(day))
                .distinct() // openings can overlap
                .filter(start -> !new BackToBack(this).isMidSession(start))
                .map(start -> slotAt(start, minutes))
                .filter(slot -> objectionTo(slot, now).isEmpty())
                .toList();
    }

    public TimeRules withClosures(List<Closure> more) {
        return withOnlyClosures(Stream.concat(closures.stream(), more.stream()).toList());
    }

    public TimeRules withOnlyClosures(List<Closure> all) {
        return new TimeRules(zone, hours, days, all, lengths, everyMinutes, breakMinutes, noticeHours, horizonDays, course);
    }

    public TimeRules withoutWindow() {
        return new TimeRules(zone, hours, days, closures, lengths, everyMinutes, breakMinutes, 0, MAX_HORIZON_DAYS, course);
    }

    public TimeRules withoutNotice() {
        return new TimeRules(zone, hours, days, closures, lengths, everyMinutes, breakMinutes, 0, horizonDays, course);
    }

    public Slot withBreak(Slot slot) {
        return new Slot(slot.start(), slot.end().plus(Duration.ofMinutes(breakMinutes)));
    }

    /** Everything that can begin on these days, of which the last is not one; a booking can run over midnight. */
    public Slot days(LocalDate from, LocalDate to) {
        return new Slot(from.atStartOfDay(zone).toInstant(), to.atStartOfDay(zone).toInstant().plus(LONGEST));
    }

    /** Where to look for other times in place of one that cannot be had. */
    public Instant nearestBookable(Instant wanted, Instant now) {
        return wanted.isBefore(earliest(now)) ? earliest(now) : wanted.isAfter(latest(now)) ? latest(now) : wanted;
    }

    public int shortestLength() {
        return lengths.isEmpty() ? USUAL_LENGTH : Collections.min(lengths);
    }

    public int nearestLength(Duration wanted) {
        int minutes = (int) Math.clamp(wanted.toMinutes(), 1, LONGEST.toMinutes());
        return lengths.isEmpty() || lengths.contains(minutes) ? minutes : lengths.getFirst();
    }

    /** Returns when members can first book a time. */
    public Instant opensAt(Slot slot) {
        return courseSpan().map(Slot::start).filter(slot.start()::isAfter).orElse(slot.start()).minus(Duration.ofDays(horizonDays));
    }

    /** Returns the period from a course's first opening to the end of its last day, whatever is closed. */
    private Optional<Slot> courseSpan() {
        if (!course || days.first() == null || days.last() == null) {
            return Optional.empty();
        }
        Instant end = days.last().plusDays(1).atStartOfDay(zone).toInstant();
        return days.first().datesUntil(days.first().plusDays(8))
                .flatMap(day -> hours.on(day, zone).stream().map(Slot::start).sorted())
                .findFirst()
                .filter(end::isAfter)
                .map(start -> new Slot(start, end));
    }

    private Instant earliest(Instant now) {
        return now.plus(Duration.ofHours(noticeHours));
    }

    private Instant latest(Instant now) {
        Instant horizon = now.plus(Duration.ofDays(horizonDays));
        return courseSpan().filter(span -> !span.start().isAfter(horizon)).map(Slot::end).filter(horizon::isBefore).orElse(horizon);
    }

    private boolean hasKnownLength(Slot slot) {
        boolean wholeMinutes = slot.length().toSecondsPart() == 0;
        return wholeMinutes && (lengths.isEmpty() || lengths.contains((int) slot.length().toMinutes())
                || lengths.contains(minutesOf(slot)));
    }

    private boolean isOnGrid(Instant start) {
        if (everyMinutes == 0) {
            return true;
        }
        Instant opening = hours.at(start, zone).orElseThrow().start();
        if (everyMinutes >= MINUTES_PER_DAY) { // a day of 25 hours has no second start
            return start.equals(opening);
        }
        return Duration.between(opening, start).toNanos() % Duration.ofMinutes(everyMinutes).toNanos() == 0;
    }
}
