package dev.bookpost.application.studio.lifecycle;

import dev.bookpost.domain.studio.booking.Booking;
import dev.bookpost.domain.studio.booking.BookingState;
import dev.bookpost.domain.studio.booking.Resource;
import dev.bookpost.domain.studio.booking.Resource.Approval;
import dev.bookpost.domain.studio.time.Slot;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.NullMarked;

/** Decides whether a member may have another booking of a resource, and in which state it starts. */
@NullMarked
public final class RequestRules {

    private static final int MOST_AHEAD = 200;

    private RequestRules() {}

    public static boolean isAtLimit(List<Booking> ahead, Resource resource) {
        return bookingsLeft(ahead, resource) <= 0;
    }

    /** Returns how many more bookings of a resource a member with these upcoming bookings can make. */
    public static int bookingsLeft(List<Booking> ahead, Resource resource) {
        int ofResource = (int) ahead.stream()
                .filter(booking -> booking.resourceId().equals(resource.id()))
                .count();
        int inAll = MOST_AHEAD - ahead.size();
        return resource.maxPerMember() > 0 ? Math.min(inAll, resource.maxPerMember() - ofResource) : inAll;
    }

    public static BookingState stateFor(Resource resource, Slot slot, Instant now) {
        return resource.approval() == Approval.MANUAL
                ? held(resource.holdTime(), slot, now)
                : BookingState.confirmed(now);
    }

    public static BookingState held(Duration time, Slot slot, Instant now) {
        Instant end = now.plus(time);
        return BookingState.pending(end.isBefore(slot.start()) ? end : slot.start(), now);
    }
}
