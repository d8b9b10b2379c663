package dev.bookpost.domain.studio.booking;

import dev.bookpost.domain.studio.time.Slot;
import java.time.Instant;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * A time for which a resource needs its teacher and room, unless its booking is called off.
 *
 * @param during includes the break
 * @param booking null if nothing else is known, so that the time always counts
 * @param held whether the session only holds seats for bookings that are still at the class's old time
 */
@NullMarked
public record TimeInUse(Slot during, @Nullable BookedSlot booking, boolean held) {

    public TimeInUse(Slot during, @Nullable BookedSlot booking) {
        this(during, booking, false);
    }

    /** Returns the time of a class's session that holds seats. */
    public static TimeInUse heldAt(Resource resource, Instant start) {
        Slot session = resource.sessionAt(start);
        return new TimeInUse(resource.ownRules().withBreak(session), new BookedSlot(session, null, false, false), true);
    }

    public boolean isCalledOff(Resource resource, Instant now) {
        return booking != null && booking.isCalledOff(resource, now);
    }
}
