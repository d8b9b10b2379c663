package dev.bookpost.application.studio.changeemails;

import dev.bookpost.domain.outbox.MailState;
import dev.bookpost.domain.outbox.TrackedMail;
import dev.bookpost.domain.outbox.resend.LossRepository;
import dev.bookpost.domain.outbox.resend.ResendRepository;
import dev.bookpost.domain.studio.Transaction;
import dev.bookpost.domain.studio.booking.Booking;
import dev.bookpost.domain.studio.booking.BookingRepository;
import dev.bookpost.domain.studio.emails.BookingMails;
import dev.bookpost.domain.studio.notice.CallRepository;
import dev.bookpost.domain.studio.notice.Notice;
import dev.bookpost.domain.studio.notice.SummaryNotice;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.function.Predicate;
import org.jspecify.annotations.NullMarked;

/**
 * Closes the failed emails that an email with the current details has replaced, so that no operator resends them.
 *
 * <p>Suppose that Ann's confirmation bounces, and the desk corrects her address and emails the details. The confirmation is then
 * dismissed, or discarded if it is dead. An email about several dates is closed only once each of them has a newer one.
 */
@NullMarked
final class ReplacedEmails {
    private final Transaction tx;
    private final Instant now;
    private final Booking first;
    private final List<UUID> toldIds;

    /** The member's bookings of this resource. */
    private final Set<Booking> bookings;

    /** Her emails about those, oldest first. */
    private final List<TrackedMail> emails;

    /** Takes the dates of one booking or series that have just been emailed. Their member is locked. */
    ReplacedEmails(Transaction tx, List<Booking> told, Instant now) {
        this.tx = tx;
        this.now = now;
        first = told.getFirst();
        toldIds = told.stream().map(Booking::id).toList();
        bookings = tx.bookings()
                .withMembers(new BookingRepository.Filter(null, first.resourceId(), first.memberId(), null, null))
                .keySet();
        emails = tx.outbox().about(bookings.stream().map(Booking::id).toList()).stream()
                .filter(email -> !BookingMails.isForStaff(email.kind()))
                .toList();
    }

    void close() {
        List<TrackedMail> replaced = emails.stream()
                .filter(email -> CurrentDetailsEmail.hasFailed(email) || wentToOldAddress(email))
                .filter(this::isReplaced)
                .toList();
        if (!replaced.isEmpty()) {
            close(tx.emails().resends(), replaced);
        }
    }

    private void close(ResendRepository store, List<TrackedMail> replaced) {
        Set<UUID> locked = store.lock(replaced.stream().map(TrackedMail::id).toList());
        List<UUID> dead = replaced.stream()
                .filter(email -> email.state() == MailState.DEAD)
                .map(TrackedMail::id)
                .filter(locked::contains)
                .toList();
        store.discard(dead);
        LossRepository losses = tx.emails().losses();
        losses.dismiss(losses.statusOf(locked).entrySet().stream()
                .filter(status -> status.getValue().dismissedAt() == null)
                .map(Map.Entry::getKey)
                .filter(id -> !dead.contains(id))
                .toList());
    }

    /** Such an email can still bounce days later, and its copy would go to the new address. */
    private boolean wentToOldAddress(TrackedMail email) {
        return email.state() == MailState.SENT
                && !email.recipient().equals(emails.getLast().recipient());
    }

    private boolean isReplaced(TrackedMail email) {
        if (NewsEmails.groupOf(first.resourceId(), first.memberId()).equals(email.group())) {
            // Only the call list knows the other dates of such a notice.
            List<UUID> toCall = new StoredCalls(tx, now)
                    .of(first.memberId())
                    .map(CallRepository.Call::bookingsToEmail)
                    .orElse(List.of());
            return allHaveNewer(email, date -> date.id().equals(email.reference()) || toCall.contains(date.id()));
        }
        if (FailedDetails.isAboutSeriesOf(first, email)) {
            boolean saysEnded =
                    Set.of(Notice.SERIES_CANCELLED, SummaryNotice.SERIES_FAILED).contains(email.kind());
            return allHaveNewer(
                    email,
                    date -> FailedDetails.isAboutSeriesOf(date, email)
                            && (saysEnded
                                    ? endedWith(email, date)
                                    : date.state().isLive()));
        }
        return toldIds.contains(email.reference());
    }

    /** An email about ended dates refers to the first of them, and they all ended at one moment. */
    private boolean endedWith(TrackedMail email, Booking date) {
        return !date.state().isLive()
                && bookings.stream()
                        .filter(named -> named.id().equals(email.reference()))
                        .anyMatch(named -> !date.slot()
                                        .start()
                                        .isBefore(named.slot().start())
                                && date.state().fixedAt().equals(named.state().fixedAt()));
    }

    /** Whether the email is about dates that are not over, and each of them has a newer email. */
    private boolean allHaveNewer(TrackedMail email, Predicate<Booking> isAbout) {
        List<UUID> updated = CurrentDetailsEmail.updatesAmong(emails)
                .filter(other -> other.seq() > email.seq())
                .filter(other -> other.state() != MailState.EXPIRED && other.state() != MailState.DISCARDED)
                .map(TrackedMail::reference)
                .toList();
        List<UUID> dates = bookings.stream()
                .filter(isAbout.and(date -> date.slot().end().isAfter(now)))
                .map(Booking::id)
                .toList();
        return !dates.isEmpty() && dates.stream().allMatch(id -> toldIds.contains(id) || updated.contains(id));
    }
}
