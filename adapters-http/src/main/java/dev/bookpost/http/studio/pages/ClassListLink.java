package dev.bookpost.http.studio.pages;

import dev.bookpost.domain.studio.time.Slot;
import java.util.UUID;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** The address of the page that lists who is booked in a period. */
@NullMarked
public final class ClassListLink {

    private ClassListLink() {}

    public static String path(@Nullable UUID resourceId, Slot span) {
        return "/studio/bookings?" + (resourceId == null ? "" : "resource=" + resourceId + "&") + "from=" + span.start()
                + "&to=" + span.end();
    }
}
