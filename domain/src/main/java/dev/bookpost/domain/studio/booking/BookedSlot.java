package dev.bookpost.domain.studio.booking;

import dev.bookpost.domain.studio.time.Slot;
import java.time.Instant;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * A booked time, with the facts that decide whether it takes place. The bookings of a class usually share one.
 *
 * @param slot the booking's own start and end, without its break
 * @param waived whether the booking was excused
 */
@NullMarked
public record BookedSlot(Slot slot, @Nullable Attendance attendance, boolean onPass, boolean waived) {

    public static BookedSlot of(Booking booking) {
        BookingDetails details = booking.details();
        return new BookedSlot(booking.slot(), details.attendance(), details.passId() != null, details.waived());
    }

    /**
     * Whether the time does not take place. Once it has begun, only its excuse shows that it was dropped. It took place, whatever was
     * closed later, if its member was present, or if it has ended and still uses her visit.
     */
    public boolean isCalledOff(Resource resource, Instant now) {
        boolean isCharged = onPass && !waived;
        if (attendance == Attendance.PRESENT || (isCharged && !slot.end().isAfter(now))) {
            return false;
        }
        boolean excused = waived && attendance == null;
        return excused ? resource.isCalledOff(slot) : resource.isCalledOff(slot, now);
    }
}
