package dev.bookpost.application.studio.timetable;

import dev.bookpost.application.studio.access.Access;
import dev.bookpost.application.studio.booking.Reminders;
import dev.bookpost.application.studio.classmove.OffSchedule;
import dev.bookpost.application.studio.lifecycle.BookingLifecycle;
import dev.bookpost.application.studio.lifecycle.BookingLocks;
import dev.bookpost.domain.studio.Transaction;
import dev.bookpost.domain.studio.Transactions;
import dev.bookpost.domain.studio.booking.Booking;
import dev.bookpost.domain.studio.booking.BookingRepository.Filter;
import dev.bookpost.domain.studio.booking.BookingState;
import dev.bookpost.domain.studio.booking.Occupancy;
import dev.bookpost.domain.studio.booking.Requirements;
import dev.bookpost.domain.studio.booking.Resource;
import dev.bookpost.domain.studio.booking.SharedSchedule;
import dev.bookpost.domain.studio.booking.Substitution;
import dev.bookpost.domain.studio.booking.Visit;
import dev.bookpost.domain.studio.events.StudioEvent;
import dev.bookpost.domain.studio.hours.BookingWindow;
import dev.bookpost.domain.studio.hours.DayRange;
import dev.bookpost.domain.studio.hours.TimeRules;
import dev.bookpost.domain.studio.member.Member;
import dev.bookpost.domain.studio.refusal.Faults;
import dev.bookpost.domain.studio.refusal.Refusal;
import dev.bookpost.domain.studio.refusal.Refusal.Code;
import dev.bookpost.domain.studio.time.Overlaps;
import dev.bookpost.domain.studio.time.Slot;
import dev.bookpost.domain.studio.timetable.SubstitutionRepository;
import dev.bookpost.domain.studio.waitlist.Freed;
import dev.bookpost.domain.studio.waitlist.WaitlistEntry;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.UUID;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/** The week across all classes, and who teaches each one. */
@NullMarked
public record Timetable(Transactions transactions, BookingLifecycle lifecycle, Clock clock) {
    private static final int MAX_OFF_SCHEDULE = 500;
    /** One date of a class. It clashes if its teacher or room is also needed elsewhere. */
    public record Lesson(
            Resource resource, Slot slot, String teacher, int booked, int waiting, boolean bookable, boolean clashes) {
        public int free() {
            return Math.max(0, resource.capacity() - booked);
        }

        public boolean isCancelled() {
            return resource.rules().isClosed(slot);
        }

        public boolean hasSubstitute() {
            return !teacher.equalsIgnoreCase(resource.requirements().teacher());
        }
    }
    /** Returns the classes that start in the seven days from the given one, in order. */
    public List<Lesson> week(LocalDate first) {
        return withCancelled(first, 7).stream()
                .filter(lesson -> !lesson.isCancelled())
                .toList();
    }

    /** Like {@link #week}, but for any number of days, and including the dates that are cancelled or closed. */
    public List<Lesson> withCancelled(LocalDate first, int days) {
        return transactions.call(tx -> {
            Slot week = Slot.ofDays(
                    first, first.plusDays(days), tx.resources().studio().zone());
            List<Resource> classes = tx.resources().all().stream()
                    .filter(resource -> resource.isClass() && !resource.archived())
                    .toList();
            List<WaitlistEntry> waiting = tx.waitlists().list(new Filter(null, null, null, week.start(), week.end()));
            return new BegunLessons(tx, clock.instant())
                    .correct(tx.bookings().occupancies(classes, week).stream()
                            .flatMap(occupancy -> lessons(occupancy, week, waiting))
                            .sorted(Comparator.comparing(lesson -> lesson.slot().start()))
                            .toList());
        });
    }

    private Stream<Lesson> lessons(Occupancy occupancy, Slot week, List<WaitlistEntry> entries) {
        Resource resource = occupancy.resource();
        TimeRules rules = resource.rules();
        TimeRules weekly = rules.withOnlyClosures(List.of()).withDays(DayRange.UNLIMITED);
        Overlaps booked = new Overlaps(
                occupancy.taken().stream().map(Occupancy.Taken::during).toList());
        List<Slot> waiting = entries.stream()
                .filter(entry -> entry.resourceId().equals(resource.id()))
                .map(WaitlistEntry::slot)
                .toList();
        return LocalDate.ofInstant(week.start(), rules.zone())
                .datesUntil(LocalDate.ofInstant(week.end(), rules.zone()).plusDays(1))
                .flatMap(day -> weekly.scheduledOn(day).stream())
                .filter(slot ->
                        !slot.start().isBefore(week.start()) && slot.start().isBefore(week.end()))
                .map(slot -> new Lesson(
                        resource,
                        slot,
                        occupancy.shared().teacherAt(resource, slot.start()),
                        booked.peak(rules.withBreak(slot)),
                        Collections.frequency(waiting, slot),
                        rules.objectionTo(slot, clock.instant()).isEmpty()
                                && !occupancy.isBlocked(slot, clock.instant()),
                        occupancy.shared().clashes(resource, slot, clock.instant())));
    }

