package dev.bookpost.application.studio.booking;

import dev.bookpost.domain.studio.hours.BookingWindow;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * What a move chooses besides its time.
 *
 * @param seen the revision that the booking must still have, or null for any
 * @param consent if staff move it at the member's request, her deadline applies. The other rules remain those for staff
 */
@NullMarked
public record MoveOptions(BookingWindow window, @Nullable Integer seen, boolean allowOverlap, ChangeConsent consent) {
    /** Enforces the booking window, and accepts any revision and an overlap. */
    public static MoveOptions of(ChangeConsent consent) {
        return new MoveOptions(BookingWindow.ENFORCED, null, true, consent);
    }
}
