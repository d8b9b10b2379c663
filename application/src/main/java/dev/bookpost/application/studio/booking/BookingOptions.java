package dev.bookpost.application.studio.booking;

import dev.bookpost.domain.studio.hours.BookingWindow;
import java.util.UUID;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * What a request for a new booking chooses besides its wish.
 *
 * @param window only staff can override the notice period and horizon
 * @param singleVisit whether a member who lacks a pass gets one for this booking
 * @param allowOverlap whether the member may have another booking at that time
 * @param passId the pass to charge, or null for the first that can pay
 */
@NullMarked
public record BookingOptions(
        BookingWindow window,
        boolean singleVisit,
        boolean allowOverlap,
        @Nullable UUID passId) {
    public static final BookingOptions DEFAULT = new BookingOptions(BookingWindow.ENFORCED, false, true, null);
}