    public SharedSchedule sharedSchedule(Slot period) {
        return transactions.call(tx -> tx.bookings().sharedSchedule(period));
    }
    /** Returns who teaches at this time, or an empty string if the resource has no teacher. */
    public String teacher(Resource resource, Slot slot) {
        return resource.requirements().teacher().isEmpty()
                ? ""
                : sharedSchedule(slot).teacherAt(resource, slot.start());
    }
    /** Returns the regular teachers and the coming year's substitutes. */
    public List<String> teachers() {
        return transactions.call(tx -> {
            Set<String> names = new TreeSet<>(String.CASE_INSENSITIVE_ORDER);
            tx.resources()
                    .all()
                    .forEach(resource -> names.add(resource.requirements().teacher()));
            tx.substitutions()
                    .during(Slot.of(clock.instant(), Duration.ofDays(366)))
                    .forEach(change -> names.add(change.teacher()));
            names.remove("");
            return List.copyOf(names);
        });
    }
    /** Returns the first 500 upcoming bookings that no longer fit a resource's opening hours, start times or lengths. */
    public List<Visit> offSchedule(Member reader, Resource resource) {
        Access.toRead(reader);
        return transactions.call(tx -> OffSchedule.visits(tx, resource, clock.instant())
                .limit(MAX_OFF_SCHEDULE)
                .toList());
    }
    /** Counts the bookings of {@link #offSchedule}, including those beyond its limit. */
    public int countOffSchedule(Member reader, Resource resource) {
        Access.toRead(reader);
        return transactions.call(tx -> OffSchedule.count(tx, resource, clock.instant()));
    }

    /** A time that still has bookings although it is closed or no longer in the opening hours. */
    public record OffScheduleTime(Resource resource, Slot slot, int bookings) {}

    /** Returns the upcoming times in a period that have bookings although they are no longer offered. */
    public List<OffScheduleTime> offScheduleTimes(Member reader, Slot period) {
        Access.toRead(reader);
        Instant now = clock.instant();
        return transactions.call(tx -> {
            Map<UUID, Map<Slot, Integer>> booked =
                    tx.bookings().countLiveByResource(new Filter(null, null, null, period.start(), period.end()));
            return tx.resources().all().stream()
                    .flatMap(resource -> booked.getOrDefault(resource.id(), Map.of()).entrySet().stream()
                            .filter(time -> time.getKey().start().isAfter(now))
                            .filter(time -> isOffSchedule(resource, time.getKey(), now))
                            .map(time -> new OffScheduleTime(resource, time.getKey(), time.getValue())))
                    .sorted(Comparator.comparing(time -> time.slot().start()))
                    .toList();
        });
    }

    private static boolean isOffSchedule(Resource resource, Slot slot, Instant now) {
        return resource.rules().objectionTo(slot, now, BookingWindow.OVERRIDDEN).isPresent()
                || resource.isCalledOff(slot);
    }

    /** Sets the teacher of one date and emails the booked members. A blank name restores the regular teacher. */
    public void substitute(Member actor, UUID resourceId, Slot slot, String typedName) {
        substitute(actor, resourceId, slot, typedName, present -> {});
    }

    /** Sets the substitute, unless the check refuses. It is given the session's present teacher under the resource's lock. */
    public void substitute(Member actor, UUID resourceId, Slot slot, String typedName, Consumer<String> check) {
        Access.toRunDesk(actor);
        String name = Requirements.name(typedName);
        transactions.run(tx -> {
            List<UUID> memberIds = lockResourceAndList(tx, resourceId, slot).stream()
                    .map(Booking::memberId)
                    .toList();
            Slot period = tx.resources().get(resourceId).rules().withBreak(slot);
            BookingLocks locks = lifecycle.lockToChange(tx, resourceId, memberIds, Freed.during(List.of(period)));
            Resource resource = locks.resource(resourceId);
            String regular = resource.requirements().teacher();
            new Faults()
                    .unless(!regular.isEmpty(), "teacher", "fault.teacher.none")
                    .refuse();
            resource.rules()
                    .objectionTo(slot, clock.instant(), BookingWindow.OVERRIDDEN)
                    .ifPresent(code -> {
                        throw new Refusal(code);
                    });
            String teacher = name.isEmpty() ? regular : name;
            String present = tx.bookings().sharedSchedule(slot).teacherAt(resource, slot.start());
            if (present.equalsIgnoreCase(teacher)) {
                return;
            }
            check.accept(present);
            assign(tx, resource, slot, teacher);
            tx.events().add(StudioEvent.resourceUpdated(resourceId, clock.instant()));
            for (Booking booking : lockResourceAndList(tx, resourceId, slot)) {
                TeacherChangeEmails.send(locks, booking, teacher, clock.instant());
            }
            new Reminders(clock)
                    .remindAgain(
                            tx, new Filter(BookingState.Status.CONFIRMED, resourceId, null, slot.start(), slot.end()));
            lifecycle.availabilityChanged(locks);
        });
    }

    private void assign(Transaction tx, Resource resource, Slot slot, String teacher) {
        Slot period = resource.rules().withBreak(slot);
        SubstitutionRepository substitutions = tx.substitutions();
        substitutions.removeOverlapping(resource.id(), period);
        if (!teacher.equalsIgnoreCase(resource.requirements().teacher())) {
            substitutions.add(new Substitution(resource.id(), period, teacher));
        }
        if (tx.bookings().sharedSchedule(period).clashes(resource, slot, clock.instant())) {
            throw Refusal.because(Code.SLOT_TAKEN, "fault.teacher.busy");
        }
    }

    private static List<Booking> lockResourceAndList(Transaction tx, UUID resourceId, Slot slot) {
        tx.resources().lockWithShared(List.of(resourceId));
        return tx.bookings().withMembers(new Filter(null, resourceId, null, slot.start(), slot.end())).keySet().stream()
                .filter(booking -> booking.state().isLive())
                .toList();
    }
}
