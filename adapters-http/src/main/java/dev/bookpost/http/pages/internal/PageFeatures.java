package dev.bookpost.http.pages.internal;

import dev.bookpost.application.demo.internal.Tour;
import dev.bookpost.application.outbox.internal.alerts.AlertChannelCheck;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * The optional parts of this process that its pages show.
 *
 * @param tour null unless it runs the demo
 */
@NullMarked
public record PageFeatures(
        Optional<AlertChannelCheck> alerts,
        boolean hasEventWebhook,
        @Nullable Tour tour) {
    public static final PageFeatures NONE = new PageFeatures(Optional.empty(), false, null);
}
