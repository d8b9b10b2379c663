package dev.bookpost.application.timetable.internal;

import dev.bookpost.application.booking.BookingLifecycle;
import dev.bookpost.application.booking.BookingLocks;
import dev.bookpost.application.booking.internal.BookingFacts;
import dev.bookpost.application.booking.internal.Remarks;
import dev.bookpost.application.member.Access;
import dev.bookpost.domain.Transaction;
import dev.bookpost.domain.Transactions;
import dev.bookpost.domain.booking.Booking;
import dev.bookpost.domain.booking.BookingRepository.Filter;
import dev.bookpost.domain.booking.Resource;
import dev.bookpost.domain.booking.Slot;
import dev.bookpost.domain.member.Member;
import dev.bookpost.domain.notice.Notice;
import dev.bookpost.domain.notice.internal.DetailsNotice;
import dev.bookpost.domain.outbox.NewMail;
import dev.bookpost.domain.studio.internal.CallRepository;
import dev.bookpost.domain.studio.internal.CallRepository.Change;
import dev.bookpost.domain.studio.internal.CallRepository.Topic;
import dev.bookpost.domain.studio.internal.ScheduleRepository;
import dev.bookpost.domain.text.Texts;
import java.time.Clock;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.Collectors;
import org.jspecify.annotations.NullMarked;

/** The offer to email a resource's new place or teacher to the members who booked before it changed. */
@NullMarked
public record DetailsEmails(Transactions transactions, BookingLifecycle lifecycle, Clock clock) {
    /** Counts the members who would get the email. It is zero when there is no offer. */
    public int count(Member reader, UUID resourceId) {
        Access.toRead(reader);
        return transactions.call(tx -> toTell(tx, resourceId).size());
    }

    /** Ends the offer, with or without one email to each member. Doing it again changes nothing. */
    public void decide(Member actor, UUID resourceId, boolean send) {
        Access.toRunDesk(actor);
        transactions.run(tx -> {
            tx.resources().lockWithShared(List.of(resourceId));
            List<UUID> members = send ? List.copyOf(toTell(tx, resourceId).keySet()) : List.of();
            BookingLocks locks = lifecycle.lockToBook(tx, resourceId, members);
            if (send) {
                toTell(tx, resourceId).forEach((id, bookings) -> {
                    if (members.contains(id)) {
                        tell(tx, locks.resource(resourceId), locks.member(id), bookings);
                    }
                });
            }
            ScheduleRepository.of(tx).ifPresent(stored -> stored.setUnannounced(resourceId, null));
        });
    }

    private Map<UUID, List<Booking>> toTell(Transaction tx, UUID resourceId) {
        Optional<Instant> changedAt = ScheduleRepository.of(tx).flatMap(stored -> stored.unannounced(resourceId));
        if (changedAt.isEmpty()) {
            return Map.of();
        }
        Resource resource = tx.resources().get(resourceId);
        return tx.bookings().withMembers(new Filter(null, resourceId, null, clock.instant(), null)).keySet().stream()
                .filter(booking ->
                        booking.state().isLive() && !booking.createdAt().isAfter(changedAt.orElseThrow()))
                .filter(booking -> !resource.isCalledOff(booking.slot()))
                .collect(Collectors.groupingBy(Booking::memberId));
    }

    private static void tell(Transaction tx, Resource resource, Member member, List<Booking> bookings) {
        UUID reference = bookings.getFirst().id();
        if (member.hasEmail()) {
            Locale locale = member.locale();
            BookingFacts facts = new BookingFacts(tx);
            List<Slot> slots = bookings.stream().map(Booking::slot).distinct().toList();
            String details = String.join(" ", new Remarks(facts, new Texts(locale)).teachersAndPlace(resource, slots));
            Notice notice = new Notice(
                    resource.studio().letterhead(locale),
                    resource.name().in(locale),
                    resource.rules().zone(),
                    slots,
                    details,
                    "/bookings",
                    null);
            DetailsNotice contents = new DetailsNotice(notice, facts.emailedEntries(bookings, resource, locale));
            tx.outbox()
                    .add(new NewMail(
                            DetailsNotice.KIND,
                            reference,
                            null,
                            member.email(),
                            locale,
                            contents,
                            null,
                            slots.getLast().end()));
        }
        CallRepository.follow(
                tx,
                member,
                reference,
                bookings.stream()
                        .map(booking -> Change.of(Topic.DETAILS, booking))
                        .toList());
    }
}
