package dev.bookpost.application.studio.booking;

import dev.bookpost.domain.outbox.MailState;
import dev.bookpost.domain.outbox.TrackedMail;
import dev.bookpost.domain.studio.Transaction;
import dev.bookpost.domain.studio.Transactions;
import dev.bookpost.domain.studio.changepolicy.BookingTerms.Mark;
import dev.bookpost.domain.studio.emails.BookingMails;
import java.time.Clock;
import java.util.List;
import java.util.UUID;
import org.jspecify.annotations.NullMarked;

/**
 * Remembers which reminders an operator has discarded, so that no edit queues them again.
 *
 * <p>The outbox knows nothing of bookings, so a discard first shows only in the email history. That history expires, by default after 30
 * days, while the booking can be ten weeks ahead. {@link #markAll} therefore copies each discard to its booking. A move removes the mark.
 */
@NullMarked
public record DiscardedReminders(Transactions transactions, Clock clock) {
    /** Marks the bookings whose reminders were discarded. Call it every hour, from any number of processes. */
    public void markAll() {
        for (UUID id : transactions.call(tx -> tx.terms().withUnmarkedDiscard(clock.instant()))) {
            transactions.run(tx -> {
                if (tx.bookings().lock(id).isPresent()
                        && showsDiscard(tx.outbox().about(List.of(id)))) {
                    tx.terms().mark(id, Mark.REMINDER_DISCARDED);
                }
            });
        }
    }

    /** Whether the reminder of a locked booking's current time was discarded. It takes the booking's emails, in order. */
    static boolean includes(Transaction tx, UUID bookingId, List<TrackedMail> emails) {
        return showsDiscard(emails) || tx.terms().find(bookingId).has(Mark.REMINDER_DISCARDED);
    }

    /** A discard no longer counts once a move has queued a new reminder, or its own email. */
    private static boolean showsDiscard(List<TrackedMail> emails) {
        return emails.reversed().stream()
                .filter(email -> email.kind().equals(BookingMails.REMINDER)
                        || email.kind().equals(BookingMails.CHANGED))
                .limit(1)
                .anyMatch(email -> email.kind().equals(BookingMails.REMINDER) && email.state() == MailState.DISCARDED);
    }
}
