package dev.bookpost.application.studio.booking;

import static java.util.Objects.requireNonNullElse;

import dev.bookpost.application.studio.access.Access;
import dev.bookpost.application.studio.bookingfacts.BookingView;
import dev.bookpost.application.studio.bookingfacts.OwnOverlaps;
import dev.bookpost.domain.Page;
import dev.bookpost.domain.outbox.TrackedMail;
import dev.bookpost.domain.studio.Transaction;
import dev.bookpost.domain.studio.Transactions;
import dev.bookpost.domain.studio.booking.Booking;
import dev.bookpost.domain.studio.booking.BookingRepository.Filter;
import dev.bookpost.domain.studio.booking.Created;
import dev.bookpost.domain.studio.booking.Resource;
import dev.bookpost.domain.studio.booking.Visit;
import dev.bookpost.domain.studio.emails.BookingMails;
import dev.bookpost.domain.studio.member.Member;
import dev.bookpost.domain.studio.member.Role;
import dev.bookpost.domain.studio.refusal.Refusal;
import dev.bookpost.domain.studio.text.Typed;
import dev.bookpost.domain.studio.time.Slot;
import java.time.Clock;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Function;

/** Reads bookings, and is the entry point for making, moving and cancelling them. */
public record Bookings(Transactions transactions, Approvals approvals, Reminders reminders, Clock clock) {

    private static final int LONGEST_REASON = 500;
    private static final int LONGEST_NOTE = 2_000;

    /**
     * @param memberId for whom
     * @param requestKey the same key gives the same booking again; null: each request books
     * @param confirm whether a confirmation is mailed; a reminder always is
     */
    public record Wish(UUID resourceId, UUID memberId, Slot slot, String note, String requestKey, boolean confirm) {}

    /** Books a time with the default options. */
    public Booking book(Member actor, Wish wish) {
        return book(actor.id(), actor, wish, BookingOptions.DEFAULT).value().booking();
    }

    /** @param callerId the account that sent the request and owns its key; staff can act as another member */
    public Created<BookingView> book(UUID callerId, Member actor, Wish wish, BookingOptions options) {
        return new NewBookings(transactions, approvals, clock).book(callerId, actor, wish, options);
    }

    /** Finds an overlapping booking of the same member, on any resource, that this request did not make itself. */
    public Optional<Booking> atSameTime(Member actor, Wish wish) {
        UUID memberId = requireNonNullElse(wish.memberId(), actor.id());
        return overlapping(actor, memberId, wish.slot(), RequestKeys.bookingId(actor.id(), wish.requestKey()));
    }

    /** Finds another booking of the same member that a moved booking would overlap. */
    public Optional<Booking> atSameTime(Member actor, Booking moving, Slot slot) {
        return overlapping(actor, moving.memberId(), slot, moving.id());
    }

    private Optional<Booking> overlapping(Member actor, UUID memberId, Slot slot, UUID id) {
        if (!actor.id().equals(memberId)) {
            Access.toRead(actor);
        }
        Filter sameTime = new Filter(null, null, memberId, slot.start(), slot.end());
        return transactions.call(tx -> new OwnOverlaps(tx, List.copyOf(tx.bookings().withMembers(sameTime).keySet()), clock.instant())
                .overlapping(memberId, slot)
                .filter(booking -> !booking.id().equals(id))
                .findFirst());
    }

    /**
     * @param reason null: nobody gives one
     * @param seen the revision that the booking must still have, or null for any
     */
    public BookingView cancel(Member actor, UUID id, String reason, Integer seen, ChangeConsent consent) {
        return changes().cancel(actor, id, reason, seen, consent);
    }

    /**
     * Cancels the bookings in a period that have not ended, and closes their resources for that period.
     *
     * @param resourceId null: of all resources
     * @return how many
     */
    public int cancelAll(Member operator, UUID resourceId, Slot span, String reason) {
        return changes().cancelAll(operator, resourceId, span, reason);
    }

