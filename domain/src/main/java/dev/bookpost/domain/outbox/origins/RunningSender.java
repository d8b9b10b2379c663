package dev.bookpost.domain.outbox.origins;

import dev.bookpost.domain.outbox.RelayState;
import org.jspecify.annotations.NullMarked;

/** A dispatcher with a current heartbeat, and the state that it last reported. */
@NullMarked
public record RunningSender(Claimant claimant, RelayState state) {

    Origin origin() {
        return claimant.origin();
    }

    boolean claims() {
        return !claimant.isConsumer();
    }
}
