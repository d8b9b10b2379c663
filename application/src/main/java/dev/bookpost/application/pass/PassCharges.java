package dev.bookpost.application.pass;

import dev.bookpost.application.booking.BookingEvent;
import dev.bookpost.application.booking.BookingListener;
import dev.bookpost.application.booking.BookingLocks;
import dev.bookpost.application.booking.internal.BookingFacts;
import dev.bookpost.domain.Refusal;
import dev.bookpost.domain.Refusal.Code;
import dev.bookpost.domain.Transaction;
import dev.bookpost.domain.booking.Booking;
import dev.bookpost.domain.booking.BookingDetails;
import dev.bookpost.domain.booking.Resource;
import dev.bookpost.domain.booking.Slot;
import dev.bookpost.domain.pass.Pass;
import dev.bookpost.domain.studio.StudioRepositories;
import dev.bookpost.domain.studio.internal.BookingTerms;
import dev.bookpost.domain.studio.internal.TermsRepository;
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
        if (!newTime || (event instanceof BookingEvent.Moved moved && keepsCharge(moved, locks))) {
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

    /** A booking that needed no pass never needs one, and one that the studio moves stays on its pass. */
    private static boolean keepsCharge(BookingEvent.Moved moved, BookingLocks locks) {
        Booking booking = moved.booking();
        return moved.before().details().passId() == null
                || (booking.details().passId() != null
                        && locks.resource(booking.resourceId()).requirements().pass()
                        && TermsRepository.of(locks.tx()).find(booking.id()).has(BookingTerms.Mark.MOVED_BY_STUDIO));
    }

    @Override
    public Optional<Code> objectionTo(Transaction tx, UUID memberId, Resource resource, Slot slot) {
        boolean missing = resource.requirements().pass()
                && new BookingFacts(tx).usablePass(memberId, resource, slot).isEmpty();
        return missing ? Optional.of(Code.PASS_REQUIRED) : Optional.empty();
    }

    private static Stream<Pass> covering(Transaction tx, UUID memberId, Resource resource, Slot slot) {
        return StudioRepositories.of(tx).passes().of(memberId).stream().filter(pass -> pass.covers(resource, slot));
    }
}
