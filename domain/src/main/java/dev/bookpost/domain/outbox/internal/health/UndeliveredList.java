package dev.bookpost.domain.outbox.internal.health;

import java.util.List;
import org.jspecify.annotations.NullMarked;

/**
 * Open losses, with the latest first among the bounced emails and among the skipped ones.
 *
 * @param isCut whether the store has reached one of its limits, so that there may be older ones
 */
@NullMarked
public record UndeliveredList(List<UndeliveredEmail> emails, boolean isCut) {

    public static final UndeliveredList EMPTY = new UndeliveredList(List.of(), false);
}
