package dev.bookpost.domain.outbox.health;

import java.time.Instant;
import java.util.List;
import java.util.UUID;
import org.jspecify.annotations.NullMarked;

/**
 * Open losses, with the latest first among the bounced emails and among the skipped ones.
 *
 * @param isCut whether the store has reached one of its limits, so that there may be older ones
 * @param closedButUnmarked the closed losses that were read on the way, because they are not marked yet
 */
@NullMarked
public record UndeliveredList(List<UndeliveredEmail> emails, boolean isCut, List<UUID> closedButUnmarked) {

    public static final UndeliveredList EMPTY = new UndeliveredList(List.of(), false, List.of());

    /** Leaves out the losses that were recorded up to this time. */
    public UndeliveredList after(Instant time) {
        return new UndeliveredList(
                emails.stream().filter(email -> email.at().isAfter(time)).toList(), isCut, closedButUnmarked);
    }
}
