package dev.bookpost.application.studio.booking;

import dev.bookpost.domain.outbox.MailState;
import dev.bookpost.domain.outbox.TrackedMail;
import dev.bookpost.domain.studio.Transaction;
import dev.bookpost.domain.studio.changepolicy.BookingTerms;
import dev.bookpost.domain.studio.changepolicy.BookingTerms.Mark;
import dev.bookpost.domain.studio.emails.BookingMails;
import java.util.List;
import java.util.UUID;
import org.jspecify.annotations.NullMarked;

/**
 * What has become of the reminders of a booking's current time.
 *
 * @param newestFirst the booking's emails since its last move
 */
@NullMarked
record ReminderHistory(BookingTerms terms, List<TrackedMail> newestFirst) {

    /** The booking must be locked. */
    static ReminderHistory read(Transaction tx, UUID bookingId) {
        BookingTerms terms = tx.terms().find(bookingId);
        return new ReminderHistory(
                terms,
                tx.outbox().about(List.of(bookingId)).reversed().stream()
                        .filter(email -> email.seq() > terms.movedAfterSeq())
                        .toList());
    }

    boolean isDiscarded() {
        return terms.has(Mark.REMINDER_DISCARDED)
                || newestFirst.stream()
                        .filter(ReminderHistory::isReminder)
                        .limit(1)
                        .anyMatch(email -> email.state() == MailState.DISCARDED);
    }

    /** Whether a reminder was discarded, is in flight, or was sent since the booking last changed. */
    boolean needsNoOther() {
        return isDiscarded()
                || newestFirst.stream()
                        .takeWhile(ReminderHistory::isReminder)
                        .anyMatch(email -> email.state() == MailState.SENT || email.finishedAt() == null);
    }

    private static boolean isReminder(TrackedMail email) {
        return email.kind().equals(BookingMails.REMINDER);
    }
}
