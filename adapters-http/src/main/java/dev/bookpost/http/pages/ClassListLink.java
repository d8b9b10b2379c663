package dev.bookpost.http.pages;

import dev.bookpost.domain.booking.Slot;
import java.util.UUID;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** The address of the page that lists who is booked in a period. */
@NullMarked
final class ClassListLink {

    private ClassListLink() {}

    static String path(@Nullable UUID resourceId, Slot span) {
        return "/studio/bookings?" + (resourceId == null ? "" : "resource=" + resourceId + "&") + "from=" + span.start()
                + "&to=" + span.end();
    }
}
