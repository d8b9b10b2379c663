package dev.bookpost.application.studio.timetable;

import dev.bookpost.application.studio.access.Access;
import dev.bookpost.domain.studio.Transaction;
import dev.bookpost.domain.studio.Transactions;
import dev.bookpost.domain.studio.booking.BookingRepository.Filter;
import dev.bookpost.domain.studio.booking.Resource;
import dev.bookpost.domain.studio.booking.SharedSchedule;
import dev.bookpost.domain.studio.member.Member;
import dev.bookpost.domain.studio.time.Slot;
import java.time.Clock;
import java.time.Instant;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/** Finds what else a teacher has on the day of a cancelled class. Cancelling frees the teacher, who may be ill. */
@NullMarked
public record TeacherTimes(Transactions transactions, Clock clock) {
    /**
     * A period that staff can close.
     *
     * @param bookings how many bookings that would cancel
     * @param sameTime whether it is at the time of the cancelled class
     */
    public record OpenTime(Resource resource, Slot period, int bookings, boolean sameTime) {}

    /** Returns the teacher's open times, starting with those during the class. It is empty if the class is not closed. */
    public List<OpenTime> besides(Member reader, Resource cancelled, Slot session) {
        Access.toRead(reader);
        if (cancelled.requirements().teacher().isEmpty() || !cancelled.rules().isClosed(session)) {
            return List.of();
        }
        LocalDate date = LocalDate.ofInstant(session.start(), cancelled.rules().zone());
        Slot day = Slot.ofDays(date, date.plusDays(1), cancelled.rules().zone());
        return transactions.call(tx -> {
            SharedSchedule schedule = tx.bookings().sharedSchedule(day);
            String teacher = schedule.teacherAt(cancelled, session.start());
            Map<UUID, Map<Slot, Integer>> booked = countUpcoming(tx, day);
            Map<Resource, List<Slot>> periods = new LinkedHashMap<>();
            for (Resource resource : tx.resources().all()) {
                if (!resource.requirements().teacher().isEmpty()) {
                    Predicate<Slot> teaches =
                            slot -> schedule.teacherAt(resource, slot.start()).equalsIgnoreCase(teacher);
                    Set<Slot> times =
                            booked.getOrDefault(resource.id(), Map.of()).keySet();
                    periods.put(
                            resource, lessons(resource, date, times, teaches).periods(resource, session));
                }
            }
            // A late lesson can reach into the bookings of the next day.
            Slot span = periods.values().stream().flatMap(List::stream).reduce(day, TeacherTimes::enclosing);
            Map<UUID, Map<Slot, Integer>> counts = span.equals(day) ? booked : countUpcoming(tx, span);
            List<OpenTime> found = new ArrayList<>();
            periods.forEach(
                    (resource, own) -> own.forEach(period -> found.add(openTime(resource, period, session, counts))));
            found.sort(Comparator.comparing((OpenTime time) -> !time.sameTime())
                    .thenComparing(time -> time.period().start()));
            return found;
        });
    }

    private static OpenTime openTime(
            Resource resource, Slot period, Slot session, Map<UUID, Map<Slot, Integer>> counts) {
        int bookings = counts.getOrDefault(resource.id(), Map.of()).entrySet().stream()
                .filter(time -> time.getKey().overlaps(period))
                .mapToInt(Map.Entry::getValue)
                .sum();
        boolean sameTime = period.overlaps(session)
                && (resource.isClass() || period.intersection(session).equals(period));
        return new OpenTime(resource, period, bookings, sameTime);
    }

    private Lessons lessons(Resource resource, LocalDate date, Set<Slot> booked, Predicate<Slot> teaches) {
        List<Slot> all = Stream.concat(resource.scheduledOn(date).stream(), booked.stream())
                .distinct()
                .sorted(Comparator.comparing(Slot::start))
                .toList();
        List<Slot> bookedWithOthers = booked.stream().filter(teaches.negate()).toList();
        List<Slot> own = all.stream()
                .filter(teaches)
                .filter(slot -> slot.start().isAfter(clock.instant())
                        && !resource.rules().isClosed(slot))
                .filter(slot -> bookedWithOthers.stream().noneMatch(slot::overlaps))
                .toList();
        return new Lessons(
                own, all.stream().filter(teaches.negate()).map(Slot::start).toList());
    }

    /**
     * One resource's times on the day, in order.
     *
     * @param own the teacher's, if they can be closed without cancelling a booking with another teacher
     * @param otherStarts when the lessons of other teachers start
     */
    private record Lessons(List<Slot> own, List<Instant> otherStarts) {

        /** A class is closed session by session. Private lessons are closed during the cancelled class, or for the day. */
        List<Slot> periods(Resource resource, Slot session) {
            if (resource.isClass()) {
                return own;
            }
            Map<Instant, Slot> runs = new TreeMap<>();
            for (Slot slot : own) {
                // Start times can overlap: the 17:30 lesson is closed only until 18:00 if a substitute takes over then.
                Instant handover = otherStarts.stream()
                        .filter(slot.start()::isBefore)
                        .findFirst()
                        .orElse(Instant.MAX);
                runs.merge(
                        handover,
                        new Slot(slot.start(), Collections.min(List.of(slot.end(), handover))),
                        TeacherTimes::enclosing);
            }
            Stream<Slot> duringClass = runs.values().stream()
                    .filter(session::overlaps)
                    .map(session::intersection)
                    .filter(period -> own.stream().anyMatch(period::overlaps));
            return Stream.concat(runs.values().stream(), duringClass).distinct().toList();
        }
    }

    private Map<UUID, Map<Slot, Integer>> countUpcoming(Transaction tx, Slot period) {
        Instant from = Collections.max(List.of(period.start(), clock.instant()));
        return tx.bookings().countLiveByResource(new Filter(null, null, null, from, period.end()));
    }

    private static Slot enclosing(Slot first, Slot second) {
        return new Slot(
                Collections.min(List.of(first.start(), second.start())),
                Collections.max(List.of(first.end(), second.end())));
    }
}
