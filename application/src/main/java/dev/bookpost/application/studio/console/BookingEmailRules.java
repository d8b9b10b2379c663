package dev.bookpost.application.studio.console;

import static java.util.Objects.requireNonNull;

import dev.bookpost.application.outbox.resend.ServiceEmails;
import dev.bookpost.application.studio.bookingfacts.BookingFacts;
import dev.bookpost.domain.outbox.Mail;
import dev.bookpost.domain.outbox.TrackedMail;
import dev.bookpost.domain.outbox.resend.ResendRefusal;
import dev.bookpost.domain.studio.Transaction;
import dev.bookpost.domain.studio.booking.Booking;
import dev.bookpost.domain.studio.booking.BookingRepository;
import dev.bookpost.domain.studio.booking.BookingState.Status;
import dev.bookpost.domain.studio.booking.Resource;
import dev.bookpost.domain.studio.emails.BookingMails;
import dev.bookpost.domain.studio.member.Member;
import dev.bookpost.domain.studio.notice.Notice;
import dev.bookpost.domain.studio.notice.SeriesNotice;
import dev.bookpost.domain.studio.notice.SummaryNotice;
import dev.bookpost.domain.studio.time.Slot;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.UUID;
import java.util.function.Predicate;
import org.jspecify.annotations.NullMarked;

/** Lets one of the studio's emails be resent only to its member's current address, and only while what it says is true. */
@NullMarked
record BookingEmailRules(Transaction tx) implements ServiceEmails {

    /** The kinds whose payload has the booking's status and time. */
    static final Set<String> OF_ONE_BOOKING = Set.of(
            BookingMails.RECEIVED,
            BookingMails.CONFIRMED,
            BookingMails.CHANGED,
            BookingMails.FAILED,
            BookingMails.CANCELLED);

    /** The notices about the dates of a series, with the status that each reports. */
    static final Map<String, Status> OF_SERIES = Map.of(
            Notice.SERIES_REQUESTED,
            Status.PENDING,
            Notice.SERIES_BOOKED,
            Status.CONFIRMED,
            Notice.SERIES_CANCELLED,
            Status.CANCELLED,
            SummaryNotice.SERIES_FAILED,
            Status.FAILED);

    /** The notices that report the status of one booking. */
    static final Map<String, Status> OTHER_NOTICES =
            Map.of(Notice.WAITLIST_OFFER, Status.PENDING, SummaryNotice.CANCELLATION_EXCUSED, Status.CANCELLED);

    private static boolean canCheck(String kind) {
        return OF_ONE_BOOKING.contains(kind) || OF_SERIES.containsKey(kind) || OTHER_NOTICES.containsKey(kind);
    }

    /** Whatever changes a booking or an address holds its member's lock. */
    @Override
    public void lock(List<TrackedMail> emails) {
        emails.stream()
                .filter(email -> canCheck(email.kind()))
                .map(TrackedMail::reference)
                .distinct()
                .flatMap(id -> tx.bookings().find(id).stream())
                .map(Booking::memberId)
                .distinct()
                .sorted()
                .forEachOrdered(tx.members()::lock);
    }

    @Override
    public String recipientOf(Mail email) {
        ResendRefusal.UNVERIFIABLE.throwIf(!canCheck(email.kind()));
        Booking booking = tx.bookings().find(email.reference()).orElseThrow(ResendRefusal.UNVERIFIABLE::exception);
        Member member = tx.members().findUnlessErased(booking.memberId()).orElseThrow(ResendRefusal.ERASED::exception);
        Resource resource = tx.resources().get(booking.resourceId());
        ResendRefusal.OUTDATED.throwIf(!hasSameStatus(email, booking, resource) || !hasSameDetails(email, resource));
        ResendRefusal.NOT_MEMBERS_ADDRESS.throwIf(!member.hasEmail());
        return member.email().value();
    }

