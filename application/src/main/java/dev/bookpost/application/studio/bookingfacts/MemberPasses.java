package dev.bookpost.application.studio.bookingfacts;

import dev.bookpost.domain.studio.Transaction;
import dev.bookpost.domain.studio.booking.Booking;
import dev.bookpost.domain.studio.booking.Resource;
import dev.bookpost.domain.studio.pass.Pass;
import dev.bookpost.domain.studio.pass.PassRepository;
import dev.bookpost.domain.studio.refusal.Refusal.Code;
import dev.bookpost.domain.studio.time.Slot;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Collectors;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Chooses the passes of some members for any number of times. It reads nothing until it is asked, and then each fact once for all of them.
 * Any change to their bookings makes it out of date.
 */
@NullMarked
public final class MemberPasses {

    private final Transaction tx;
    private final Set<UUID> memberIds;
    private @Nullable Map<UUID, List<Pass>> passes;
    private @Nullable List<Booking> lateCancellations;
    private final Map<UUID, Integer> setAside = new HashMap<>();
    private final Instant from;

    /** Takes a moment before the end of every time that it will be asked about. */
    public MemberPasses(Transaction tx, Set<UUID> memberIds, Instant from) {
        this.tx = tx;
        this.memberIds = memberIds;
        this.from = from;
    }

    /** Returns the pass that a new booking would be charged to. A used-up pass still pays for a seat that was cancelled late. */
    public Optional<Pass> usableFor(UUID memberId, Resource resource, Slot slot) {
        List<Pass> covering = covering(memberId, resource, slot);
        return withVisit(covering)
                .or(() -> covering.stream()
                        .filter(pass -> hasPaidFor(pass, resource, slot))
                        .findFirst());
    }

    /** Returns an objection if the resource requires a pass, and none can pay. */
    public Optional<Code> objectionTo(UUID memberId, Resource resource, Slot slot) {
        boolean missing = resource.requirements().pass()
                && usableFor(memberId, resource, slot).isEmpty();
        return missing ? Optional.of(Code.PASS_REQUIRED) : Optional.empty();
    }

    /** Counts the visit that a booking would use as used in later calls. Nothing is stored. */
    public void setAside(UUID memberId, Resource resource, Slot slot) {
        List<Pass> covering = resource.requirements().pass() ? covering(memberId, resource, slot) : List.of();
        if (covering.stream().noneMatch(pass -> hasPaidFor(pass, resource, slot))) {
            withVisit(covering).ifPresent(pass -> setAside.merge(pass.id(), 1, Integer::sum));
        }
    }

    private Optional<Pass> withVisit(List<Pass> covering) {
        return covering.stream()
                .filter(pass -> pass.remaining() > setAside.getOrDefault(pass.id(), 0))
                .findFirst();
    }

    private List<Pass> covering(UUID memberId, Resource resource, Slot slot) {
        if (passes == null) {
            PassRepository stored = tx.passes();
            passes = (memberIds.size() == 1 ? stored.of(memberId) : stored.ofAll(memberIds))
                    .stream().collect(Collectors.groupingBy(Pass::memberId));
        }
        return passes.getOrDefault(memberId, List.of()).stream()
                .filter(pass -> pass.covers(resource, slot))
                .toList();
    }

    private boolean hasPaidFor(Pass pass, Resource resource, Slot slot) {
        if (lateCancellations == null) {
            lateCancellations = tx.bookings().findEndingAfter(memberIds, from).stream()
                    .filter(booking -> booking.details().cancelledLate())
                    .toList();
        }
        return lateCancellations.stream()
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
