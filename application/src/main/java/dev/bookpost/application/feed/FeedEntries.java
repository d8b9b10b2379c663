package dev.bookpost.application.feed;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.bookpost.application.booking.Bookings.Visit;
import dev.bookpost.application.directory.internal.VisitBatches;
import dev.bookpost.domain.Page;
import dev.bookpost.domain.Transactions;
import dev.bookpost.domain.booking.Booking;
import dev.bookpost.domain.booking.BookingRepository.Filter;
import dev.bookpost.domain.booking.BookingState;
import dev.bookpost.domain.booking.CalendarEntry;
import dev.bookpost.domain.booking.Resource;
import dev.bookpost.domain.booking.SharedSchedule;
import dev.bookpost.domain.booking.Slot;
import dev.bookpost.domain.booking.Substitution;
import dev.bookpost.domain.member.Member;
import dev.bookpost.domain.studio.StudioRepositories;
import dev.bookpost.domain.studio.internal.ChangePolicy;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneId;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** The events of a feed. Its streams are lazy: each batch is read in a transaction of its own when it is needed. */
@NullMarked
record FeedEntries(Transactions transactions, Member reader, Slot period, Instant now, String publicUrl) {
    private static final int BATCH = 1_000;

    /** Returns one event for each class, and one for each other booking. */
    Stream<CalendarEntry> ofStudio(List<Resource> resources) {
        return resources.stream().flatMap(resource -> {
            Filter filter = new Filter(null, resource.id(), null, period.start(), period.end());
            return resource.isClass()
                    ? classes(resource, filter, slot -> true)
                    : visits(filter).map(this::entry);
        });
    }

    /** Returns one event for each booking of a member. */
    Stream<CalendarEntry> ofBookings(UUID memberId) {
        return visits(new Filter(null, null, memberId, period.start(), period.end()))
                .map(this::entry);
    }

    /** Returns one event for each class that someone teaches, and one for each of their other bookings. */
    Stream<CalendarEntry> ofTeacher(String teacher, List<Resource> resources, List<Substitution> substitutions) {
        SharedSchedule schedule = new SharedSchedule(List.of(), Map.of(), substitutions);
        return resources.stream().flatMap(resource -> {
            Predicate<Slot> teaches =
                    slot -> schedule.teacherAt(resource, slot.start()).equalsIgnoreCase(teacher);
            return periodsOf(teacher, resource, substitutions).flatMap(span -> {
                Predicate<Slot> wanted =
                        teaches.and(slot -> span.equals(period) || !slot.start().isBefore(span.start()));
                Filter filter = new Filter(null, resource.id(), null, span.start(), span.end());
                return resource.isClass()
                        ? classes(resource, filter, wanted.and(span::overlaps))
                        : visits(filter)
                                .filter(visit -> wanted.test(visit.booking().slot()))
                                .map(this::entry);
            });
        });
    }

    /** Returns when someone may be teaching a resource: always if it is theirs, or else when they substitute. */
    private Stream<Slot> periodsOf(String teacher, Resource resource, List<Substitution> substitutions) {
        return resource.requirements().teacher().equalsIgnoreCase(teacher)
                ? Stream.of(period)
                : substitutions.stream()
                        .filter(change -> change.resourceId().equals(resource.id()))
                        .filter(change -> change.teacher().equalsIgnoreCase(teacher))
                        .map(Substitution::slot);
    }

    /** Empty classes start today, because the timetable of earlier days is not known. */
    private Stream<CalendarEntry> classes(Resource resource, Filter filter, Predicate<Slot> wanted) {
        Map<Slot, Integer> booked = transactions.call(tx -> tx.bookings().countLiveByTime(filter));
        int revision = transactions.call(tx -> StudioRepositories.of(tx)
                .schedules()
                .map(stored -> stored.revision(resource.id()))
                .orElse(0));
        ZoneId zone = resource.ownRules().zone();
        Instant first = filter.from().isAfter(now) ? filter.from() : now;
        LocalDate end = LocalDate.ofInstant(filter.to(), zone).plusDays(1);
        Stream<Slot> scheduled = Stream.iterate(LocalDate.ofInstant(first, zone), end::isAfter, day -> day.plusDays(1))
                .flatMap(day -> resource.scheduledOn(day).stream());
        return Stream.concat(booked.keySet().stream(), scheduled)
                .filter(wanted.and(slot -> !resource.isCalledOff(slot, now)))
                .distinct()
                .sorted(Comparator.comparing(Slot::start))
                .map(slot -> entry(resource, slot, booked.getOrDefault(slot, 0), revision));
    }

    private Stream<Visit> visits(Filter filter) {
        // The first batch is also read lazily, so that it does not nest in the caller's transaction.
        return Stream.of(filter)
                .flatMap(unused -> Stream.iterate(
                        batch(filter, null),
                        Objects::nonNull,
                        last -> last.next() == null ? null : batch(filter, last.next())))
                .flatMap(batch -> batch.items().stream())
                .filter(visit -> visit.booking().state().isLive()
                        && !ChangePolicy.isCalledOff(visit.booking(), visit.resource(), now));
    }

    private Page<Visit> batch(Filter filter, @Nullable String cursor) {
        return transactions.call(tx -> VisitBatches.read(tx, filter, new Page.Request(cursor, BATCH)));
    }

    private CalendarEntry entry(Visit visit) {
        Booking booking = visit.booking();
        Resource resource = visit.resource();
        String name = resource.name().in(reader.locale());
        String title = booking.memberId().equals(reader.id())
                ? CalendarEntry.title(name, resource.studio().name().in(reader.locale()))
                : name + " · " + visit.member().name();
        return new CalendarEntry(
                booking.id(),
                booking.revision(),
                booking.state(),
                booking.slot(),
                title,
                place(resource),
                publicUrl + "/bookings/" + booking.id());
    }

    /** The UID depends only on the class and its time, so the event stays the same as people book and cancel. */
    private CalendarEntry entry(Resource resource, Slot slot, int booked, int revision) {
        String query = "resource=" + resource.id() + "&from=" + slot.start() + "&to=" + slot.end();
        return new CalendarEntry(
                UUID.nameUUIDFromBytes(query.getBytes(UTF_8)),
                revision,
                BookingState.confirmed(now),
                slot,
                resource.name().in(reader.locale()) + " · " + booked + "/" + resource.capacity(),
                place(resource),
                publicUrl + "/studio/bookings?" + query);
    }

    private String place(Resource resource) {
        Locale locale = reader.locale();
        return CalendarEntry.place(
                resource.place(locale), resource.studio().address().in(locale));
    }
}