    private boolean hasSameStatus(Mail email, Booking booking, Resource resource) {
        Predicate<Booking> isThatBooking = other -> other.id().equals(booking.id());
        if (OF_ONE_BOOKING.contains(email.kind())) {
            BookingMails.Contents said = parse(email, BookingMails.Contents.class);
            // A dead email can have a link that confirms the address that it was written to.
            ResendRefusal.UNVERIFIABLE.throwIf(said.token() != null);
            return allHave(said.state().status(), List.of(said.slot()), booking, resource, isThatBooking);
        }
        Status ofSeries = OF_SERIES.get(email.kind());
        return ofSeries == null
                ? allHave(
                        requireNonNull(OTHER_NOTICES.get(email.kind())),
                        timesIn(email),
                        booking,
                        resource,
                        isThatBooking.and(other ->
                                other.details().offered() || !email.kind().equals(Notice.WAITLIST_OFFER)))
                : allHave(
                        ofSeries,
                        timesIn(email),
                        booking,
                        resource,
                        other -> resource.isCourse()
                                || Objects.equals(
                                        other.details().seriesId(),
                                        booking.details().seriesId()));
    }

    /** An email that says that a booking has ended sends nobody anywhere, so its details do not matter. */
    private boolean hasSameDetails(Mail email, Resource resource) {
        StatedDetails details = new StatedDetails(new BookingFacts(tx), resource, email.locale());
        return switch (email.kind()) {
            case BookingMails.RECEIVED, BookingMails.CONFIRMED, BookingMails.CHANGED ->
                details.match(parse(email, BookingMails.Contents.class));
            case Notice.SERIES_REQUESTED, Notice.SERIES_BOOKED ->
                details.matchSeries(parse(email, SeriesNotice.class).notice());
            case Notice.WAITLIST_OFFER -> details.matchOffer(parse(email, Notice.class));
            default -> true;
        };
    }

    /** Whether, at each time, one of the described bookings has this status. They have the member and resource of the first. */
    private boolean allHave(
            Status status, List<Slot> times, Booking first, Resource resource, Predicate<Booking> isDescribed) {
        Instant from =
                times.stream().map(Slot::start).min(Comparator.naturalOrder()).orElseThrow();
        Set<Booking> own = tx.bookings()
                .withMembers(new BookingRepository.Filter(null, resource.id(), first.memberId(), from, null))
                .keySet();
        return times.stream()
                .allMatch(time -> own.stream()
                        .filter(isDescribed)
                        .anyMatch(each -> each.slot().equals(time)
                                && each.state().status() == status
                                && !wouldMislead(each, resource, own)));
    }

    /** A booking stays confirmed when its class is called off, and stays cancelled when the member books that time again. */
    private static boolean wouldMislead(Booking booking, Resource resource, Set<Booking> own) {
        return booking.state().isLive()
                ? resource.isCalledOff(booking.slot())
                : own.stream()
                        .anyMatch(other -> other.state().isLive()
                                && other.slot().equals(booking.slot())
                                && !other.state()
                                        .fixedAt()
                                        .isBefore(booking.state().fixedAt()));
    }

    /** Returns the times that a notice is about. A plain notice can be read as that of a series. */
    private List<Slot> timesIn(Mail email) {
        boolean isSummary = email.kind().equals(SummaryNotice.SERIES_FAILED)
                || email.kind().equals(SummaryNotice.CANCELLATION_EXCUSED);
        return (isSummary
                        ? parse(email, SummaryNotice.class).notice()
                        : parse(email, SeriesNotice.class).notice())
                .slots();
    }

    private <T> T parse(Mail email, Class<T> type) {
        return tx.outbox().parse(email, type).orElseThrow(ResendRefusal.UNVERIFIABLE::exception);
    }

    @Override
    public void onCopied(Mail email, Set<UUID> earlierIds, UUID copyId) {
        UUID memberId = tx.bookings().find(email.reference()).orElseThrow().memberId();
        tx.calls().followCopy(memberId, earlierIds, copyId);
    }
}
