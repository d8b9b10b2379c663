package dev.bookpost.domain.outbox.origins;

import org.jspecify.annotations.NullMarked;

/**
 * What a dispatcher says about itself in its heartbeat, so that others know which emails it takes.
 *
 * @param isConsumer whether it only sends what it reads from Kafka, and takes nothing from the queue
 */
@NullMarked
public record Claimant(Origin origin, boolean isConsumer) {

    /** A dispatcher of 0.12 reports no origin. It claims every email, and counts as a real sender. */
    public static final Claimant OF_EVERY_EMAIL = new Claimant(Origin.UNMARKED, false);
}
