package dev.bookpost.application.timetable.internal;

import dev.bookpost.application.member.Access;
import dev.bookpost.domain.Transaction;
import dev.bookpost.domain.Transactions;
import dev.bookpost.domain.booking.BookingRepository.Filter;
import dev.bookpost.domain.booking.Resource;
import dev.bookpost.domain.booking.SharedSchedule;
import dev.bookpost.domain.booking.Slot;
import dev.bookpost.domain.member.Member;
import java.time.Clock;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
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
            List<OpenTime> found = new ArrayList<>();
            for (Resource resource : tx.resources().all()) {
                if (!resource.requirements().teacher().isEmpty()) {
                    Predicate<Slot> teaches =
                            slot -> schedule.teacherAt(resource, slot.start()).equalsIgnoreCase(teacher);
                    for (Slot period : periods(resource, openSlots(tx, resource, date, day), teaches, session)) {
                        int bookings = tx.bookings().countLive(upcoming(resource, period));
                        boolean sameTime = period.equals(session) || (resource.isClass() && period.overlaps(session));
                        found.add(new OpenTime(resource, period, bookings, sameTime));
                    }
                }
            }
            found.sort(Comparator.comparing((OpenTime time) -> !time.sameTime())
                    .thenComparing(time -> time.period().start()));
            return found;
        });
    }

    /** Returns the times that are offered or booked, have not begun and are not closed, in order. */
    private List<Slot> openSlots(Transaction tx, Resource resource, LocalDate date, Slot day) {
        return Stream.concat(
                        resource.scheduledOn(date).stream(),
                        tx.bookings().countLiveByTime(upcoming(resource, day)).keySet().stream())
                .filter(slot -> slot.start().isAfter(clock.instant())
                        && !resource.rules().isClosed(slot))
                .distinct()
                .sorted(Comparator.comparing(Slot::start))
                .toList();
    }

    /** A class is closed session by session. Private lessons are closed during the cancelled class, or for the day. */
    private static List<Slot> periods(Resource resource, List<Slot> open, Predicate<Slot> teaches, Slot session) {
        if (resource.isClass()) {
            return open.stream().filter(teaches).toList();
        }
        List<Slot> periods = new ArrayList<>();
        boolean continues = false;
        for (Slot slot : open) {
            boolean own = teaches.test(slot);
            if (own && continues) {
                Slot earlier = periods.removeLast();
                periods.add(new Slot(earlier.start(), Collections.max(List.of(earlier.end(), slot.end()))));
            } else if (own) {
                periods.add(slot);
            }
            continues = own; // a lesson that a substitute has taken stays open
        }
        if (!periods.contains(session) && open.stream().filter(teaches).anyMatch(session::overlaps)) {
            periods.add(session);
        }
        return periods;
    }

    private Filter upcoming(Resource resource, Slot period) {
        return new Filter(
                null, resource.id(), null, Collections.max(List.of(period.start(), clock.instant())), period.end());
    }
}
