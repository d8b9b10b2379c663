package dev.bookpost.application.studio.booking;

import dev.bookpost.domain.studio.Transactions;
import dev.bookpost.domain.studio.changepolicy.BookingTerms.Mark;
import java.time.Clock;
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
                        && ReminderHistory.read(tx, id).isDiscarded()) {
                    tx.terms().mark(id, Mark.REMINDER_DISCARDED);
                }
            });
        }
    }
}
