package dev.bookpost.application.booking.internal;

import dev.bookpost.domain.Transaction;
import dev.bookpost.domain.booking.Booking;
import dev.bookpost.domain.booking.Resource;
import dev.bookpost.domain.member.Member;
import java.util.UUID;
import org.jspecify.annotations.NullMarked;

/** What the emails of this package need from the locks of a change. */
@NullMarked
public interface LockedBookings {

    Transaction tx();

    BookingFacts facts();

    Resource resource(UUID id);

    Member member(UUID id);

    /** Gives a booking a new revision, so that calendars accept the entry in its next email. */
    Booking revise(Booking booking);
}
