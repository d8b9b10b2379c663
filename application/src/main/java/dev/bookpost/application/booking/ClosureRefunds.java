package dev.bookpost.application.booking;

import dev.bookpost.application.booking.internal.ClosedTimes;
import dev.bookpost.domain.Transaction;
import dev.bookpost.domain.booking.Booking;
import dev.bookpost.domain.booking.Resource;
import dev.bookpost.domain.booking.Slot;
import dev.bookpost.domain.studio.internal.ChangePolicy;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.NullMarked;

/** Excuses the bookings whose members would otherwise pay for a time at which the studio is closed. */
@NullMarked
record ClosureRefunds(BookingLifecycle lifecycle) {

    void during(Transaction tx, Resource resource, Slot period) {
        List<Booking> found = new ArrayList<>();
        ClosedTimes.forEach(tx, resource, period, booking -> {
            if (ChangePolicy.isExcusedByClosure(booking, resource, lifecycle.now())) {
                found.add(booking);
            }
        });
        if (!found.isEmpty()) {
            BookingLocks locks = lifecycle.lockFor(tx, found);
            excuse(locks, found.stream().map(locks::lock).toList());
        }
    }

    /** Excuses those of the locked bookings that qualify. */
    void excuse(BookingLocks locks, List<Booking> bookings) {
        for (Booking booking : bookings) {
            if (ChangePolicy.isExcusedByClosure(booking, locks.resource(booking.resourceId()), lifecycle.now())) {
                lifecycle.annotate(locks, booking, booking.details().asWaived());
            }
        }
    }
}
