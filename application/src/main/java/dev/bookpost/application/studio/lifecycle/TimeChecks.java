package dev.bookpost.application.studio.lifecycle;

import dev.bookpost.application.studio.access.Access;
import dev.bookpost.application.studio.availability.NoShows;
import dev.bookpost.domain.studio.Transactions;
import dev.bookpost.domain.studio.booking.Resource;
import dev.bookpost.domain.studio.hours.BookingWindow;
import dev.bookpost.domain.studio.member.Member;
import dev.bookpost.domain.studio.refusal.Refusal;
import dev.bookpost.domain.studio.refusal.Refusal.Code;
import dev.bookpost.domain.studio.time.Slot;
import java.time.Clock;
import java.util.OptionalInt;
import java.util.UUID;
import java.util.function.Supplier;
import org.jspecify.annotations.NullMarked;

/** Checks that the time for a new or moved booking can be taken, and offers other times if it cannot. */
@NullMarked
public record TimeChecks(Transactions transactions, BookingLifecycle lifecycle, Clock clock) {

    public <T> T takeTime(Slot slot, Supplier<T> transaction) {
        try {
            return transaction.get();
        } catch (TimeUnavailable unavailable) {
            throw unavailable.withAlternatives(transactions, slot, clock.instant());
        }
    }

    public static void checkOverride(Member actor, BookingWindow window) {
        if (window == BookingWindow.OVERRIDDEN) {
            Access.toRunDesk(actor);
        }
    }

    public static Resource asOffered(Resource resource, Member actor, BookingWindow window) {
        return window == BookingWindow.OVERRIDDEN ? resource.atFrontDesk() : resource.openTo(actor);
    }

    public void checkTime(Resource resource, Slot slot, BookingWindow window) {
        if (resource.archived()) {
            throw new Refusal(Code.WRONG_STATE);
        }
        resource.rules().objectionTo(slot, clock.instant(), window).ifPresent(code -> {
            throw new TimeUnavailable(code, resource);
        });
    }

    /** Staff can also give away the seat of a no-show. */
    public int unitFor(BookingLocks locks, Member actor, Resource resource, Slot slot, UUID bookingId) {
        OptionalInt unit = lifecycle.findUnit(locks, locks.facts().occupancy(resource, slot), slot, bookingId);
        if (unit.isEmpty() && actor.role().runsDesk()) {
            unit = new NoShows(locks.tx(), clock.instant()).findUnit(resource, slot, bookingId);
        }
        return unit.orElseThrow(() -> new TimeUnavailable(Code.SLOT_TAKEN, resource));
    }
}
