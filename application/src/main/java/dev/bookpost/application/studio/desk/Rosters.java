package dev.bookpost.application.studio.desk;

import static java.util.Objects.requireNonNull;

import dev.bookpost.application.studio.access.Access;
import dev.bookpost.application.studio.availability.NoShows;
import dev.bookpost.domain.Page;
import dev.bookpost.domain.studio.Transaction;
import dev.bookpost.domain.studio.Transactions;
import dev.bookpost.domain.studio.booking.Booking;
import dev.bookpost.domain.studio.booking.BookingRepository.Filter;
import dev.bookpost.domain.studio.booking.BookingState.Status;
import dev.bookpost.domain.studio.booking.Occupancy;
import dev.bookpost.domain.studio.booking.Resource;
import dev.bookpost.domain.studio.booking.Visit;
import dev.bookpost.domain.studio.member.Member;
import dev.bookpost.domain.studio.time.Slot;
import java.text.Collator;
import java.time.Clock;
import java.time.Instant;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.UUID;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** Reads who is booked, for the staff pages. Each call reads one page or one week. */
@NullMarked
public record Rosters(Transactions transactions, Clock clock) {
    private static final int PAGE_SIZE = 200;

    /**
     * One page of bookings, with counts over all pages.
     *
     * @param booked how many hold a seat
     * @param ahead how many of those have not ended
     * @param atThisTime how many of those are for exactly this resource and period, and do not merely overlap it
     */
    public record Roster(List<Visit> visits, @Nullable String next, int booked, int ahead, int atThisTime) {}

    /** Returns the bookings that match, by start and name. The filter must have a start. */
    public Roster read(Member reader, Filter filter, @Nullable String cursor) {
        Access.toRead(reader);
        Instant now = clock.instant();
        Filter ahead = new Filter(
                filter.status(),
                filter.resourceId(),
                filter.memberId(),
                now.isAfter(filter.from()) ? now : filter.from(),
                filter.to());
        return transactions.call(tx -> {
            Page<Booking> page = tx.bookings().list(filter, new Page.Request(cursor, PAGE_SIZE));
            return new Roster(
                    toVisits(tx, page.items()),
                    page.next(),
                    tx.bookings().countLive(filter),
                    tx.bookings().countLive(ahead),
                    countAtThisTime(tx, filter));
        });
    }

    /**
     * The seats of one time, as staff can fill them.
     *
     * @param held how many are held for people at the class's old time
     * @param noShows how many are vacant, or were until a walk-in took them
     */
    public record Seating(boolean isFull, int held, int noShows) {
        /** For a period of several days or resources. */
        public static final Seating UNKNOWN = new Seating(false, 0, 0);
    }

    public Seating seating(Member reader, Resource resource, Slot slot) {
        Access.toRead(reader);
        return transactions.call(tx -> {
            Occupancy occupancy =
                    tx.bookings().occupancy(resource, resource.rules().withBreak(slot));
            NoShows noShows = new NoShows(tx, clock.instant());
            int vacant = noShows.vacantBookingIds(resource, slot).size();
            return new Seating(
                    vacant == 0 ? !occupancy.fits(slot) : !noShows.hasRoomFor(slot, occupancy),
                    (int) occupancy.taken().stream()
                            .filter(Occupancy.Taken::isHeld)
                            .count(),
                    vacant);
        });
    }

    private static int countAtThisTime(Transaction tx, Filter filter) {
        return filter.resourceId() == null || filter.to() == null
                ? 0
                : tx.bookings()
                        .liveAt(filter.resourceId(), new Slot(filter.from(), filter.to()))
                        .size();
    }

    static List<Visit> toVisits(Transaction tx, List<Booking> bookings) {
        Function<UUID, Resource> resources =
                tx.resources().lookupOf(bookings.stream().map(Booking::resourceId));
        Map<UUID, Member> members =
                tx.members().byId(bookings.stream().map(Booking::memberId).toList());
        return bookings.stream()
                .map(booking -> new Visit(
                        booking,
                        resources.apply(booking.resourceId()),
                        requireNonNull(members.get(booking.memberId()))))
                .sorted(Comparator.comparing(
                                (Visit visit) -> visit.booking().slot().start())
                        .thenComparing(visit -> visit.member().name(), Collator.getInstance(Locale.ROOT)))
                .toList();
    }

    /**
     * A booked time of a resource that is not a class.
     *
     * @param visit the booking, if the resource takes one person at a time
     */
    public record Appointment(
            Resource resource,
            Slot slot,
            int booked,
            boolean pending,
            @Nullable Visit visit) {}

    /** Returns the private lessons and other bookings outside classes in the seven days from the given one. */
    public List<Appointment> appointments(Member reader, LocalDate first) {
        Access.toRead(reader);
        return transactions.call(tx -> {
            Slot week = Slot.ofDays(
                    first, first.plusWeeks(1), tx.resources().studio().zone());
            List<Resource> resources = tx.resources().all().stream()
                    .filter(resource -> !resource.isClass())
                    .toList();
            return resources.isEmpty() ? List.of() : appointments(tx, resources, week);
        });
    }

    private static List<Appointment> appointments(Transaction tx, List<Resource> resources, Slot week) {
        Map<UUID, Map<Slot, Integer>> booked =
                tx.bookings().countLiveByResource(new Filter(null, null, null, week.start(), week.end()));
        Map<UUID, Map<Slot, Integer>> pending = resources.stream().anyMatch(resource -> resource.capacity() > 1)
                ? tx.bookings().countLiveByResource(new Filter(Status.PENDING, null, null, week.start(), week.end()))
                : Map.of();
        Map<UUID, List<Slot>> privateTimes = new HashMap<>();
        List<Appointment> appointments = new ArrayList<>();
        for (Resource resource : resources) {
            Map<Slot, Integer> requested = pending.getOrDefault(resource.id(), Map.of());
            booked.getOrDefault(resource.id(), Map.of()).forEach((slot, count) -> {
                if (resource.capacity() > 1) {
                    appointments.add(new Appointment(resource, slot, count, requested.containsKey(slot), null));
                } else {
                    privateTimes
                            .computeIfAbsent(resource.id(), id -> new ArrayList<>())
                            .add(slot);
                }
            });
        }
        Map<UUID, Resource> byId = resources.stream().collect(Collectors.toMap(Resource::id, resource -> resource));
        tx.bookings().liveAtAny(privateTimes).forEach((booking, member) -> {
            Resource resource = requireNonNull(byId.get(booking.resourceId()));
            boolean isPending = booking.state().status() == Status.PENDING;
            appointments.add(
                    new Appointment(resource, booking.slot(), 1, isPending, new Visit(booking, resource, member)));
        });
        List<UUID> order = resources.stream().map(Resource::id).toList();
        appointments.sort(
                Comparator.comparingInt(time -> order.indexOf(time.resource().id())));
        return appointments;
    }
}
