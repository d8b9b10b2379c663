package dev.bookpost.http.studio.pages;

import dev.bookpost.application.outbox.alerts.AlertChannelCheck;
import dev.bookpost.application.outbox.console.OwnProcess;
import dev.bookpost.application.studio.demo.Tour;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;

/** The optional parts of this process that its pages show. */
@NullMarked
public record PageFeatures(
        Optional<AlertChannelCheck> alerts, OwnProcess process, boolean hasEventWebhook, Optional<Tour> tour) {
    public static final PageFeatures NONE =
            new PageFeatures(Optional.empty(), OwnProcess.UNKNOWN, false, Optional.empty());
}
