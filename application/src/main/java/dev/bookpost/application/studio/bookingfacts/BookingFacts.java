package dev.bookpost.application.studio.bookingfacts;

import dev.bookpost.domain.studio.Transaction;
import dev.bookpost.domain.studio.booking.Booking;
import dev.bookpost.domain.studio.booking.BookingState.Status;
import dev.bookpost.domain.studio.booking.Occupancy;
import dev.bookpost.domain.studio.booking.Resource;
import dev.bookpost.domain.studio.booking.SharedSchedule;
import dev.bookpost.domain.studio.booking.Substitution;
import dev.bookpost.domain.studio.changepolicy.BookingTerms;
import dev.bookpost.domain.studio.changepolicy.BookingTerms.Mark;
import dev.bookpost.domain.studio.changepolicy.ChangePolicy;
import dev.bookpost.domain.studio.emails.CalendarEntry;
import dev.bookpost.domain.studio.member.Member;
import dev.bookpost.domain.studio.notice.NotificationTopic;
import dev.bookpost.domain.studio.pass.Pass;
import dev.bookpost.domain.studio.time.Slot;
import java.time.Instant;
import java.util.Collections;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/**
 * Looks up what a booking's own row does not say. It reads terms, teachers and subscribers only once, so the steps of a change share
 * {@code BookingLocks.facts()}, and write their marks through it. It never outlives its transaction.
 */
@NullMarked
public final class BookingFacts {
    private record Session(UUID resourceId, Instant start) {}

    private final Transaction tx;
    private final Map<UUID, BookingTerms> terms = new HashMap<>();
    private final Map<UUID, Optional<Instant>> releasedStarts = new HashMap<>();
    private final Map<Session, String> teachers = new HashMap<>();
    private final Map<NotificationTopic, List<Member>> subscribers = new EnumMap<>(NotificationTopic.class);

    public BookingFacts(Transaction tx) {
        this.tx = tx;
    }

    public Transaction tx() {
        return tx;
    }

    public BookingTerms terms(UUID bookingId) {
        return terms.computeIfAbsent(bookingId, tx.terms()::find);
    }

    /** Reads the terms of several bookings in one query, ahead of {@link #terms}. */
    public void readTerms(List<Booking> bookings) {
        Set<UUID> ids = bookings.stream()
                .map(Booking::id)
                .filter(id -> !terms.containsKey(id))
                .collect(Collectors.toSet());
        if (!ids.isEmpty()) {
            Map<UUID, BookingTerms> found = tx.terms().findAll(ids);
            ids.forEach(id -> terms.put(id, found.getOrDefault(id, BookingTerms.NONE)));
        }
    }

    /** Returns the confirmed time that a member gave up by asking to move the booking. */
    public Optional<Instant> releasedStart(Booking booking) {
        readReleasedStarts(List.of(booking));
        return releasedStarts.getOrDefault(booking.id(), Optional.empty());
    }

    /** Reads {@link #releasedStart} for several bookings in one query. */
    public void readReleasedStarts(List<Booking> bookings) {
        List<UUID> ids = bookings.stream()
                .map(Booking::id)
                .filter(id -> !releasedStarts.containsKey(id))
                .toList();
        if (!ids.isEmpty()) {
            Map<UUID, Instant> found = tx.terms().releasedStarts(ids);
            ids.forEach(id -> releasedStarts.put(id, Optional.ofNullable(found.get(id))));
        }
    }

    /** Notes that a booking is new, so it has no terms to read. */
    public void noteCreated(UUID bookingId) {
        terms.put(bookingId, BookingTerms.NONE);
    }

    public void mark(UUID bookingId, Mark mark) {
        tx.terms().mark(bookingId, mark);
        terms.remove(bookingId);
    }

    public void unmark(UUID bookingId, Mark mark) {
        if (terms(bookingId).has(mark)) {
            tx.terms().unmark(bookingId, mark);
            terms.remove(bookingId);
        }
    }

    public ChangePolicy policy(Booking booking, Resource resource) {
        return new ChangePolicy(booking, resource, terms(booking.id()));
    }

    /** Whether staff asked for this pending booking, so that it does not wait for its member's address. */
    public boolean isVouchedFor(Booking booking) {
        return terms(booking.id()).has(Mark.ADDRESS_VOUCHED);
    }

    /** Whether a booking of an unconfirmed member waits for her address. An offer, a series and a request from staff never do. */
    public boolean isHeldForAddress(Booking booking) {
        return booking.awaitsDecision()
                && !booking.details().offered()
                && booking.details().seriesId() == null
                && !isVouchedFor(booking);
    }

    /** Whether confirming its member's address also books the rest of this booking's course. */
    public boolean holdsCourse(Booking booking) {
        return isHeldForAddress(booking) && terms(booking.id()).has(Mark.HOLDS_COURSE);
    }

    public List<Member> subscribers(NotificationTopic topic) {
        return subscribers.computeIfAbsent(topic, tx.subscriptions()::subscribers);
    }

