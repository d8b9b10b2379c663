package dev.bookpost.application.pass;

import dev.bookpost.application.booking.BookingEvent;
import dev.bookpost.application.booking.BookingListener;
import dev.bookpost.application.booking.BookingLocks;
import dev.bookpost.domain.Refusal;
import dev.bookpost.domain.Refusal.Code;
import dev.bookpost.domain.Transaction;
import dev.bookpost.domain.booking.Booking;
import dev.bookpost.domain.booking.BookingDetails;
import dev.bookpost.domain.booking.Resource;
import dev.bookpost.domain.booking.Slot;
import dev.bookpost.domain.pass.Pass;
import dev.bookpost.domain.studio.StudioRepositories;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/** Charges each new or moved booking to a pass. The member is locked, so a visit cannot be spent twice. */
@NullMarked
public record PassCharges() implements BookingListener {
    @Override
    public BookingDetails beforeWrite(BookingEvent event, BookingLocks locks) {
        Booking booking = event.booking();
        BookingDetails details = booking.details();
        boolean newTime = event instanceof BookingEvent.Created
                || (event instanceof BookingEvent.Moved moved
                        && !moved.before().slot().start().equals(booking.slot().start()));
        if (!newTime) {
            return details;
        }
        Resource resource = locks.resource(booking.resourceId());
        if (!resource.requirements().pass()) {
            return details.withPass(null);
        }
        return covering(locks.tx(), booking.memberId(), resource, booking.slot())
                .filter(pass -> pass.remaining() > 0 || pass.id().equals(details.passId()))
                .findFirst()
                .map(pass -> details.withPass(pass.id()))
                .orElseThrow(() -> new Refusal(Code.PASS_REQUIRED));
    }

    @Override
    public Optional<Code> objectionTo(Transaction tx, UUID memberId, Resource resource, Slot slot) {
        boolean missing = resource.requirements().pass()
                && covering(tx, memberId, resource, slot).noneMatch(pass -> pass.remaining() > 0);
        return missing ? Optional.of(Code.PASS_REQUIRED) : Optional.empty();
    }

    private static Stream<Pass> covering(Transaction tx, UUID memberId, Resource resource, Slot slot) {
        return StudioRepositories.of(tx).passes().of(memberId).stream().filter(pass -> pass.covers(resource, slot));
    }
}
