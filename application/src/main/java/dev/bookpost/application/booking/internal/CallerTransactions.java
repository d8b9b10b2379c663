package dev.bookpost.application.booking.internal;

import dev.bookpost.domain.Transactions;
import java.util.UUID;
import org.jspecify.annotations.NullMarked;

/** The transactions of an API request. Its sender may differ from the member that it acts as, and it answers with views. */
@NullMarked
public interface CallerTransactions extends Transactions {
    UUID callerId();

    /** Takes the view of a booking that the current transaction has just made, which saves reading it back. */
    void onBooked(BookingView view);
}