    /** Moves a booking. Operators can also change the end of one that is running. */
    public BookingView reschedule(Member actor, UUID id, Slot slot, MoveOptions options) {
        return changes().reschedule(actor, id, slot, options);
    }

    private BookingChanges changes() {
        return new BookingChanges(transactions, approvals, clock);
    }

    /** Members see their own bookings only. */
    public Page<BookingView> list(Member reader, Filter filter, Page.Request request) {
        UUID memberId = reader.role() == Role.MEMBER ? reader.id() : filter.memberId();
        Filter visible = new Filter(filter.status(), filter.resourceId(), memberId, filter.from(), filter.to());
        return transactions.call(tx -> {
            Page<Booking> page = tx.bookings().list(visible, request);
            return new Page<>(BookingView.read(tx, page.items(), clock.instant()), page.next());
        });
    }

    public Visit visit(Member reader, UUID id) {
        return transactions.call(tx -> {
            Booking booking = visible(tx, reader, id);
            return new Visit(booking, tx.resources().get(booking.resourceId()), tx.members().get(booking.memberId()));
        });
    }

    /** Returns the member's live bookings that have not ended, without reading their history. */
    public List<Visit> upcoming(Member member) {
        return transactions.call(tx -> toVisits(tx, tx.bookings().findAhead(member.id(), clock.instant()), member));
    }

    /** The latest of a member's ended, cancelled and failed bookings, and how many there are in all. */
    public record PastVisits(List<Visit> latest, int total) {}

    public PastVisits past(Member member, int limit) {
        Instant now = clock.instant();
        return transactions.call(tx -> new PastVisits(
                toVisits(tx, tx.bookings().findPast(member.id(), now, limit), member),
                tx.bookings().countPast(member.id(), now)));
    }

    private static List<Visit> toVisits(Transaction tx, List<Booking> bookings, Member member) {
        Function<UUID, Resource> resources = tx.resources().lookupOf(bookings.stream().map(Booking::resourceId));
        return bookings.stream()
                .map(booking -> new Visit(booking, resources.apply(booking.resourceId()), member))
                .toList();
    }

    /** Members see their own only. */
    public List<Visit> visits(Member reader, Filter filter) {
        if (!reader.id().equals(filter.memberId())) {
            Access.toRead(reader);
        }
        return transactions.call(tx -> {
            Map<Booking, Member> found = tx.bookings().withMembers(filter);
            Function<UUID, Resource> resources = tx.resources().lookupOf(found.keySet().stream().map(Booking::resourceId));
            return found.entrySet().stream()
                    .map(booked -> new Visit(
                            booked.getKey(),
                            resources.apply(booked.getKey().resourceId()),
                            booked.getValue()))
                    .toList();
        });
    }

    public List<TrackedMail> mails(Member reader, UUID id) {
        return transactions.call(tx -> tx.outbox().about(List.of(visible(tx, reader, id).id())).stream()
                .filter(mail -> reader.role() != Role.MEMBER || !BookingMails.isForStaff(mail.kind()))
                .toList());
    }

    /** Finds a booking that the reader may see, or refuses with "not found". */
    public static Booking visible(Transaction tx, Member reader, UUID id) {
        return tx.bookings().find(id).filter(found -> isOpenTo(reader, found)).orElseThrow(Refusal::notFound);
    }

    /** Others learn nothing, not even that the booking exists. */
    private static boolean isOpenTo(Member member, Booking booking) {
        return member.role() != Role.MEMBER || booking.memberId().equals(member.id());
    }

    /** @param reason null: nobody gives one */
    public static String cleanReason(String reason) {
        return reason == null || reason.isBlank() ? null : clean(reason, LONGEST_REASON, "reason");
    }

    public static String cleanNote(String note) {
        return clean(note, LONGEST_NOTE, "note");
    }

    private static String clean(String typed, int maxLength, String field) {
        return Typed.lines(typed, maxLength).orElseThrow(() -> new Refusal(Map.of(field, "fault." + field)));
    }
}
