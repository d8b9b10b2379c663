package dev.bookpost.application.studio.calendar;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.bookpost.application.studio.bookingfacts.Remarks;
import dev.bookpost.application.studio.memberdirectory.VisitBatches;
import dev.bookpost.domain.Page;
import dev.bookpost.domain.studio.Transaction;
import dev.bookpost.domain.studio.Transactions;
import dev.bookpost.domain.studio.booking.Booking;
import dev.bookpost.domain.studio.booking.BookingRepository.Filter;
import dev.bookpost.domain.studio.booking.BookingState;
import dev.bookpost.domain.studio.booking.Resource;
import dev.bookpost.domain.studio.booking.SharedSchedule;
import dev.bookpost.domain.studio.booking.Substitution;
import dev.bookpost.domain.studio.booking.Visit;
import dev.bookpost.domain.studio.changepolicy.ChangePolicy;
import dev.bookpost.domain.studio.emails.CalendarEntry;
import dev.bookpost.domain.studio.member.Member;
import dev.bookpost.domain.studio.time.Slot;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneId;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.UUID;
import java.util.function.BiFunction;
import java.util.function.BiPredicate;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** The events of a feed. Classes are counted at once. Bookings are streamed: each batch is read in a transaction of its own when it is needed. */
@NullMarked
record FeedEntries(Transactions transactions, Member reader, Slot period, Instant now, String publicUrl) {
    private static final int BATCH = 1_000;

    /** How many are booked at each time of some classes, and the classes' revisions. */
    private record Classes(Map<UUID, Map<Slot, Integer>> booked, Map<UUID, Integer> revisions) {}

    /** Returns one event for each class, and one for each other booking. */
    Stream<CalendarEntry> ofStudio(Transaction tx, List<Resource> resources) {
        Classes all = readClasses(tx, resources.stream());
        Filter whole = new Filter(null, null, null, period.start(), period.end());
        return Stream.concat(
                resources.stream()
                        .filter(Resource::isClass)
                        .flatMap(resource -> classes(all, resource, whole, slot -> true)),
                visitsOutsideClasses(resources).map(this::entry));
    }

    /** Returns one event for each booking of a member. */
    Stream<CalendarEntry> ofBookings(UUID memberId) {
        return visits(new Filter(null, null, memberId, period.start(), period.end()))
                .map(this::entry);
    }

    /** Returns one event for each class that someone teaches, and one for each of their other bookings. */
    Stream<CalendarEntry> ofTeacher(
            Transaction tx, String teacher, List<Resource> resources, List<Substitution> substitutions) {
        SharedSchedule schedule = new SharedSchedule(List.of(), Map.of(), substitutions);
        List<Resource> taught = resources.stream()
                .filter(resource ->
                        periodsOf(teacher, resource, substitutions).findAny().isPresent())
                .toList();
        BiPredicate<Resource, Slot> teaches =
                (resource, slot) -> schedule.teacherAt(resource, slot.start()).equalsIgnoreCase(teacher);
        Classes all = readClasses(tx, taught.stream());
        return Stream.concat(
                taught.stream()
                        .filter(Resource::isClass)
                        .flatMap(resource -> periodsOf(teacher, resource, substitutions)
                                .flatMap(span -> classes(
                                        all,
                                        resource,
                                        new Filter(null, resource.id(), null, span.start(), span.end()),
                                        slot -> teaches.test(resource, slot)
                                                && span.overlaps(slot)
                                                && (span.equals(period)
                                                        || !slot.start().isBefore(span.start()))))),
                visitsOutsideClasses(taught)
                        .filter(visit ->
                                teaches.test(visit.resource(), visit.booking().slot()))
                        .map(this::entry));
    }

    private Stream<Visit> visitsOutsideClasses(List<Resource> resources) {
        Set<UUID> ids = resources.stream()
                .filter(resource -> !resource.isClass())
                .map(Resource::id)
                .collect(Collectors.toSet());
        return visits((tx, request) -> tx.bookings().listOf(ids, period, request))
                .filter(visit -> ids.contains(visit.resource().id()));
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

    private Classes readClasses(Transaction tx, Stream<Resource> resources) {
        Set<UUID> ids = resources.filter(Resource::isClass).map(Resource::id).collect(Collectors.toSet());
        return new Classes(
                tx.bookings().countLiveOf(ids, period), tx.schedules().revisions());
    }

    /** Empty classes start today, because the timetable of earlier days is not known. */
    private Stream<CalendarEntry> classes(Classes all, Resource resource, Filter filter, Predicate<Slot> wanted) {
        Map<Slot, Integer> booked = all.booked().getOrDefault(resource.id(), Map.of());
        int revision = all.revisions().getOrDefault(resource.id(), 0);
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
        return visits((tx, request) -> tx.bookings().list(filter, request));
    }

    private Stream<Visit> visits(BiFunction<Transaction, Page.Request, Page<Booking>> query) {
        // The first batch is also read lazily, so that it does not nest in the caller's transaction.
        return Stream.of(query)
                .flatMap(_ -> Stream.iterate(
                        batch(query, null),
                        Objects::nonNull,
                        last -> last.next() == null ? null : batch(query, last.next())))
                .flatMap(batch -> batch.items().stream())
                .filter(visit -> visit.booking().state().isLive()
                        && !ChangePolicy.isCalledOff(visit.booking(), visit.resource(), now));
    }

    private Page<Visit> batch(BiFunction<Transaction, Page.Request, Page<Booking>> query, @Nullable String cursor) {
        return transactions.call(tx -> VisitBatches.complete(tx, query.apply(tx, new Page.Request(cursor, BATCH))));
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
                Remarks.place(resource, reader.locale()),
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
                Remarks.place(resource, reader.locale()),
                publicUrl + "/studio/bookings?" + query);
    }
}
