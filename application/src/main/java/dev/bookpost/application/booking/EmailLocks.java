package dev.bookpost.application.booking;

import dev.bookpost.application.booking.internal.BookingFacts;
import dev.bookpost.application.booking.internal.LockedBookings;
import dev.bookpost.domain.Transaction;
import dev.bookpost.domain.booking.Booking;
import dev.bookpost.domain.booking.Resource;
import dev.bookpost.domain.member.Member;
import java.util.UUID;
import org.jspecify.annotations.NullMarked;

/** Lets the emails in {@code internal} use the locks without depending on this package. */
@NullMarked
record EmailLocks(BookingLocks locks) implements LockedBookings {

    @Override
    public Transaction tx() {
        return locks.tx();
    }

    @Override
    public BookingFacts facts() {
        return locks.facts();
    }

    @Override
    public Resource resource(UUID id) {
        return locks.resource(id);
    }

    @Override
    public Member member(UUID id) {
        return locks.member(id);
    }

    @Override
    public Booking revise(Booking booking) {
        return locks.seats().revise(locks.lock(booking));
    }
}
