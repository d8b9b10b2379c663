package dev.bookpost.application.studio.booking;

import dev.bookpost.application.studio.availability.ClosedTimes;
import dev.bookpost.application.studio.lifecycle.BookingLifecycle;
import dev.bookpost.application.studio.lifecycle.BookingLocks;
import dev.bookpost.domain.studio.Transaction;
import dev.bookpost.domain.studio.Transactions;
import dev.bookpost.domain.studio.booking.Booking;
import dev.bookpost.domain.studio.booking.Resource;
import dev.bookpost.domain.studio.changepolicy.ChangePolicy;
import dev.bookpost.domain.studio.hours.TimeRules;
import dev.bookpost.domain.studio.time.Slot;
import dev.bookpost.domain.studio.waitlist.Freed;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.NullMarked;

/**
 * Excuses the bookings whose members would otherwise pay for a time that the studio has called off.
 *
 * @param closedSince bookings that had ended by then are left alone
 */
@NullMarked
public record ClosureRefunds(BookingLifecycle lifecycle, Instant closedSince) {
    /** For a closure that is being added now. */
    public ClosureRefunds(BookingLifecycle lifecycle) {
        this(lifecycle, lifecycle.now());
    }

    /** Excuses what has been due since the previous call, however long ago that was. */
    public static void catchUp(Transactions transactions, BookingLifecycle lifecycle) {
        Instant now = lifecycle.now();
        Instant since = transactions
                .call(tx -> tx.terms().lastClosureCheck())
                .filter(now::isAfter)
                .orElse(now);
        Slot reach = new Slot(since.minus(TimeRules.LONGEST), now.plus(TimeRules.LONGEST));
        ClosureRefunds refunds = new ClosureRefunds(lifecycle, since);
        for (Resource resource : transactions.call(tx -> tx.resources().all())) {
            if (resource.isClass() || resource.rules().isClosed(reach)) {
                transactions.run(tx -> refunds.during(tx, Map.of(resource, new Slot(since, now.plusSeconds(1)))));
            }
        }
        transactions.run(tx -> tx.terms().recordClosureCheck(now));
        transactions.run(tx -> tx.schedules().expireSuccessors(now));
    }

    /** Looks at a period of each resource. They are locked in one step, because that must happen in order of id. */
    public void during(Transaction tx, Map<Resource, Slot> periods) {
        List<Booking> found = new ArrayList<>();
        periods.forEach((resource, period) -> ClosedTimes.forEach(tx, resource, period, booking -> {
            if (ChangePolicy.isExcusedByClosure(booking, resource, closedSince, lifecycle.now())) {
                found.add(booking);
            }
        }));
        if (!found.isEmpty()) {
            BookingLocks locks = lifecycle.lockFor(tx, found, Freed.NOTHING);
            excuse(locks, found.stream().map(locks::lock).toList());
        }
    }

    /** Excuses those of the locked bookings that qualify. */
    void excuse(BookingLocks locks, List<Booking> bookings) {
        bookings.forEach(booking -> excuse(locks, booking, locks.resource(booking.resourceId())));
    }

    /** Excuses a locked booking if it qualifies by this resource's closures, which need not be stored. */
    public void excuse(BookingLocks locks, Booking booking, Resource resource) {
        if (ChangePolicy.isExcusedByClosure(booking, resource, closedSince, lifecycle.now())) {
            new PassExtension(locks.tx(), locks.lifecycle().now()).keepUsable(booking, resource);
            locks.seats().excuse(booking);
        }
    }
}
