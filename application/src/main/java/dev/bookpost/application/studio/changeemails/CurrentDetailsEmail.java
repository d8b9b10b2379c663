package dev.bookpost.application.studio.changeemails;

import dev.bookpost.application.studio.bookingfacts.BookingFacts;
import dev.bookpost.application.studio.emails.BookingEmails;
import dev.bookpost.application.studio.emails.OfferEmail;
import dev.bookpost.application.studio.emails.StatusEmail;
import dev.bookpost.application.studio.lifecycle.BookingLocks;
import dev.bookpost.domain.outbox.MailState;
import dev.bookpost.domain.outbox.Reason;
import dev.bookpost.domain.outbox.TrackedMail;
import dev.bookpost.domain.studio.Transaction;
import dev.bookpost.domain.studio.booking.Booking;
import dev.bookpost.domain.studio.booking.BookingState.Status;
import dev.bookpost.domain.studio.booking.Resource;
import dev.bookpost.domain.studio.changepolicy.ChangePolicy;
import dev.bookpost.domain.studio.emails.BookingMails;
import dev.bookpost.domain.studio.member.Member;
import dev.bookpost.domain.studio.notice.CallRepository.Change;
import dev.bookpost.domain.studio.notice.CallRepository.Topic;
import dev.bookpost.domain.studio.text.Texts;
import dev.bookpost.domain.studio.text.Times;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/**
 * Writes a new email from a booking as it is now. It needs no earlier email, so it is true after any change.
 *
 * <p>It also tells the news that the member has missed. Say that a class got a new room, and nobody was emailed. The email then points
 * that out, {@link Untold} counts her as told, and the call list lists her only if this email fails.
 *
 * @param locks include the booking's resource and member
 */
@NullMarked
public record CurrentDetailsEmail(BookingLocks locks, Predicate<Member> waitsForAddress, Instant now) {

    /** Returns those of the emails that told a member something about a booking, newest first. Reminders do not count. */
    public static Stream<TrackedMail> updatesAmong(List<TrackedMail> emails) {
        return emails.reversed().stream()
                .filter(email ->
                        !BookingMails.isForStaff(email.kind()) && !email.kind().equals(BookingMails.REMINDER))
                .filter(email -> email.state() != MailState.WITHDRAWN);
    }

    /** Whether the email is known not to have reached its recipient. */
    public static boolean hasFailed(TrackedMail email) {
        return email.state() == MailState.DEAD || email.reason() == Reason.SUPPRESSED || email.bounced();
    }

    /** Queues the email about a locked booking whose member has an address. */
    public void send(Booking booking) {
        Transaction tx = locks.tx();
        Member member = locks.member(booking.memberId());
        if (booking.state().isLive() && booking.details().offered() && !isCalledOff(booking)) {
            // An offer has no room for news, so that remains to be told.
            new OfferEmail(locks.facts()).send(booking, locks.resource(booking.resourceId()), member);
        } else {
            sendWithNews(booking, member);
        }
        tx.calls().followLatestEmail(member.id(), booking.id());
        new ReplacedEmails(tx, List.of(booking), now).close();
    }

    boolean isCalledOff(Booking booking) {
        return booking.state().isLive() && ChangePolicy.isCalledOff(booking, locks.resource(booking.resourceId()), now);
    }

    private void sendWithNews(Booking booking, Member member) {
        Transaction tx = locks.tx();
        Untold untold = new Untold(tx, now);
        Optional<Untold.News> news = untold.about(booking);
        List<Change> untoldChanges = news.map(Untold.News::changes).orElse(List.of());
        List<Change> missed = Stream.concat(
                        new StoredCalls(tx, now).of(member.id()).stream().flatMap(call -> call.changes().stream()),
                        untoldChanges.stream())
                .filter(change -> booking.id().equals(change.bookingId()))
                .toList();
        // Calendars accept a new place only with a new revision.
        write(
                news.filter(Untold.News::hasNewDetails).isPresent()
                        ? locks.seats().revise(locks.lock(booking))
                        : booking,
                member,
                missed);
        news.ifPresent(untold::markTold);
        tx.calls().follow(member, booking.id(), untoldChanges);
    }

    private void write(Booking booking, Member member, List<Change> missed) {
        BookingFacts facts = locks.facts();
        Resource resource = locks.resource(booking.resourceId());
        StatusEmail email = StatusEmail.of(facts, booking, member, waitsForAddress.test(member), now);
        if (isCalledOff(booking)) {
            new NewsEmails(locks, now).sendCalledOff(booking, email.recipient());
        } else {
            Texts texts = new Texts(member.locale());
            List<String> opening = booking.state().isLive()
                    ? describe(
                            booking, missed, new Times(texts, resource.rules().zone()))
                    : mentionRebooking(booking, texts);
            new BookingEmails(facts)
                    .sendCurrent(email.write(resource, null, false), facts.policy(booking, resource), opening, now);
        }
    }

    /** Otherwise a confirmation for a new time or place would look like the one that the member already has. */
    private static List<String> describe(Booking booking, List<Change> missed, Times times) {
        Texts texts = times.texts();
        // A move makes an approved booking a request again.
        boolean isConfirmed = booking.state().status() == Status.CONFIRMED;
        String topics = missed.stream()
                .filter(change ->
                        change.topic() != Topic.CALLED_OFF && (change.topic() != Topic.APPROVED || isConfirmed))
                .map(change -> texts.get(
                        "news." + change.topic(),
                        change.movedFrom() == null ? "" : times.dayAndClock(change.movedFrom())))
                .distinct()
                .collect(Collectors.joining(" · "));
        return topics.isEmpty() ? List.of() : List.of(texts.get("remark.news", topics));
    }

    /** A member who has booked the same time again would take this email to be about that booking. */
    private List<String> mentionRebooking(Booking ended, Texts texts) {
        boolean hasAnother = locks.tx().bookings().findAhead(ended.memberId(), now).stream()
                .anyMatch(other -> other.resourceId().equals(ended.resourceId())
                        && other.slot().overlaps(ended.slot()));
        return hasAnother ? List.of(texts.get("remark.rebooked")) : List.of();
    }
}
