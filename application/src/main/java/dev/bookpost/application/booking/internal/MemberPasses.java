package dev.bookpost.application.booking.internal;

import dev.bookpost.domain.Transaction;
import dev.bookpost.domain.booking.Booking;
import dev.bookpost.domain.booking.BookingRepository.Filter;
import dev.bookpost.domain.booking.Resource;
import dev.bookpost.domain.booking.Slot;
import dev.bookpost.domain.pass.Pass;
import dev.bookpost.domain.studio.StudioRepositories;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Chooses one member's pass for any number of times. It reads nothing until it is asked, and each fact once if the earliest time comes
 * first. Any change to the member's bookings makes it out of date.
 */
@NullMarked
public final class MemberPasses {
    private final Transaction tx;
    private final UUID memberId;
    private @Nullable List<Pass> passes;
    private Set<Booking> bookings = Set.of();
    private Instant bookingsReadFrom = Instant.MAX;

    public MemberPasses(Transaction tx, UUID memberId) {
        this.tx = tx;
        this.memberId = memberId;
    }

    /** Returns the pass that a new booking would be charged to. A used-up pass still pays for a seat that was cancelled late. */
    public Optional<Pass> usableFor(Resource resource, Slot slot) {
        if (passes == null) {
            passes = StudioRepositories.of(tx).passes().of(memberId);
        }
        List<Pass> covering =
                passes.stream().filter(pass -> pass.covers(resource, slot)).toList();
        return covering.stream()
                .filter(pass -> pass.remaining() > 0)
                .findFirst()
                .or(() -> covering.stream()
                        .filter(pass -> hasPaidFor(pass, resource, slot))
                        .findFirst());
    }

    private boolean hasPaidFor(Pass pass, Resource resource, Slot slot) {
        if (slot.start().isBefore(bookingsReadFrom)) {
            bookings = tx.bookings()
                    .withMembers(new Filter(null, null, memberId, slot.start(), null))
                    .keySet();
            bookingsReadFrom = slot.start();
        }
        return bookings.stream()
                .filter(booking -> pass.id().equals(booking.details().passId()))
                .anyMatch(booking -> isLateCancellationOf(booking, resource, slot));
    }

    /** Whether the booking was for this very seat, and lost its visit when it was cancelled. */
    static boolean isLateCancellationOf(Booking booking, Resource resource, Slot slot) {
        return booking.details().cancelledLate()
                && !booking.details().waived()
                && booking.resourceId().equals(resource.id())
                && booking.slot().start().equals(slot.start());
    }
}