    /** Reads what is taken during a slot and its break. That includes the substitutes, so it also updates {@link #teacher}. */
    public Occupancy occupancy(Resource resource, Slot slot) {
        Occupancy occupancy =
                tx.bookings().occupancyToBook(resource, resource.rules().withBreak(slot));
        if (!occupancy.shared().equals(SharedSchedule.EMPTY)) { // The empty schedule knows no substitutes.
            teachers.put(
                    new Session(resource.id(), slot.start()), occupancy.shared().teacherAt(resource, slot.start()));
        }
        return occupancy;
    }

    /** Returns the substitute, or else the regular teacher, or else an empty string. */
    public String teacher(Resource resource, Slot slot) {
        if (resource.requirements().teacher().isEmpty()) {
            return "";
        }
        return teachers.computeIfAbsent(new Session(resource.id(), slot.start()), session -> {
            List<Substitution> substitutions = tx.substitutions().during(slot);
            return new SharedSchedule(List.of(), Map.of(), substitutions).teacherAt(resource, slot.start());
        });
    }

    /** Returns the passes that the bookings of one member were charged to, with their current balances. */
    public List<Pass> passes(List<Booking> bookings) {
        Set<UUID> ids = bookings.stream()
                .flatMap(booking -> Stream.ofNullable(booking.details().passId()))
                .collect(Collectors.toSet());
        return ids.isEmpty()
                ? List.of()
                : tx.passes().of(bookings.getFirst().memberId()).stream()
                        .filter(pass -> ids.contains(pass.id()))
                        .toList();
    }

    /** Returns the pass that a new booking would be charged to. */
    public Optional<Pass> usablePass(UUID memberId, Resource resource, Slot slot) {
        return new MemberPasses(tx, Set.of(memberId), slot.start()).usableFor(memberId, resource, slot);
    }

    /** Finds a late cancellation of this very seat, or an expired offer of it, whose visit can pay for taking it back. */
    public Optional<Booking> lateCancellation(UUID memberId, Resource resource, Slot slot) {
        return tx.bookings().findStartingAt(memberId, slot.start()).stream()
                .filter(booking -> MemberPasses.isLateCancellationOf(booking, resource, slot))
                .filter(booking -> passes(List.of(booking)).stream().anyMatch(pass -> pass.covers(resource, slot)))
                .findFirst();
    }

    /**
     * Returns the dates that are decided together with this booking, in order and including itself. A date of a series
     * is on its own once it has had its own email, or while its time is closed.
     */
    public List<Booking> requestOf(Booking booking, Resource resource, Instant now) {
        UUID seriesId = booking.details().seriesId();
        if (seriesId == null || booking.state().status() != Status.PENDING) {
            return List.of(booking);
        }
        Instant from = Collections.min(List.of(now, booking.slot().start()));
        return requestAmong(tx.bookings().findAhead(booking.memberId(), from), booking, resource);
    }

    /** Like {@link #requestOf}, for a pending booking. The upcoming bookings are in order, and include those of its series. */
    public List<Booking> requestAmong(List<Booking> upcoming, Booking booking, Resource resource) {
        UUID seriesId = booking.details().seriesId();
        List<Booking> pending = upcoming.stream()
                .filter(date -> seriesId != null
                        && seriesId.equals(date.details().seriesId())
                        && date.state().status() == Status.PENDING)
                .filter(date -> !resource.isCalledOff(date.slot()))
                .toList();
        readTerms(pending);
        List<Booking> together = pending.stream()
                .filter(date -> !terms(date.id()).has(Mark.EMAILED_SEPARATELY))
                .toList();
        return together.stream().anyMatch(date -> date.id().equals(booking.id())) ? together : List.of(booking);
    }

    /** Returns the ids of the dates of a series that have had an email of their own. */
    public Set<UUID> emailedSeparately(List<Booking> dates) {
        List<UUID> ids = dates.stream().map(Booking::id).toList();
        return tx.terms().marked(ids, Mark.EMAILED_SEPARATELY);
    }

    /** Returns the current form of the calendar entries that earlier emails added. A series' summary added none, unless it is of a course. */
    public List<CalendarEntry> emailedEntries(List<Booking> bookings, Resource resource, Locale locale) {
        Set<UUID> separate = emailedSeparately(bookings);
        return bookings.stream()
                .filter(booking -> booking.state().status() == Status.CONFIRMED)
                .filter(booking ->
                        booking.details().seriesId() == null || resource.isCourse() || separate.contains(booking.id()))
                .map(booking -> calendarEntry(booking, resource, locale, ""))
                .toList();
    }

    /** Takes the URL that the entry's link starts with. Emails leave it empty, and add it when they are sent. */
    public static CalendarEntry calendarEntry(Booking booking, Resource resource, Locale locale, String publicUrl) {
        return new CalendarEntry(
                booking.id(),
                booking.revision(),
                booking.state(),
                booking.slot(),
                CalendarEntry.title(
                        resource.name().in(locale), resource.studio().name().in(locale)),
                Remarks.place(resource, locale),
                publicUrl + "/bookings/" + booking.id());
    }
}
