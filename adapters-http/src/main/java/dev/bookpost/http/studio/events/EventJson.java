package dev.bookpost.http.studio.events;

import com.fasterxml.jackson.annotation.JsonInclude;
import dev.bookpost.domain.studio.booking.BookingState;
import dev.bookpost.domain.studio.events.StudioEvent;
import java.util.Locale;
import java.util.UUID;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** An event as the feed lists it and the webhook posts it. */
@NullMarked
public record EventJson(UUID id, String type, String timestamp, Data data) {
    /** What the event is about. */
    @JsonInclude(JsonInclude.Include.NON_NULL)
    public record Data(@Nullable UUID bookingId, @Nullable UUID resourceId, BookingState.@Nullable Status status) {}

    public static EventJson of(StudioEvent event) {
        return new EventJson(
                event.id(),
                event.type().name().toLowerCase(Locale.ROOT).replace('_', '.'),
                event.occurredAt().toString(),
                new Data(event.bookingId(), event.resourceId(), event.status()));
    }
}
