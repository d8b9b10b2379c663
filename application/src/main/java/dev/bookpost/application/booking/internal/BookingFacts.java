package dev.bookpost.application.booking.internal;

import dev.bookpost.domain.Transaction;
import dev.bookpost.domain.booking.Booking;
import dev.bookpost.domain.booking.BookingRepository.Filter;
import dev.bookpost.domain.booking.BookingState.Status;
import dev.bookpost.domain.booking.CalendarEntry;
import dev.bookpost.domain.booking.Resource;
import dev.bookpost.domain.booking.SharedSchedule;
import dev.bookpost.domain.booking.Slot;
import dev.bookpost.domain.booking.Studio;
import dev.bookpost.domain.booking.Substitution;
import dev.bookpost.domain.pass.Pass;
import dev.bookpost.domain.studio.StudioRepositories;
import dev.bookpost.domain.studio.internal.BookingTerms.Mark;
import dev.bookpost.domain.studio.internal.ChangePolicy;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/** Looks up what a booking's own row does not say. */
@NullMarked
public record BookingFacts(Transaction tx) {

    public ChangePolicy policy(Booking booking, Resource resource) {
        return new ChangePolicy(
                booking, resource, StudioRepositories.of(tx).terms().find(booking.id()));
    }

    /** Whether staff asked for this pending booking, so that it does not wait for its member's address. */
    public boolean isVouchedFor(Booking booking) {
        return StudioRepositories.of(tx).terms().find(booking.id()).has(Mark.ADDRESS_VOUCHED);
    }

    /** Returns the substitute, or else the regular teacher, or else an empty string. */
    public String teacher(Resource resource, Slot slot) {
        if (resource.requirements().teacher().isEmpty()) {
            return "";
        }
        List<Substitution> substitutions =
                StudioRepositories.of(tx).substitutions().during(slot);
        return new SharedSchedule(List.of(), Map.of(), substitutions).teacherAt(resource, slot.start());
    }

    /** Returns the passes that the bookings of one member were charged to, with their current balances. */
    public List<Pass> passes(List<Booking> bookings) {
        Set<UUID> ids = bookings.stream()
                .flatMap(booking -> Stream.ofNullable(booking.details().passId()))
                .collect(Collectors.toSet());
        return ids.isEmpty()
                ? List.of()
                : StudioRepositories.of(tx).passes().of(bookings.getFirst().memberId()).stream()
                        .filter(pass -> ids.contains(pass.id()))
                        .toList();
    }

    /** Returns the pass that a new booking would be charged to. */
    public Optional<Pass> usablePass(UUID memberId, Resource resource, Slot slot) {
        List<Pass> covering = StudioRepositories.of(tx).passes().of(memberId).stream()
                .filter(pass -> pass.covers(resource, slot))
                .toList();
        return covering.stream()
                .filter(pass -> pass.remaining() > 0)
                .findFirst()
                .or(() -> covering.isEmpty()
                        ? Optional.empty()
                        : lateCancellation(memberId, resource, slot)
                                .map(paid -> passes(List.of(paid)).getFirst()));
    }

    /** Finds a late cancellation of this very seat, or an expired offer of it, whose visit can pay for taking it back. */
    public Optional<Booking> lateCancellation(UUID memberId, Resource resource, Slot slot) {
        return tx
                .bookings()
                .withMembers(new Filter(null, resource.id(), memberId, slot.start(), slot.end()))
                .keySet()
                .stream()
                .filter(booking -> booking.details().cancelledLate()
                        && !booking.details().waived()
                        && booking.slot().start().equals(slot.start()))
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
        List<Booking> pending = tx.bookings().findAhead(booking.memberId(), from).stream()
                .filter(date -> seriesId.equals(date.details().seriesId())
                        && date.state().status() == Status.PENDING)
                .filter(date -> !resource.isCalledOff(date.slot()))
                .toList();
        Set<UUID> separate = StudioRepositories.of(tx)
                .terms()
                .marked(pending.stream().map(Booking::id).toList(), Mark.EMAILED_SEPARATELY);
        List<Booking> together =
                pending.stream().filter(date -> !separate.contains(date.id())).toList();
        return together.stream().anyMatch(date -> date.id().equals(booking.id())) ? together : List.of(booking);
    }

    /** Returns the current form of the calendar entries that earlier emails added. The summary of a series added none. */
    public List<CalendarEntry> emailedEntries(List<Booking> bookings, Resource resource, Locale locale) {
        Set<UUID> separate = StudioRepositories.of(tx)
                .terms()
                .marked(bookings.stream().map(Booking::id).toList(), Mark.EMAILED_SEPARATELY);
        Studio studio = resource.studio();
        return bookings.stream()
                .filter(booking -> booking.state().status() == Status.CONFIRMED)
                .filter(booking -> booking.details().seriesId() == null || separate.contains(booking.id()))
                .map(booking -> new CalendarEntry(
                        booking.id(),
                        booking.revision(),
                        booking.state(),
                        booking.slot(),
                        CalendarEntry.title(
                                resource.name().in(locale), studio.name().in(locale)),
                        CalendarEntry.place(
                                resource.place(locale), studio.address().in(locale)),
                        "/bookings/" + booking.id()))
                .toList();
    }
}
